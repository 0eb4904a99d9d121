//! The Zab lab: its description, scenes, commands and views.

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
use crate::zab::param;
use netsplit_kit::client;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Zab>();

/// The description of the Zab lab.
pub static ABOUT: About = About {
    id: "zab",
    standard_name: None,
    title: "Zab (ZooKeeper)",
    group: "Consensus",
    hook: "ZooKeeper's leader crashes mid-write. Did the write happen?",
    also: "zookeeper, atomic broadcast, primary-backup replication, leader election, epoch, zxid, quorum, \
        coordination service",
    about: "Zab is ZooKeeper's atomic broadcast protocol: all servers deliver the same transactions in the \
        same order. The leader, also called the primary, proposes each change, and a majority must accept \
        it. Any server can answer reads from its own data.",
    source: "Junqueira, Reed and Serafini, Zab: High-performance broadcast for primary-backup systems, 2011; Hunt and others, ZooKeeper: \
        Wait-free coordination for Internet-scale systems, 2010",
    simplifications: &[
        msg!(
            "Servers send their whole history when they synchronize. ZooKeeper usually sends only the \
             missing transactions, or else a snapshot."
        ),
        msg!(
            "The data is a plain key-value store, without ZooKeeper's tree of znodes, its watches or its \
             ephemeral nodes."
        ),
        msg!("The set of servers is fixed, and there are no observers (servers that don't vote)."),
    ],
    opening: Opening::scene("new-epoch", "committed"),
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
