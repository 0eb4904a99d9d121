//! The labs' tests. `cargo test --test labs paxos::` runs those of one lab: the `tests.rs` in its folder, and the
//! checks in `every.rs`. The modules here hold those checks, helpers, and tests that involve several labs.

#[macro_use]
mod every;

mod algorithm;
mod challenges;
mod chapters;
mod consensus;
mod demonstrations;
mod disks;
mod durability;
mod figures;
mod frames;
mod given;
mod glossary;
mod islands;
mod languages;
mod leaders;
mod lessons;
mod live;
mod motion;
mod names;
mod outside;
mod pictures;
mod record;
mod replay;
mod rules;
mod scenes;
mod scripts;
mod sequences;
mod settings;
mod stage;
mod stage_clocks;
mod stage_messages;
mod status;
mod subject;
mod text;
mod verdicts;
mod vocabulary;

use every::TestPlan;
use netsplit_engine::lab::Lab;

// A module for each lab, and `PLANS`.
include!(concat!(env!("OUT_DIR"), "/labs.rs"));

fn plan_of(lab: &Lab) -> &'static TestPlan {
    &PLANS.iter().find(|(id, _)| *id == lab.about.id).expect("build.rs lists every lab").1
}
