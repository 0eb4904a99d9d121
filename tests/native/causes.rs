//! Tests that a run names its broken assumptions and the cause of each violation, wherever it is shown.

use crate::command_line::stdout;
use netsplit_engine::controls::host_events::{EmbedHostEvent, EmbedHostReporter};
use netsplit_engine::controls::{Msg, Notice, Playback};
use netsplit_engine::player::{Player, Setup, Side};
use netsplit_kit::script::{drift, kill, restart};
use netsplit_sim::{Cause, Input, MS, NodeId, Settings};
use netsplit_test_support::runs::{assert_says, lab, scripted, set};
use serde_json::{Value, json};
use std::cell::Cell;

const SERVERS: [NodeId; 3] = [NodeId(0), NodeId(1), NodeId(2)];

fn report(arguments: &[&str]) -> Value {
    serde_json::from_str(&stdout(&[&["run", "--json"], arguments].concat())).expect("it prints JSON")
}

fn first_violated(report: &Value) -> &Value {
    let mut verdicts = report["verdicts"].as_array().into_iter().flatten();
    verdicts.find(|verdict| verdict["verdict"] == "violated").expect("something is violated")
}

#[test]
fn the_command_line_tells_assumptions_rules_and_settings_apart() {
    let runs: [(&[&str], _, _); 3] = [
        (&["raft", "--scenario", "wiped-disk"], "assumption", 1),
        (&["crates/labs/transactions/tests/labs/spanner/cases/spanner-new-then-old.json"], "rule", 0),
        (&["partitions", "--scenario", "read-refused"], "setting", 0),
    ];
    for (arguments, kind, assumptions) in runs {
        let report = report(arguments);
        let causes = first_violated(&report)["causes"].as_array().expect("it is a list");
        assert!(matches!(&causes[..], [cause] if cause["kind"] == kind), "{causes:?}");
        assert_eq!(report["broken_assumptions"].as_array().map(Vec::len), Some(assumptions));
        let heading = if kind == "rule" { "Possible cause" } else { "Cause" };
        let cause = format!("{heading}: {}", causes[0]["text"].as_str().expect("it is a sentence"));
        for command in [&["run"][..], &["run", "--transcript"]] {
            assert_says(&stdout(&[command, arguments].concat()), &[&cause]);
        }
    }
    assert_eq!(report(&["raft", "--scenario", "leader-dies"])["broken_assumptions"], json!([]));
}

#[test]
fn the_command_line_names_a_setting_that_gives_a_property_up_before_any_violation() {
    let arguments = ["rpc", "--set", "semantics=at-least-once", "--until", "1ms"];
    let sentence = "With “Call semantics” set to at least once, this property isn't guaranteed.";
    assert_eq!(report(&arguments)["verdicts"][0]["given_up_by"], json!([sentence]));
    for command in [&["run"][..], &["run", "--transcript"]] {
        assert_says(&stdout(&[command, &arguments].concat()), &["not violated so far", sentence]);
    }
}

#[test]
fn a_missed_deadline_has_a_time_and_a_reason() {
    let found = netsplit_test_support::golden_files::text(
        "crates/labs/transactions/src/spanner/lab/counterexamples.txt",
    );
    let line = found.lines().find(|line| line.contains(": Every Transaction Finishes,"));
    let link = line.and_then(|line| line.rsplit(' ').next()).expect("a rule prevents deadlock");
    let report = report(&[link]);
    let violation = &first_violated(&report)["violation"];
    assert!(
        Some(5_000.0) <= violation["at_ms"].as_f64()
            && violation["at_ms"].as_f64() <= report["time_ms"].as_f64()
    );
    assert_says(
        &stdout(&["run", link]),
        &["The deadline passed at", violation["text"].as_str().expect("it says why")],
    );
}

#[test]
fn an_assumption_stays_broken_after_the_fault_has_ended() {
    let broken = |reads| {
        let inputs = [(0, drift(NodeId(0), 400_000)), (500, drift(NodeId(0), 0))];
        let played = scripted(lab("raft"), &[("reads", reads)], 1, &inputs, 1_000);
        played.world.broken_assumptions().iter().any(|line| line.id != "assumption.clock-jump")
    };
    assert_eq!([broken(0), broken(2)], [false, true], "only leases rely on clocks");
}

#[test]
fn clocks_that_are_changed_together_keep_their_ratio() {
    let inputs = SERVERS.map(|node| (100, drift(node, 400_000)));
    let played = scripted(lab("raft"), &[("servers", 3), ("reads", 2)], 1, &inputs, 1_000);
    assert!(played.world.broken_assumptions().is_empty());
}

#[test]
fn a_rule_is_a_possible_cause_only_if_it_was_off_before_the_violation() {
    let causes = |off_at| {
        let mut inputs = Vec::from(SERVERS.map(|node| (5_000, Input::Wipe(node))));
        inputs.extend([(off_at, set("vote_log_check", 0)), (off_at + 1, set("vote_log_check", 1))]);
        inputs.extend([(100, kill(NodeId(0))), (200, restart(NodeId(0)))]);
        inputs.sort_by_key(|(at, _)| *at);
        let verdicts =
            scripted(lab("raft"), &[("servers", 3), ("rate", 500)], 1, &inputs, 7_000).world.verdicts();
        verdicts.iter().flat_map(|verdict| &verdict.causes).map(Cause::kind).collect::<Vec<_>>()
    };
    assert_eq!(causes(1_000), ["assumption", "rule"]);
    assert_eq!(causes(6_000), ["assumption"]);
}

#[test]
fn an_action_that_violates_a_property_pauses_the_run_and_tells_the_host_page_once() {
    let settings = Settings::from([("servers", 3), ("rate", 500)]);
    let player = Player::new(Setup::new(lab("raft"), settings, 1)).expect("the settings are valid");
    let mut playback = Playback::from_player(player);
    playback.handle_msg(Side::Left, Msg::SeekTime(5_000 * MS));
    playback.set_playing(true);
    let mut reporter = EmbedHostReporter::from(&*playback.player());
    for server in SERVERS {
        assert!(playback.is_playing() && playback.notice.is_none());
        playback.handle_msg(Side::Left, Msg::Act(Input::Wipe(server)));
    }
    assert!(!playback.is_playing());
    let Some(Notice::Violation { property: "Durability", cause: Some(cause), event: None, .. }) =
        &playback.notice
    else {
        panic!("{:?}", playback.notice)
    };
    assert_says(cause, &["disks"]);
    let told = Cell::new(0);
    for _ in 0..2 {
        reporter.emit_new_events(&playback.player(), None, &|event| {
            told.set(told.get() + u32::from(matches!(event, EmbedHostEvent::Violation(..))));
        });
    }
    assert_eq!(told.get(), 1);
}
