//! The PBFT lab: its description, scenes, challenges and views.

mod challenges;
mod commands;
mod experiments;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod outlook;
mod picture;
mod scenes;
mod status;
mod variants;
mod view;
mod votes;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use super::properties::MODEL;
use crate::pbft::param;
use netsplit_kit::client;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Pbft>();

/// The description of the PBFT lab.
pub static ABOUT: About = About {
    id: "pbft",
    standard_name: None,
    title: "PBFT",
    group: "Consensus",
    hook: "One replica lies. Can the others agree?",
    also: "byzantine fault tolerance, bft, castro, liskov, tendermint, hotstuff, hyperledger, state machine \
        replication",
    about: "Practical Byzantine Fault Tolerance runs a service on 3f + 1 replicas and tolerates f Byzantine \
        ones, even if they lie and collude. The honest replicas execute the same requests in the same order, \
        which is called state machine replication.",
    source: "Castro and Liskov, Practical Byzantine Fault Tolerance, OSDI 1999",
    simplifications: &[
        msg!(
            "Signatures are simulated and cost no time. To be fast, the real PBFT replaces most of them \
             with message authentication codes (MACs)."
        ),
        msg!(
            "Requests aren't batched or executed tentatively, and reads go through all three phases, just \
             like writes."
        ),
        msg!(
            "Byzantine replicas follow a few fixed strategies. In the paper, they can do anything except \
             break the cryptography."
        ),
        msg!(
            "The service is a key–value store, in which a later write overwrites an earlier one. In the \
             lesson, the seat belongs to the request with the lowest sequence number."
        ),
        msg!(
            "Replicas keep their state on disk, so they survive a crash. The primary runs a view-change \
             timer too; in the paper, only backups do."
        ),
    ],
    opening: Opening::scene("three-against-one", "client answered"),
    scenes: scenes::SCENES,
    family: Some("consensus"),
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY, client::STORY, crate::committed::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: Some(MODEL),
    measured: Measured {
        loads: &[
            (msg!("idle"), &[param::rate.per_second(0)]),
            (msg!("moderate load"), &[param::rate.per_second(5)]),
        ],
        sizes: &[
            (msg!("4 replicas"), &[param::rate.per_second(2)]),
            (msg!("10 replicas"), &[param::f.is(3), param::rate.per_second(2)]),
        ],
    },
};
