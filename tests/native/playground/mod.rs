//! Tests for protocols written in JavaScript: the language, its limits, the examples and exercises, and
//! replaying a run after an edit.

mod classic_bugs;
mod command_line;
mod edits;
mod elections;
mod embedded;
mod language;
mod pictures;
mod repeated_search;
mod samples;
mod slices;
mod state;
mod vocabulary;

use netsplit_core::labs::{self, Lab};
use netsplit_core::scenario::{Scenario, link};
use netsplit_core::search::{Failure, Search, SearchQuestion};
use netsplit_playground::program_id;
use netsplit_sim::{MS, Sim, When};

fn lab(source: &str) -> &'static Lab {
    labs::find(&program_id(source, None)).expect("any text is a program")
}

fn scenario(lab: &Lab) -> Scenario {
    Scenario { lab: lab.about.id.to_owned(), seed: 1, ..Scenario::default() }
}

/// Runs a program for `ms` milliseconds, or until it halts, and returns the world.
fn run(source: &str, ms: u64) -> Box<dyn Sim> {
    let mut world = lab(source).build(&[], 1).expect("the default settings are valid");
    Scenario { shown: When::after_all_events_at(ms * MS), ..Scenario::default() }.play(&mut *world, None);
    world
}

fn search(source: &str, exercise: Option<&str>) -> Search {
    let lab = labs::find(&program_id(source, exercise)).expect("any text is a program");
    let question =
        SearchQuestion { run: link::encode(&scenario(lab)), from_shown: false, any_fault: false, seed: 1 };
    Search::new(&question).expect("a fresh run can be searched")
}

fn first_failure(search: &Search, runs: u64) -> Option<Failure> {
    (0..runs).find_map(|run| search.attempt(run).failure)
}
