mod challenges;
mod delivery;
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

use crate::broadcast::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Node>();

pub static ABOUT: About = About {
    id: "broadcast",
    standard_name: None,
    title: "Ordered broadcast",
    group: "Time",
    hook: "The answer arrives before the question.",
    also: "reliable broadcast, multicast, group communication, fifo, causal broadcast, total order broadcast, atomic broadcast, \
        cbcast, abcast, isis, skeen, sequencer, hold-back queue",
    about: "In a group chat, every member should see every message, and in an order that makes sense. \
        Relaying messages makes a broadcast reliable. To get FIFO, causal or total order, each member keeps \
        early messages in a hold-back queue until it can deliver them.",
    source: "Birman, Schiper and Stephenson, Lightweight Causal and Atomic Group Multicast, 1991; Birman and \
        Joseph, Reliable Communication in the Presence of Failures, 1987; Hadzilacos and Toueg, A Modular \
        Approach to Fault-Tolerant Broadcasts and Related Problems, 1994",
    simplifications: &[
        msg!(
            "In this lab, the membership never changes, so the members keep resending messages to a crashed \
             member. The Isis system would remove that member with a view change."
        ),
        msg!(
            "In this lab, both total order algorithms can block until a crashed node restarts. Total order \
             broadcast that tolerates crashes is as hard as consensus (see the Raft and Zab labs)."
        ),
        msg!(
            "In this lab, the sequencer numbers messages as they arrive. In the 1991 paper, one member acts \
             as the sequencer and uses causal broadcast, so the total order is also causal."
        ),
        msg!(
            "The papers assume reliable links. This lab makes its links reliable with acknowledgements and \
             retransmissions. The acknowledgements aren't drawn, and the experiments don't count them."
        ),
        msg!("The stage shows a relayed or resent copy only if its receiver depends on that copy."),
    ],
    opening: Opening::scene("answer-waits", "message held back"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: scenes::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("3 members"), &[])],
        sizes: &[(msg!("5 members"), &[param::members.is(5)])],
    },
};
