//! The mutual exclusion lab.

mod challenges;
mod experiments;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod outlook;
mod picture;
mod scenes;
mod status;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use crate::mutual_exclusion::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Process>();

/// The description of the mutual exclusion lab.
pub static ABOUT: About = About {
    id: "mutual-exclusion",
    standard_name: None,
    title: "Mutual exclusion",
    group: "Membership and failures",
    hook: "One printer, no shared memory. Whose turn is it?",
    also: "mutex, critical section, distributed lock, central server, token ring, lamport, ricart agrawala, \
        maekawa, voting set, quorum, deadlock, starvation, coordination",
    about: "Several processes share a printer, but only one process can use it at a time. Five classic \
        algorithms use nothing but messages to decide whose turn it is. None of these algorithms can survive \
        every crash.",
    source: "Le Lann 1977; Lamport 1978; Ricart and Agrawala 1981; Maekawa 1985",
    simplifications: &[
        msg!(
            "In this lab, nothing detects a crash or recovers from it. A lost token isn't replaced, no new \
             coordinator is elected, and a node forgets every request when it restarts."
        ),
        msg!(
            "In this lab, as in most textbooks, every message carries a Lamport timestamp. In the papers by \
             Ricart and Agrawala and by Maekawa, only requests carry a sequence number."
        ),
        msg!(
            "In this lab, voting sets follow Maekawa's construction (a projective plane) only if there are \
             3, 7 or 13 processes. Otherwise, two sets can share more than one voter."
        ),
        msg!(
            "In this lab, a voter also sends FAILED to a process whose request loses its place at the head \
             of the queue. Maekawa's paper omits this step, but without it the algorithm can deadlock."
        ),
    ],
    opening: Opening::scene("deferred-reply", "entered"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("3 processes"), &[])],
        sizes: &[(msg!("3 processes"), &[]), (msg!("13 processes"), &[param::processes.is(13)])],
    },
};
