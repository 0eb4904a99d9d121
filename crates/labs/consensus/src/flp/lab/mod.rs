//! The FLP lab: its description, scenes, challenges and views.

mod challenges;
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

use crate::flp::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Process>();

/// The description of the FLP lab.
pub static ABOUT: About = About {
    id: "flp",
    standard_name: None,
    title: "FLP impossibility",
    group: "Consensus",
    hook: "Three processes, one bit to agree on, and a proof that they might never finish.",
    also: "fischer lynch paterson, impossibility result, asynchronous consensus, ben-or, randomized \
        consensus, coin flip, bivalence, termination",
    about: "In an asynchronous system, no deterministic protocol can guarantee consensus if even one process \
        might crash. Fischer, Lynch and Paterson proved this in 1985. Here, an adversary keeps three \
        processes from ever deciding. Ben-Or's way out is to flip a coin.",
    source: "Fischer, Lynch and Paterson, Impossibility of Distributed Consensus with One Faulty Process, 1985; Ben-Or, Another Advantage of Free Choice, 1983",
    simplifications: &[
        msg!(
            "The theorem covers every deterministic protocol. This lab shows just one, Ben-Or's protocol \
             without its coin, so it illustrates the result but doesn't prove it."
        ),
        msg!(
            "In the paper, messages are never lost and crashes are permanent. Here, lost messages are \
             resent, and a crashed process can restart with its state intact."
        ),
    ],
    opening: Opening::scene("for-ever", "still bivalent"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: &[],
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("3 processes"), &[param::coin.on()])],
        sizes: &[
            (msg!("3 processes"), &[]),
            (msg!("5 processes"), &[param::processes.is(5), param::faults.is(2)]),
        ],
    },
};
