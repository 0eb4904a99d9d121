//! The lab for Bully and ring elections.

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

use crate::elections::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Process>();

/// The description of the elections lab.
pub static ABOUT: About = About {
    id: "elections",
    standard_name: None,
    title: "Bully and ring elections",
    group: "Membership and failures",
    hook: "The highest number wins. What could go wrong?",
    also: "leader election, coordinator, bully algorithm, garcia-molina, chang roberts, lcr, ring algorithm, \
        synchronous system",
    about: "The running process with the highest number should become the leader. The Bully algorithm finds \
        that process by using timeouts, and a ring election finds it by passing numbers round a ring. Unlike \
        Raft, neither algorithm needs a majority.",
    source: "Garcia-Molina 1982; Chang and Roberts 1979",
    simplifications: &[
        msg!(
            "This lab uses the textbook version of the Bully algorithm. In Garcia-Molina's paper, the winner \
             first halts all lower-numbered processes. Without that step, there can briefly be two leaders \
             after a process restarts."
        ),
        msg!(
            "In this lab's Bully algorithm, the leader sends heartbeats. They let the other processes notice \
             a crash, and they make a lower-numbered leader step down after a partition heals. The leader \
             answers an ELECTION message by repeating its announcement instead of holding a new election."
        ),
        msg!(
            "In this lab, the ring is never repaired, so one crashed process blocks every election. Some \
             textbooks describe a variant that skips crashed processes and collects all the numbers in one \
             message."
        ),
        msg!(
            "In this lab, the ring has reliable FIFO channels. During a network partition, messages are \
             delayed but not lost."
        ),
    ],
    opening: Opening::scene("next-in-line", "leader elected"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("5 processes"), &[])],
        sizes: &[(msg!("5 processes"), &[]), (msg!("16 processes"), &[param::processes.is(16)])],
    },
};
