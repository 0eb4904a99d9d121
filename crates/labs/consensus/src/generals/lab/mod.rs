//! The Byzantine generals lab: its description, scenes, challenges and views.

mod challenges;
mod commands;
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

use crate::generals::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::General>();

/// The description of the Byzantine generals lab.
pub static ABOUT: About = About {
    id: "generals",
    standard_name: None,
    title: "Byzantine generals",
    group: "Consensus",
    hook: "Attack or retreat? One general is a traitor.",
    also: "byzantine fault, traitor, interactive consistency, oral messages, signed messages, om(m), sm(m), \
        lamport",
    about: "A commander sends an order, but some generals are traitors. The loyal lieutenants need \
        interactive consistency: they must all make the same decision, and if the commander is loyal, they \
        must obey the order. With oral messages, tolerating m traitors takes at least 3m + 1 generals.",
    source: "Lamport, Shostak and Pease, The Byzantine Generals Problem, 1982",
    simplifications: &[
        msg!(
            "The paper assumes that every message arrives and that a missing one can be detected. Here, a \
             message counts as missing if it hasn't arrived by the end of its round."
        ),
        msg!(
            "The algorithms here need a direct link between every two generals. The paper's versions for \
             missing links are left out."
        ),
        msg!(
            "A general that crashes, or is paused past the end of a round, counts as one of the m traitors. \
             After a crash, restart or partition, the lab makes the running generals begin a new day together."
        ),
        msg!("Signatures are simulated, and traitors follow a few fixed strategies."),
    ],
    opening: Opening::scene("traitor-lieutenant", "decided"),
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
            (msg!("4 generals"), &[]),
            (msg!("7 generals"), &[param::generals.is(7), param::traitors.is(2)]),
        ],
        sizes: &[
            (msg!("4 generals"), &[]),
            (msg!("7 generals"), &[param::generals.is(7), param::traitors.is(2)]),
        ],
    },
};
