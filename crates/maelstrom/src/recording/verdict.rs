//! What a recording says about the result of its test.

use crate::{Report, Verdict};
use netsplit_own_runs::CheckStatus;
use netsplit_sim::Trace;
use netsplit_text::{t, thousands};
use serde_json::{Value, json};

pub fn title(report: &Report) -> String {
    let (workload, seed) = (report.plan.options.workload, report.plan.seed);
    match report.verdict() {
        Verdict::Pass => t!("The {workload} test passed with seed {seed}.", workload, seed),
        Verdict::Violation => t!("The {workload} test failed with seed {seed}.", workload, seed),
        Verdict::Inconclusive | Verdict::Error => {
            t!("The {workload} test has no verdict with seed {seed}.", workload, seed)
        }
    }
}

pub fn checks(report: &Report) -> impl Iterator<Item = Value> {
    let checks = report.judgement.checks.iter();
    checks.map(|check| json!({ "name": check.name, "status": check.status.as_str(), "detail": check.detail }))
}

/// A finding that concerns no particular operation leads to `last_event`.
pub fn findings(report: &Report, last_event: u64) -> impl Iterator<Item = Value> {
    let violations = report.judgement.violations.iter().map(|violation| {
        let operations =
            violation.operations.iter().filter_map(|number| report.operations.get(*number as usize));
        let events: Value =
            operations.flat_map(|operation| [operation.invoked.events, operation.ended.events]).collect();
        json!({ "message": violation.message, "hint": violation.hint, "events": events })
    });
    // A missed target fails the test without a violation.
    let missed = report
        .judgement
        .checks
        .iter()
        .filter(|check| check.status == CheckStatus::Violated && report.judgement.violations.is_empty())
        .map(|check| (format!("{}: {}", check.name, check.detail), String::new()));
    let error = report.error.iter().map(|error| {
        (t!("{node} can't go on. {why}", node = error.node, why = error.message), error.log.join(" · "))
    });
    let at_the_end =
        move |(message, hint)| json!({ "message": message, "hint": hint, "events": [last_event] });
    violations.chain(missed.chain(error).map(at_the_end))
}

pub fn notes(report: &Report, trace: &Trace) -> impl Iterator<Item = Value> {
    let mut notes = Vec::new();
    if !report.is_repeatable {
        notes.push(
            t!("The nodes ran as native processes in real time, so this run isn't repeatable.").to_owned(),
        );
    }
    if let dropped @ 1.. = trace.events.first_kept_index() {
        notes.push(t!(
            "The run was too long to keep, so its first {count} events are missing.",
            count = thousands(dropped as u64)
        ));
    }
    notes.into_iter().chain(report.notes.iter().cloned()).map(Value::from)
}
