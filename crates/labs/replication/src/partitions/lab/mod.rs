//! The CAP lab: its description, scenarios and views.

mod challenges;
mod commands;
mod experiments;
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

use super::properties::MODEL;
use crate::partitions::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_kit::{client, conflicts};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Register>();

/// The description of the CAP lab.
pub static ABOUT: About = About {
    id: "partitions",
    standard_name: Some("cap"),
    title: "The CAP theorem",
    group: "Replication",
    hook: "The network splits. Should servers answer or refuse?",
    also: "consistency, availability, partition tolerance, pacelc, brewer, gilbert, lynch, abd, quorum, cp, \
        ap, split, tunable consistency, dynamo, cassandra",
    about: "During a network partition, a replicated store can stay consistent or available, but not both. \
        Compare five strategies: two stay consistent by refusing requests, and three stay available and \
        resolve conflicts afterwards.",
    source: "Gilbert and Lynch 2002; Abadi 2012; Attiya, Bar-Noy and Dolev, Sharing Memory Robustly in Message-Passing Systems, 1995",
    simplifications: &[
        msg!(
            "Clients can choose a consistency level only for reads, and there are just two: the store's \
             default and a local read. Cassandra has more levels and offers them for writes, too."
        ),
        msg!(
            "The consistent strategies use quorums without a leader (the ABD algorithm). That's enough \
             for reads and writes, but not for compare-and-set, which needs consensus."
        ),
    ],
    opening: Opening::scene("read-refused", "refused"),
    scenes: scenes::SCENES,
    family: Some("consensus"),
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY, conflicts::STORY, client::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: Some(MODEL),
    measured: Measured {
        loads: &[
            (msg!("2 requests/s per client"), &[]),
            (msg!("10 requests/s per client"), &[param::rate.per_second(10)]),
        ],
        sizes: &[
            (msg!("3 servers"), &[param::rate.per_second(10)]),
            (msg!("7 servers"), &[param::rate.per_second(10), param::servers.is(7)]),
        ],
    },
};
