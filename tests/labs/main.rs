//! The checks that every lab goes through (`every.rs`), and other tests of labs that need the catalogue or the stage.
//!
//! A lab's own tests are in its family's crate. That test program is called `labs` too, so
//! `cargo test --test labs paxos::` runs both kinds.

#[macro_use]
mod every;
mod blank;
mod starting_values;

mod algorithm;
mod animation;
mod arrangement;
mod by_lab;
mod casualties;
mod challenges;
mod chapters;
mod composition;
mod counted;
mod demonstrations;
mod diagram;
mod disks;
mod durability;
mod explanations;
mod figures;
mod fit;
mod frames;
mod given;
mod glossary;
mod has;
mod islands;
mod languages;
mod legend;
mod lessons;
mod live;
mod names;
mod overlaps;
mod phone;
mod pictures;
mod record;
mod rooms;
mod rules;
mod scenes;
mod scripts;
mod sequences;
mod settings;
mod sites;
mod stage;
mod stage_clocks;
mod stage_messages;
mod start;
mod status;
mod status_line;
mod subject;
mod swarms;
mod text;
mod verdicts;
mod vocabulary;
mod waiting;
mod watching;
mod winners;

/// A module for each lab, with the tests from `every.rs`.
mod folders {
    include!(concat!(env!("OUT_DIR"), "/labs.rs"));
}
