mod challenges;
mod commands;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod picture;
mod scenes;
mod status;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use crate::clocks::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Process>();

pub static ABOUT: About = About {
    id: "clocks",
    standard_name: Some("vector-clocks"),
    title: "Lamport and vector clocks",
    group: "Time",
    hook: "Could this have caused that?",
    also: "causality, causal order, happened before, logical clock, logical time, mattern, fidge, dynamo, \
        hybrid logical clock, hlc, cockroachdb",
    about: "The clocks of two computers never quite agree, so you can't rely on them to order events. \
        Lamport clocks number events so that every cause comes before its effect. Vector clocks also show \
        which events are concurrent.",
    source: "Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, 1978; Fidge, Timestamps in \
        Message-Passing Systems That Preserve the Partial Ordering, 1988; Mattern, Virtual Time and Global States of \
        Distributed Systems, 1988; Kulkarni et al., Logical Physical Clocks, 2014",
    simplifications: &[
        msg!(
            "The set of processes is fixed, so every vector clock has the same entries. Real systems have \
             to add and prune entries as nodes come and go."
        ),
        msg!(
            "With “last write wins”, the lab uses Lamport timestamps to decide which version of the cart \
             survives. Dynamo uses physical clocks instead."
        ),
        msg!(
            "Lamport's paper also covers mutual exclusion and the synchronisation of physical clocks. \
             Both are left out."
        ),
        msg!(
            "A hybrid clock here accepts any timestamp. Real systems reject one that is too far ahead, so \
             that a single broken clock can't drag all the others along."
        ),
    ],
    opening: Opening::scene("who-knows-what", "ordered, yet concurrent"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: &[],
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: &[],
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("3 processes"), &[])],
        sizes: &[(msg!("8 processes"), &[param::processes.is(8)])],
    },
};
