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

use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Task>();

pub static ABOUT: About = About {
    id: "streams",
    standard_name: None,
    title: "Stream processing",
    group: "Storage and processing",
    hook: "Events arrive out of order. When is a sum final?",
    also: "flink, beam, dataflow, streaming, watermark, event time, window, barrier, checkpoint, exactly once",
    about: "A job adds up events in two-minute windows, even though the events arrive late and out of order. \
        Watermarks tell the job when to emit a sum. Barriers trigger checkpoints, so that a crash doesn't \
        change the results.",
    source: "Akidau et al., The Dataflow Model, 2015; Carbone et al., Lightweight Asynchronous Snapshots for \
        Distributed Dataflows, 2015",
    simplifications: &[
        msg!(
            "In this lab, the stream begins with ten fixed events. Their values and windows \
             come from the article “Streaming 102”, but we chose the exact times and divided the events \
             between two sources."
        ),
        msg!(
            "In this lab, a source sends watermarks only for the ends of windows. After the fixed events, it \
             sends the watermark 12:08."
        ),
        msg!(
            "This lab has only fixed windows, and it keeps them for ever. A real job discards a window after \
             a set time, called the allowed lateness."
        ),
        msg!(
            "In this lab, the sink also starts checkpoints and recovery. Flink has a separate coordinator, \
             which commits the sink's output with two-phase commit."
        ),
        msg!(
            "In this lab, a crashed task has to restart before the job can recover. A real system moves the \
             task to another machine."
        ),
        msg!(
            "In this lab, each task keeps its checkpoints on its own disk, whereas Flink uses replicated \
             storage. A wipe spares the input logs and the published results, which are outside the job."
        ),
    ],
    opening: Opening::scene("windows", "window fires"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: scenes::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured { loads: &[(msg!("2 sources"), &[])], sizes: &[(msg!("2 sources"), &[])] },
};
