//! The consistency models lab.

mod access;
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
use crate::consistency::param;
use netsplit_kit::client;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::SharedMemory>();

/// The lab's description.
pub static ABOUT: About = About {
    id: "consistency",
    standard_name: None,
    title: "Consistency models",
    group: "Replication",
    hook: "You write 1. A friend reads 0. Is that allowed?",
    also: "linearizability, strong consistency, sequential consistency, causal consistency, eventual \
        consistency, session guarantees, read your writes, sticky sessions, causal tokens, total order broadcast, cops, cosmos db, jepsen",
    about: "Every server holds a replica of the data. The consistency model determines which values a read \
        can return and how long a server has to wait before it replies.",
    source: "Attiya and Welch, Sequential Consistency versus Linearizability, 1994; Ahamad et al., Causal Memory, 1995; \
        Terry et al., Session Guarantees for Weakly Consistent Replicated Data, 1994",
    simplifications: &[
        msg!(
            "In the linearizable and sequential models, the first server puts all writes in order. No \
             other server takes over if it fails; real systems use consensus for that."
        ),
        msg!(
            "Every server stores all the data, and each operation reads or writes a single key. There are \
             no transactions."
        ),
        msg!(
            "A causal token lists everything that the client's servers had applied, not just what the client \
             has read or written, so a server can wait longer than necessary."
        ),
        msg!("A client that gets no reply retries at the same server. It never fails over to another one."),
    ],
    opening: Opening::scene("two-readers", "stale read"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY, client::STORY],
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
            (msg!("5 servers"), &[param::rate.per_second(10), param::servers.is(5), param::clients.is(5)]),
        ],
    },
};
