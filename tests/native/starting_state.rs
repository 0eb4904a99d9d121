//! Tests that a run keeps its `given` lines, in links and in every run that is derived from it.

use netsplit_catalogue::{file, link, resolve};
use netsplit_engine::controls::{Msg, Question};
use netsplit_engine::player::Side;
use netsplit_engine::scenario::{pair, preset};
use netsplit_engine::search::{SearchQuestion, Shrinker};
use netsplit_engine::why::explain;
use netsplit_lessons::example::run_of;
use netsplit_sim::{GivenLine, Settings};
use netsplit_test_support::runs::{lab, player_of};

/// Reading this file adds `rate=0` after the `given` lines, whose spelling is unusual.
const QUORUM: &str = r#"{ "version": 1, "lab": "quorum", "config": { "w": "1" }, "seed": 3, "inputs": [
    { "at_ms": 0, "do": "given n2  x=2:B   name=\"New York\"" },
    { "at_ms": 0, "do": "given n1 health=\"crashed\"" },
    { "at_ms": 5, "do": "restart n1" } ] }"#;

const THREE_LOGS: &str = "---\nlab: raft\nsettings: servers=3\n---\n```netsplit\n\
    given n1 term=3 log=1,1,2\ngiven n2 term=3 log=1,1,3\ngiven n3 term=3 log=1\n```\n";

fn given_nodes(settings: &Settings) -> Vec<&str> {
    settings.given().map(GivenLine::node).collect()
}

#[test]
fn links_keep_their_starting_state() {
    for (run, pinned) in [
        (
            file::read(QUORUM).unwrap(),
            "AQZxdW9ydW0EAXcCIWdpdmVuIG4yICB4PTI6QiAgIG5hbWU9Ik5ldyBZb3JrIgAZZ2l2ZW4gbjEgaGVhbHRoPSJjcmFzaGVkIgAEcmF0ZQADAAGIJwABAMCEPSYBr6CC3g4ABbU",
        ),
        (
            run_of(THREE_LOGS).unwrap(),
            "AQRyYWZ0BAdzZXJ2ZXJzBhlnaXZlbiBuMSB0ZXJtPTMgbG9nPTEsMSwyABlnaXZlbiBuMiB0ZXJtPTMgbG9nPTEsMSwzABVnaXZlbiBuMyB0ZXJtPTMgbG9nPTEAAQAAwIQ9ZAGbzP_eCAB7oQ",
        ),
        (
            preset::from_scene(lab("raft"), "figure-7").unwrap(),
            "AQRyYWZ0CwdzZXJ2ZXJzDgdjbGllbnRzAgt0aW1lb3V0X21pboCk6AMLdGltZW91dF9tYXiAyNAHJ2dpdmVuIG4xIHRlcm09NyBsb2c9MSwxLDEsNCw0LDUsNSw2LDYsNgAlZ2l2ZW4gbjIgdGVybT03IGxvZz0xLDEsMSw0LDQsNSw1LDYsNgAbZ2l2ZW4gbjMgdGVybT03IGxvZz0xLDEsMSw0AClnaXZlbiBuNCB0ZXJtPTcgbG9nPTEsMSwxLDQsNCw1LDUsNiw2LDYsNgArZ2l2ZW4gbjUgdGVybT03IGxvZz0xLDEsMSw0LDQsNSw1LDYsNiw2LDcsNwAhZ2l2ZW4gbjYgdGVybT03IGxvZz0xLDEsMSw0LDQsNCw0AClnaXZlbiBuNyB0ZXJtPTcgbG9nPTEsMSwxLDIsMiwyLDMsMywzLDMsMwABAQhmaWd1cmUtNwGgjQYACAALdGltZW91dC1ub3cAwIQ9ngIBtoPCkgIAyFU",
        ),
    ] {
        let opened = link::decode(pinned).unwrap();
        assert!(opened.settings.has_given());
        assert_eq!(opened.settings, run.settings);
        assert_eq!(player_of(&opened).current_instant(), opened.shown, "it has as many events as it had");
        assert_eq!(link::decode(&link::encode(&run)).unwrap().settings, run.settings);
    }
}

#[test]
fn a_new_run_loses_only_the_lines_of_nodes_that_have_gone() {
    let mut playback = resolve::playback(&run_of(THREE_LOGS).unwrap()).unwrap();
    for (msg, nodes) in [
        (Msg::NewRun, "n1 n2 n3"),
        (Msg::RestartWithSetting("servers", 5), "n1 n2 n3"),
        (Msg::RestartWithSetting("servers", 2), "n1 n2"),
        (Msg::Undo, "n1 n2 n3"),
        (Msg::StartOver, "n1 n2 n3"),
    ] {
        playback.handle_msg(Side::Left, msg);
        assert_eq!(given_nodes(&playback.player().current_branch().setup.settings).join(" "), nodes);
        assert!(playback.player().world().is_state_given());
    }
}

#[test]
fn a_comparison_a_search_and_why_start_from_the_same_state() {
    let raft = lab("raft");
    let left = run_of(THREE_LOGS).unwrap();
    let (right, _) = pair::counterpart(raft, &left, raft, &[("vote_once".to_owned(), 0)]).unwrap();

    let question = SearchQuestion { run: link::encode(&right), from_shown: false, any_fault: false, seed: 1 };
    let search = resolve::search(&question).unwrap();
    let failure = (0..2_000).find_map(|run| search.attempt(run).failure).expect("the rule is needed");
    let mut shrinker = Shrinker::new(&search, &failure);
    while shrinker.step() {}
    let found = link::decode(&shrinker.best().link).unwrap();

    let replays = explain(&player_of(&found), Question::Status).unwrap().both_runs.unwrap();
    for run in [&right, &found, &replays[0], &replays[1]] {
        assert_eq!(given_nodes(&run.settings), ["n1", "n2", "n3"]);
    }
}

#[test]
fn a_repeated_name_is_blamed_on_the_line_that_gives_the_name() {
    let text =
        "---\nlab: quorum\n---\n```netsplit\ngiven n1 name=A\ngiven n2 name=A\ngiven n1 x=1:name=\n```\n";
    let findings = run_of(text).unwrap_err();
    assert!(findings[0].why.contains("already called A"), "{findings:?}");
    assert_eq!(findings[0].place.line, 5);
}

#[test]
fn a_valid_given_line_is_not_listed_among_a_files_mistakes() {
    let problems = file::problems::problems(&QUORUM.replace("restart n1", "restart n99"));
    assert_eq!(problems.iter().map(|problem| problem.place.line).collect::<Vec<_>>(), [4]);
}
