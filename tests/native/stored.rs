//! Tests that links, scenario files and lessons that people have stored still open with the same meaning
//! (docs/contributing/formats.md).

mod lesson;
pub mod run;
pub mod samples;

use netsplit_catalogue::{file, labs};
use netsplit_lessons::example::link;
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
