//! The multi-leader lab: its description, scenarios and views.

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

use crate::multi_leader::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_kit::model::Model;
use netsplit_kit::{client, conflicts};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::MultiLeader>();

/// The description of the multi-leader lab.
pub static ABOUT: About = About {
    id: "multi-leader",
    standard_name: None,
    title: "Multi-leader",
    group: "Replication",
    hook: "Two data centres accept different writes. Which one wins?",
    also: "multi-master, active-active, geo-replication, asynchronous replication, conflict resolution, \
        last write wins, disaster recovery, rpo, bayou, couchdb, dynamodb global tables",
    about: "Each data centre has its own leader, which acknowledges writes immediately and replicates them \
        in the background. That's fast, but concurrent writes can conflict, and a data centre that fails \
        can take acknowledged writes with it.",
    source: "Terry et al., Managing Update Conflicts in Bayou, 1995; Johnson and Thomas, RFC 677, 1975",
    simplifications: &[
        msg!("Each data centre is a single server, with no followers of its own."),
        msg!(
            "One setting decides how all conflicts are resolved. In Bayou, each write brings its own \
             conflict check and merge procedure."
        ),
        msg!(
            "Bayou treats writes as tentative until a primary has put them in their final order. This lab \
             has no such step."
        ),
        msg!(
            "Replication is always asynchronous, and a data centre that has burnt down is never rebuilt or \
             removed from the ring."
        ),
        msg!(
            "A write replaces every version that its leader has, even those that the client has never \
             read. In Dynamo and Riak, the client sends the context of its last read, and only those \
             versions are replaced."
        ),
    ],
    opening: Opening::scene("writes-cross", "write lost"),
    scenes: scenes::SCENES,
    family: Some("consensus"),
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY, conflicts::STORY, client::STORY],
    experiments: &[],
    fault_model: fault_model::FAULT_MODEL,
    judged: Some(Model::KeyValue),
    measured: Measured {
        loads: &[
            (msg!("2 requests/s per client"), &[]),
            (msg!("10 requests/s per client"), &[param::rate.per_second(10)]),
        ],
        sizes: &[
            (msg!("3 data centres"), &[param::rate.per_second(10)]),
            (
                msg!("5 data centres"),
                &[param::rate.per_second(10), param::servers.is(5), param::clients.is(5)],
            ),
        ],
    },
};
