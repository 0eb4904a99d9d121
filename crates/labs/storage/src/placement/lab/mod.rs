mod challenges;
mod commands;
mod experiments;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod picture;
mod ring;
mod scenes;
mod status;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use crate::placement::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Placement>();

pub static ABOUT: About = About {
    id: "placement",
    standard_name: Some("consistent-hashing"),
    title: "Consistent hashing",
    group: "Storage and processing",
    hook: "You add one server. Why does nearly all your data move?",
    also: "hash ring, virtual nodes, vnodes, rendezvous hashing, highest random weight, hrw, crush, ceph, \
        dynamo, cassandra, memcached, sharding, rebalancing",
    about: "Which node has a key? Every client can work that out from a small cluster map, without a list of \
        all keys. Compare modulo, consistent hashing, rendezvous hashing and CRUSH: how many keys move when \
        a node joins?",
    source: "Karger et al. 1997; Thaler and Ravishankar 1998; Weil et al., CRUSH, 2006",
    simplifications: &[
        msg!("Clients only read. Real systems also accept writes while keys are moving."),
        msg!(
            "A crashed node stays in the cluster map until you remove it. Ceph does that automatically after \
             ten minutes, and then restores the missing replicas."
        ),
        msg!("A single node keeps the cluster map. Ceph replicates it with Paxos."),
        msg!(
            "CRUSH has just two levels here, racks and nodes, and places keys directly. Ceph first hashes \
             objects into placement groups."
        ),
    ],
    opening: Opening::scene("grows", "keys move"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[
            (msg!("2 reads/s per client"), &[]),
            (msg!("20 reads/s per client"), &[param::rate.per_second(20)]),
        ],
        sizes: &[
            (msg!("5 nodes"), &[param::rate.per_second(10)]),
            (msg!("12 nodes"), &[param::rate.per_second(10), param::nodes.is(12)]),
        ],
    },
};
