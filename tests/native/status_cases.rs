//! Tests the status at the end of examples whose trouble no crash and no partition explains.

use crate::command_line::stdout;

#[track_caller]
fn assert_ends_with(example: &str, state: &str, headline: &str) {
    let out = stdout(&["run", "--json", &format!("tests/cases/status/{example}.md")]);
    let report: serde_json::Value = serde_json::from_str(&out).expect("the report is JSON");
    let status = &report["status"];
    assert_eq!(status["state"], state, "{status}");
    assert!(status["text"].as_str().is_some_and(|text| text.starts_with(headline)), "{status}");
}

#[test]
fn consumers_that_lag_are_no_outage() {
    assert_ends_with("consumer-lag-called-outage", "partial", "Both groups fall behind.");
}

#[test]
fn slow_consumers_await_no_rebalance() {
    assert_ends_with("kafka-slow-consumers-recovering", "partial", "Both groups fall behind.");
}

#[test]
fn a_cached_refusal_keeps_the_status_from_being_green() {
    let headline = "The shop fails until the cached refusal expires.";
    assert_ends_with("dns-site-loads-without-shop", "recovering", headline);
}
