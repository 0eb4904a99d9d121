//! Tests that a stored link says so if it plays differently, and only then.

use super::run::open;
use super::samples::folder;
use netsplit_catalogue::{link, resolve};
use netsplit_engine::controls::Notice;
use netsplit_engine::scenario::{RunCheck, Scenario};
use std::fs::read_to_string;

const CORRECTED: [&str; 6] = ["cdn", "consumer-groups", "dns", "kubernetes", "spark", "web-search"];

fn says_so(run: &Scenario) -> bool {
    let playback = resolve::playback(run).expect("it fits its lab");
    assert!(!playback.is_playing(), "{}: a recorded moment opens paused", run.lab);
    playback.notice == Some(Notice::OtherVersion)
}

fn older_link(lab: &str) -> Scenario {
    let link = read_to_string(folder("labs").join(format!("{lab}.link"))).expect("the lab has a sample");
    open(&link).expect("it opens").remove(0)
}

/// Returns the runs of the labs' older links, as they were recorded again with a hash.
fn hashed_runs() -> Vec<Scenario> {
    let links = read_to_string(folder("checks").join("version-5.links")).expect("the sample exists");
    links.lines().map(|link| open(link).expect("it opens").remove(0)).collect()
}

#[test]
fn an_older_link_has_a_notice_only_in_a_corrected_lab() {
    for Scenario { lab, .. } in hashed_runs() {
        assert_eq!(says_so(&older_link(&lab)), CORRECTED.contains(&lab.as_str()), "{lab}");
    }
    for payload in include_str!("../../golden/links.txt").lines() {
        let run = link::decode(payload).expect("it opens");
        assert!(run.run_check.is_none() || !says_so(&run), "{payload}");
    }
}

#[test]
fn a_lab_that_plays_differently_is_listed_as_corrected() {
    for run in hashed_runs() {
        assert!(
            !says_so(&run) || older_link(&run.lab).run_check == Some(RunCheck::Outdated),
            "{} plays differently. If you meant that, add it to crates/catalogue/src/corrections.rs and the changelog",
            run.lab
        );
    }
}

#[test]
fn a_hash_notices_another_run_in_every_lab_whose_runs_are_random() {
    let runs = hashed_runs();
    let noticed =
        runs.iter().filter(|run| says_so(&Scenario { seed: run.seed + 1, ..(*run).clone() })).count();
    assert!(noticed >= 50, "{noticed} of {}", runs.len());
}

#[test]
fn an_older_link_notices_another_number_of_events() {
    for change in [-1, 1] {
        let mut run = older_link("raft");
        run.shown.events = run.shown.events.strict_add_signed(change * 20);
        assert!(says_so(&run), "{change}");
    }
}
