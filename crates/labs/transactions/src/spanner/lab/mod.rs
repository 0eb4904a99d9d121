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
mod time_axis;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Node>();

pub static ABOUT: About = About {
    id: "spanner",
    standard_name: None,
    title: "Spanner and TrueTime",
    group: "Transactions",
    hook: "No clock is exact, so wait out the uncertainty.",
    also: "commit wait, external consistency, strict serializability, safe time, wound-wait, mvcc, atomic clock",
    about: "Spanner orders transactions by timestamps from real clocks. Even with atomic clocks, no server \
        knows the exact time. But Spanner's TrueTime service tells each server how far off its clock can be, \
        and the server waits out that uncertainty before revealing a commit.",
    source: "Corbett et al., Spanner: Google's Globally-Distributed Database, 2012",
    simplifications: &[
        msg!(
            "In this lab, each shard is one node with one row, and the node's disk stands in for \
             replication. In Spanner, a shard is a Paxos group. The group's leader holds a lease, and its \
             followers also serve snapshot reads."
        ),
        msg!(
            "This lab has one time master, whose clock is exact. Spanner polls several masters and rejects \
             any that disagree with the rest."
        ),
        msg!(
            "In this lab, the coordinator reads TrueTime once it has all the votes. Spanner reads TrueTime \
             when the commit request arrives and runs Paxos during the commit wait, so the wait is less \
             noticeable."
        ),
        msg!(
            "In this lab, a coordinator aborts a transaction when the client goes silent, but not when a \
             participant is slow."
        ),
        msg!(
            "This lab shows timestamps to a tenth of a millisecond, so two timestamps that look equal can \
             differ by a few microseconds."
        ),
    ],
    opening: Opening::scene("commit-wait", "commit wait ends"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: scenes::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured { loads: &[(msg!("2 shards"), &[])], sizes: &[(msg!("2 shards"), &[])] },
};
