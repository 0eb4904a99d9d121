//! Tests that links, scenario files and lessons that people have stored still open with the same meaning
//! (docs/contributing/formats.md).

mod checks;
mod lesson;
pub mod run;
pub mod samples;

use crate::command_line::run_cli;
use netsplit_catalogue::{file, labs, resolve, route};
use netsplit_lessons::example::link;
use netsplit_sim::TimedInput;
use samples::{assert_meanings_hold, folder};

#[test]
#[ignore = "a new lab can change its defaults and its nodes until it ships"]
fn every_lab_has_a_stored_link() {
    let ids = labs::cards().map(|card| card.id);
    let missing: Vec<_> = ids.filter(|id| !folder("labs").join(format!("{id}.link")).exists()).collect();
    assert!(
        missing.is_empty(),
        "add a link to tests/stored/labs (docs/contributing/formats.md): {missing:?}"
    );
}

#[test]
fn every_lab_keeps_its_defaults_its_nodes_and_the_actions_in_its_link() {
    assert_meanings_hold("labs", |link| {
        let scenario = run::open(link)?.remove(0);
        Ok([run::describe(&scenario)?, vec![run::describe_defaults(&scenario)?]].concat())
    });
}

/// A link counts events, and a corrected protocol can have more or fewer of them.
#[test]
fn every_labs_link_plays_all_its_actions_at_their_times_and_opens_at_its_moment() {
    let times = |inputs: &[TimedInput]| inputs.iter().map(|timed| timed.when.at).collect::<Vec<_>>();
    for card in labs::cards() {
        let Ok(link) = std::fs::read_to_string(folder("labs").join(format!("{}.link", card.id))) else {
            continue;
        };
        let mut stored = run::open(&link).expect("it opens").remove(0);
        // Each count is now too low, as it would be in a protocol that has become busier.
        for is_outdated in [false, true] {
            if is_outdated {
                stored.inputs.iter_mut().for_each(|timed| timed.when.events = 1);
                stored.shown.events = 1;
            }
            let (player, _) = resolve::player(&stored).expect("it fits its lab");
            assert_eq!(player.current_instant().at, stored.shown.at, "{}", card.id);
            assert_eq!(times(player.timeline.applied_inputs()), times(&stored.inputs), "{}", card.id);

            let (_, report, _) = run_cli(&["run", "--json", &route::address(&stored)]);
            let report: serde_json::Value = serde_json::from_str(&report).expect("it is played");
            assert_eq!(report["digest"], format!("{:016x}", player.world().digest()), "{}", card.id);
        }
    }
}

#[test]
fn links_to_runs_keep_their_meaning() {
    assert_meanings_hold("links", run::describe_link);
}

#[test]
fn scenario_files_keep_their_meaning() {
    assert_meanings_hold("scenarios", |text| run::describe(&file::read(text)?));
}

#[test]
fn examples_and_lessons_keep_their_meaning() {
    assert_meanings_hold("lessons", lesson::describe);
}

#[test]
fn links_to_examples_keep_their_meaning() {
    assert_meanings_hold("example-links", |address| {
        lesson::describe(&link::text_in(address.trim()).ok_or("it isn't a link to an example")??)
    });
}

#[test]
fn capitals_in_a_scenario_files_settings_give_the_same_run() {
    let read = |key: &str| {
        file::read(&format!(r#"{{ "version": 1, "lab": "raft", "config": {{ "clients": 1, "{key}": 3 }} }}"#))
    };
    assert_eq!(read("Servers").expect("it opens"), read("servers").expect("it opens"));
}
