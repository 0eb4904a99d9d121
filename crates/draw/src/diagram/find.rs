//! Searches events by node name, message label, timer or role.

use netsplit_engine::words::contains;
use netsplit_sim::{EventKind, EventRecord, Trace};
use netsplit_text::{t, tr};

/// Returns whether an event matches `query`. The query is compared with the translated text that the reader
/// sees.
pub fn matches(trace: &Trace, event: &EventRecord, names: &[String], query: &str) -> bool {
    let name = |node: netsplit_sim::NodeId| names.get(node.index()).map_or("", String::as_str);
    if name(event.node).eq_ignore_ascii_case(query) || contains(event.glyph.role.text(), query) {
        return true;
    }
    match event.kind {
        EventKind::Start => contains(t!(search: "start restart"), query),
        EventKind::Deliver(message) => trace.message(message).is_some_and(|message| {
            contains(&message.label, query)
                || contains(message.style.kind.text(), query)
                || name(message.name.from).eq_ignore_ascii_case(query)
        }),
        EventKind::Timer(timer) => contains(tr(timer), query),
        EventKind::Blocked => contains(t!("waiting for disk"), query),
        EventKind::Command => contains(t!(search: "command action"), query),
        EventKind::Disconnect(_) => contains(t!(search: "disconnected connection"), query),
    }
}

/// Finds the nearest event after (or before) `from` that matches `query`. The search goes up to event `edge`
/// and then wraps around.
pub fn next(
    trace: &Trace,
    names: &[String],
    query: &str,
    from: u64,
    edge: u64,
    forward: bool,
) -> Option<u64> {
    let fits = |n: &u64| trace.event(*n).is_some_and(|event| matches(trace, event, names, query));
    let edge = edge.min(trace.events.len() as u64);
    let first = trace.events.first_kept_index() as u64 + 1;
    let from = from.min(edge + 1);
    if forward {
        (from + 1..=edge).chain(first..=from.min(edge)).find(fits)
    } else {
        (first..from).rev().chain((from.max(1)..=edge).rev()).find(fits)
    }
}
