//! The CRDT lab: its description, scenarios and views.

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

use crate::crdt::param;
use crate::crdt::parameters::ReplicationMethod;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Replica>();

/// The description of the lab on replicated data types.
pub static ABOUT: About = About {
    id: "crdt",
    standard_name: None,
    title: "CRDTs",
    group: "Replication",
    hook: "Two people edit the same note offline. Whose text survives?",
    also: "conflict-free replicated data type, collaborative editing, google docs, figma, yjs, automerge, \
        riak, local-first, offline, sync, rga, or-set, pn-counter, lww-register, commutative, convergent, \
        shapiro, invariant, escrow, bounded counter",
    about: "Every device has its own replica of a note and can edit it at any time, even offline. \
        Conflict-free replicated data types (CRDTs) guarantee that replicas with the same updates have the \
        same state, without a leader or locks.",
    source: "Shapiro et al., A comprehensive study of Convergent and Commutative Replicated Data Types, 2011; Roh et al., Replicated abstract \
        data types, 2011",
    simplifications: &[
        msg!(
            "Tombstones in the text are never garbage-collected, so deleting text doesn't make the state \
             smaller."
        ),
        msg!(
            "With state-based replication, devices send the whole note. Real systems often send only the \
             part that has changed (a delta)."
        ),
        msg!("The text uses RGA, which is just one of several algorithms, and it has no formatting."),
        msg!(
            "With escrow, devices can't hand unused seats to each other. A real bounded counter allows that \
             while they're connected."
        ),
    ],
    opening: Opening::scene("two-edits", "merged"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: &[],
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[
            (msg!("3 changes/s per device"), &[]),
            (msg!("20 changes/s per device"), &[param::rate.per_second(20)]),
        ],
        sizes: &[
            (msg!("3 devices"), &[param::rate.per_second(10)]),
            (
                msg!("4 devices, state-based"),
                &[
                    param::rate.per_second(10),
                    param::devices.is(4),
                    param::sends.is(ReplicationMethod::State),
                ],
            ),
        ],
    },
};
