//! Tests for homework: its links, its marking, and the files that go in and come out.

mod addresses;
mod bombs;
mod class;
mod files;
mod gradebook;
mod mail;
mod marking;
mod runs;

use netsplit_practice::homework::Homework;

/// A homework worth 6 + 10 + 6 points.
const WEEK_3: &str = "kinds=elections:2,ring:1:10&challenges=raft/same-term&seed=7&title=Week%203";

fn homework(query: &str) -> Homework {
    Homework::parse(query).unwrap()
}
