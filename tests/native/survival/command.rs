//! Tests what `netsplit survive` prints.

use super::{placed_in, setup};
use crate::command_line::stdout;
use netsplit_catalogue::route;
use netsplit_test_support::runs::assert_says;
use serde_json::{Value, json};

fn raft_in(sites: &[&str]) -> String {
    route::address(&setup("raft", &[("servers", sites.len().to_string())], &placed_in(sites)))
}

pub fn failures(arguments: &[&str]) -> Vec<Value> {
    let report = stdout(&[&["survive", "--json"], arguments].concat());
    let report: Value = serde_json::from_str(&report).expect("it prints JSON");
    report["failures"].as_array().expect("there is a list of failures").clone()
}

pub fn failure<'a>(failures: &'a [Value], action: &str) -> &'a Value {
    failures.iter().find(|it| it["actions"] == json!([action])).expect("the failure was tried")
}

#[test]
fn the_site_with_the_majority_is_a_single_point_of_failure() {
    let link = raft_in(&["Frankfurt", "Frankfurt", "Dublin"]);
    assert_says(
        &stdout(&["survive", &link]),
        &[
            "It survives any one crash. Frankfurt is a single point of failure.",
            "The leader",
            "Any other node",
            "Any 2 nodes",
            "works only in Frankfurt",
        ],
    );
    let failures = failures(&[&link]);
    assert_eq!(failure(&failures, "kill Frankfurt")["state"], "blocked");
    assert_eq!(failure(&failures, "kill Dublin")["state"], "working");
    assert!(failures.iter().all(|it| it["data_lost"] == false));
}

#[test]
fn with_three_sites_any_one_can_fail() {
    let table = stdout(&["survive", &raft_in(&["Frankfurt", "Dublin", "Paris"])]);
    assert_says(&table, &["It also survives the loss of any one site."]);
}

#[test]
fn writes_are_lost_only_if_they_are_acknowledged_too_early() {
    for (lab, setting) in [("primary-backup", "copies_first=off"), ("isr", "acks=1")] {
        assert!(failures(&[lab]).iter().all(|it| it["data_lost"] == false), "{lab}");
        let failures = failures(&[lab, "--set", setting]);
        let loss = failures.iter().find(|it| it["data_lost"] == true).expect("a write is lost");
        let link = loss["link"].as_str().expect("there is a link");
        assert_says(&stdout(&["run", link]), &["violated"]);
    }
}

#[test]
fn with_acks_1_the_leaders_crash_loses_a_record_and_the_summary_warns_of_it() {
    let acks_1 = ["isr", "--set", "like=kafka", "--set", "brokers=2", "--set", "acks=1"];
    assert_eq!(failure(&failures(&acks_1), "kill b1")["data_lost"], true);
    let warning = "With these settings, acknowledged data can be lost.";
    assert_says(
        &stdout(&[&["survive"], &acks_1[..]].concat()),
        &["It keeps running after any one crash.", warning],
    );
    assert!(!stdout(&["survive", "isr"]).contains(warning));
}

#[test]
fn a_lab_without_a_service_says_in_one_sentence_why_it_has_no_table() {
    let text = stdout(&["survive", "flp"]);
    assert!(text.starts_with("This lab shows") && text.trim_end().ends_with("could stop."), "{text}");
    assert_eq!(text.matches('.').count(), 1, "{text}");
    assert!(failures(&["flp"]).is_empty());
}

#[test]
fn a_lab_whose_table_would_mislead_gives_its_reason_instead() {
    for (lab, reason) in [("shards", "which shards it owns"), ("proof-of-work", "luck decides")] {
        let text = stdout(&["survive", lab]);
        assert!(text.contains(reason) && text.lines().count() == 1, "{text}");
        assert!(failures(&[lab]).is_empty());
    }
}

#[test]
fn a_flaw_that_needs_no_failure_is_not_blamed_on_the_nodes() {
    let table = stdout(&["survive", "rpc", "--set", "loss=100"]);
    assert!(table.starts_with("Even without a failure, it stops.\n"), "{table}");
}
