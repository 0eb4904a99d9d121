//! Reduces a history that isn't linearizable to the few operations that contradict each other.

use netsplit_kit::linearizability_monitor::{Ended, Finding, LinearizabilityMonitor, call_of, outcome_of};
use netsplit_kit::model::Model;
use netsplit_sim::{Operation, Outcome, SharedVec, sorted_indices};

/// How many of the latest operations are examined. Each of them costs one check of the history.
const EXAMINED: usize = 24;
/// The maximum number of operations in an explanation.
const SHOWN: usize = 6;

/// Returns operations that no order can explain, given the event in which the history became impossible.
pub fn conflicting_operations(history: &SharedVec<Operation>, event: u64) -> Vec<&Operation> {
    let ended = history.iter().filter(|operation| operation.events.1 == event);
    let mut conflicts = ended.map(|last| conflict_on_key(history, &last.key, event));
    conflicts.find(|conflict| !conflict.is_empty()).unwrap_or_default()
}

fn conflict_on_key<'a>(history: &'a SharedVec<Operation>, key: &str, event: u64) -> Vec<&'a Operation> {
    let all: Vec<&Operation> = history.iter().filter(|one| one.key == key && one.events.0 <= event).collect();
    let (old, recent) = all.split_at(all.len().saturating_sub(EXAMINED));
    let is_needed = |one: &&&Operation| {
        one.events.1 == event || recent.iter().any(|reader| might_have_seen(reader, one, event))
    };
    let mut kept: Vec<&Operation> = old.iter().rev().filter(is_needed).take(SHOWN).copied().collect();
    kept.reverse();
    kept.extend(recent);
    if !is_impossible(&kept, event) {
        return Vec::new();
    }
    // Removing a read can make a write unnecessary, so the reads go first.
    for are_reads in [true, false] {
        for index in (0..kept.len()).rev() {
            if (kept[index].f == "read") != are_reads {
                continue;
            }
            let removed = kept.remove(index);
            // Without the write that it saw, a read would be impossible for a reason that isn't the real one.
            if kept.iter().any(|reader| might_have_seen(reader, removed, event))
                || !is_impossible(&kept, event)
            {
                kept.insert(index, removed);
            }
        }
    }
    kept.split_off(kept.len().saturating_sub(SHOWN))
}

/// Whether the reply that `reader` got by `event` could be due to the value that `writer` wrote.
fn might_have_seen(reader: &Operation, writer: &Operation, event: u64) -> bool {
    let Some((_, Outcome::Ok(found))) = &reader.ended else { return false };
    if writer.f == "read" || writer.is_refused() || !(writer.events.0..=event).contains(&reader.events.1) {
        return false;
    }
    match reader.f {
        "read" => *found == writer.value,
        Operation::CAS if reader.is_refused() => reader.events.1 < event && reader.expected != writer.value,
        Operation::CAS => reader.expected == writer.value,
        _ => false,
    }
}

/// Whether these operations on one key become impossible in `event`, and no earlier.
fn is_impossible(operations: &[&Operation], event: u64) -> bool {
    // Within an event, replies come before requests, except that a reply follows its own request.
    let mut steps = Vec::new();
    for (number, operation) in operations.iter().enumerate() {
        let (began, ended) = operation.events;
        steps.push((3 * began + 1, number));
        if (1..=event).contains(&ended) {
            steps.push((3 * ended + if began == ended { 2 } else { 0 }, number));
        }
    }
    let mut monitor = LinearizabilityMonitor::default();
    for (order, number) in
        sorted_indices(steps.iter().map(|step| step.0)).into_iter().map(|index| steps[index])
    {
        let operation = operations[number];
        let Some(call) = call_of(Model::KeyValue, operation) else { continue };
        if order % 3 == 1 {
            monitor.invoke(Model::KeyValue, "", number as u32, operation.client, call);
        } else if let Some((_, outcome)) = &operation.ended
            && let Ended::Answered(answer) = outcome_of(&call, outcome)
            && let Finding::Impossible(_) = monitor.answer("", number as u32, &answer)
        {
            return operation.events.1 == event;
        }
    }
    false
}
