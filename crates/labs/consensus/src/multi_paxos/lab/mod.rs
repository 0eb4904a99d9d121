//! The Multi-Paxos lab: its description, scenes, challenges and views.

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

use super::properties::MODEL;
use crate::multi_paxos::param;
use netsplit_kit::client;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::MultiPaxos>();

/// The description of the Multi-Paxos lab.
pub static ABOUT: About = About {
    id: "multi-paxos",
    standard_name: None,
    title: "Multi-Paxos",
    group: "Consensus",
    hook: "Paxos agrees on one value. Your database needs millions.",
    also: "replicated state machine, smr, replicated log, multipaxos, lamport, chubby, spanner, instance",
    about: "Multi-Paxos runs Paxos for every slot of a log. One leader, the distinguished proposer, does \
        phase 1 (prepare) for all slots together, so each command only needs phase 2 (accept). The result is \
        a replicated state machine.",
    source: "Lamport, Paxos Made Simple, 2001, section 3; van Renesse and Altinbuken, Paxos Made Moderately Complex, 2015",
    simplifications: &[
        msg!(
            "Lamport doesn't say how to elect the leader. This lab uses heartbeats and random timeouts, \
             as Raft does."
        ),
        msg!(
            "Every read takes up a slot in the log. Real systems often use leases, so that the leader can \
             answer reads by itself."
        ),
        msg!(
            "An acceptor also answers a prepare request whose number equals its promise, so that duplicates \
             get a reply. The paper requires a higher number. Both are safe as long as no two proposers \
             share a number."
        ),
        msg!("There are no snapshots, so the log keeps growing."),
    ],
    opening: Opening::scene("hole", "out of order"),
    scenes: scenes::SCENES,
    family: Some("consensus"),
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY, client::STORY, crate::committed::STORY],
    experiments: &[],
    fault_model: fault_model::FAULT_MODEL,
    judged: Some(MODEL),
    measured: Measured {
        loads: &[(msg!("idle"), &[]), (msg!("under load"), &[param::rate.per_second(5)])],
        sizes: &[
            (msg!("5 servers"), &[param::rate.per_second(2)]),
            (msg!("31 servers"), &[param::servers.is(31), param::rate.per_second(2)]),
        ],
    },
};
