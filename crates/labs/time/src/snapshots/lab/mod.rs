mod challenges;
mod commands;
mod experiments;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod picture;
mod progress;
mod scenes;
mod status;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use crate::snapshots::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Bank>();

pub static ABOUT: About = About {
    id: "snapshots",
    standard_name: None,
    title: "Global snapshots",
    group: "Time",
    hook: "Count the money while it keeps moving.",
    also: "chandy-lamport, chandy lamport, distributed snapshot, consistent cut, global state, marker, \
        checkpoint, flink",
    about: "Several banks keep paying each other, and they have no common clock. How much money do they have \
        in total? The Chandy-Lamport algorithm sends markers through the channels to record a consistent \
        global state, without stopping a single payment.",
    source: "Chandy and Lamport, Distributed Snapshots: Determining Global States of Distributed Systems, 1985",
    simplifications: &[
        msg!(
            "In this lab, every bank has a channel to every other bank. The paper requires only a path from \
             an initiator to each process."
        ),
        msg!(
            "This lab combines the banks' recorded states for you. A real system needs extra messages to \
             collect those states."
        ),
        msg!(
            "The paper describes a single snapshot. In this lab, markers are numbered, so you can take \
             several snapshots."
        ),
        msg!(
            "This lab, like the paper, assumes that channels don't lose messages. Messages wait during a \
             network partition, but any payments and markers sent to a crashed bank are lost for good."
        ),
    ],
    opening: Opening::scene("count-the-money", "snapshot complete"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: scenes::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("3 banks"), &[])],
        sizes: &[(msg!("6 banks"), &[param::banks.is(6)])],
    },
};
