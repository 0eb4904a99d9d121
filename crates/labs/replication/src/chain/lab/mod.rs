//! The chain replication lab: its description, scenarios and views.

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
use crate::chain::param;
use netsplit_kit::client;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::ChainReplication>();

/// The lab's description.
pub static ABOUT: About = About {
    id: "chain",
    standard_name: None,
    title: "Chain replication",
    group: "Replication",
    hook: "If the last server has it, they all do.",
    also: "craq fawn hibari hyperdex corfu 3fs object storage strong consistency linearizable high \
        throughput van renesse schneider",
    about: "Servers form a chain. Updates enter at the head and pass through every server to the tail, which \
        acknowledges them and answers all reads. That gives you strong consistency, even when servers \
        crash.",
    source: "van Renesse and Schneider, Chain Replication for Supporting High Throughput and Availability, 2004",
    simplifications: &[
        msg!(
            "The master is a single node. The paper replicates it with Paxos and assumes that it never \
             fails."
        ),
        msg!(
            "The paper assumes that a failed server has really stopped (fail-stop). Here, it might just \
             be cut off, so the tail needs a lease to answer reads."
        ),
        msg!(
            "As in the paper, the master only detects failed servers. If just the link between two neighbours \
             fails, both keep sending heartbeats, so all writes wait until the link is healed."
        ),
        msg!("One chain holds all the data. Real systems spread their data over many chains."),
        msg!(
            "Processing a request takes no time unless you set a processing time. Bandwidth is unlimited, as \
             in the paper's simulations."
        ),
        msg!("Only the tail answers reads. CRAQ, a later variant, lets every server answer them."),
    ],
    opening: Opening::scene("two-writers", "answered"),
    scenes: scenes::SCENES,
    family: Some("consensus"),
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY, client::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: Some(MODEL),
    measured: Measured {
        loads: &[(msg!("idle"), &[]), (msg!("under load"), &[param::rate.per_second(5)])],
        sizes: &[
            (msg!("3 servers"), &[param::rate.per_second(2)]),
            (msg!("7 servers"), &[param::servers.is(7), param::rate.per_second(2)]),
        ],
    },
};
