//! The Paxos lab: its description, scenes, challenges and views.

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

use crate::paxos::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Paxos>();

/// The description of the Paxos lab.
pub static ABOUT: About = About {
    id: "paxos",
    standard_name: None,
    title: "Paxos",
    group: "Consensus",
    hook: "Two proposers want different values. Which one is chosen for good?",
    also: "synod, consensus, agreement, single decree, lamport, ballot, quorum, proposer, acceptor",
    about: "In two phases, a proposer gets a majority of acceptors to choose a value. Once chosen, the value \
        never changes, even if nodes crash and messages get lost. This is single-decree Paxos: it chooses \
        one value, not a whole log.",
    source: "Lamport, Paxos Made Simple, 2001",
    simplifications: &[
        msg!(
            "Each run chooses a single value, and the set of acceptors never changes. For a whole log, \
             see the Multi-Paxos lab."
        ),
        msg!(
            "Proposers, acceptors and learners are separate nodes. In real systems, each server usually \
             plays all three roles."
        ),
        msg!(
            "No distinguished proposer is elected. Competing proposers back off for a random time \
             instead."
        ),
        msg!(
            "An acceptor also answers a prepare request whose number equals its promise, so that duplicates \
             get a reply. The paper requires a higher number. Both are safe as long as no two proposers \
             share a number."
        ),
    ],
    opening: Opening::scene("debit", "taken over"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("a duel"), &[param::backoff.ms(0), param::apart.ms(45)])],
        sizes: &[(msg!("3 acceptors"), &[]), (msg!("9 acceptors"), &[param::acceptors.is(9)])],
    },
};
