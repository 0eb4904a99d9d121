//! The lab for the replicated store: its description, scenarios and views.

mod challenges;
mod commands;
pub mod experiments;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod picture;
mod reach;
mod scenes;
mod status;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use super::properties::MODEL;
use crate::quorum::param;
use netsplit_kit::client;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Quorum>();

/// The lab's description.
pub static ABOUT: About = About {
    id: "quorum",
    standard_name: None,
    title: "Dynamo-style quorums",
    group: "Replication",
    hook: "Three replicas disagree. Which value do you get?",
    also: "dynamo, cassandra, riak, voldemort, scylladb, nosql, key-value store, leaderless replication, \
        eventual consistency, vector clock, tombstone, zombie data, gc_grace_seconds",
    about: "Dynamo, Cassandra and Riak are leaderless key-value stores. Each key has N replicas. A write \
        waits for W acknowledgements, and a read waits for R replies. If R + W > N, the two quorums overlap, \
        so a read finds the latest acknowledged write.",
    source: "DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, 2007; Bailis et al., \
        Probabilistically Bounded Staleness for Practical Partial Quorums, 2012",
    simplifications: &[
        msg!(
            "Nodes never join or leave the ring, so Dynamo's gossip-based membership and its rebalancing \
             are left out."
        ),
        msg!("Each node owns one range of the ring. In Dynamo, it owns many (virtual nodes)."),
        msg!(
            "Any node can coordinate a request, as in Cassandra. Dynamo forwards a write to one of the key's replicas."
        ),
        msg!(
            "The Dynamo paper doesn't describe deletes, so tombstones and their grace period follow \
             Cassandra. Here, an expired tombstone is purged promptly; Cassandra waits for a compaction."
        ),
        msg!(
            "Read repair runs after the client has its reply, as in Dynamo. By default, Cassandra repairs \
             before it replies (blocking read repair), so a quorum read never returns an older value than \
             the previous one did. Here, it can."
        ),
        msg!("The client history shows a delete as a write without a value."),
        msg!(
            "A coordinator doesn't remember which nodes were silent, so every request waits for them \
             again. Dynamo skips nodes that have recently failed to answer."
        ),
    ],
    opening: Opening::scene("read-overtakes", "stale read"),
    scenes: scenes::SCENES,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY, client::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: Some(MODEL),
    family: None,
    comparisons: challenges::COMPARISONS,
    measured: Measured {
        loads: &[
            (msg!("idle"), &[param::rate.per_second(0)]),
            (msg!("moderate load"), &[param::rate.per_second(5)]),
        ],
        sizes: &[(msg!("5 nodes"), &[]), (msg!("12 nodes"), &[param::nodes.is(12)])],
    },
};
