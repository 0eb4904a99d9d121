//! Helpers shared by the exercises on replicated logs.

pub mod cluster;
pub mod history;
pub mod raft;

pub use super::scripted::NEVER;

use super::selection::names;
use crate::figure::Cell;
use crate::run::Run;
use crate::{Form, Verdict};
use netsplit_sim::{LogCell, MS, Micros, NodeId, Panel, StoryRecord, Value};
use std::fmt::Display;

/// The delay of every message.
pub const DELAY: Micros = 10 * MS;

/// Advances the run until no message is in flight.
pub fn settle(run: &mut Run) {
    run.advance_until(100 * DELAY, |run| run.world().flight_count() == 0);
}

/// Returns the cells of the lab's log panel, one row per node.
pub fn cells(run: &Run) -> Vec<Vec<LogCell>> {
    match run.world().panels().into_iter().next() {
        Some(Panel::Grid { rows, .. }) => rows.into_iter().map(|row| row.cells).collect(),
        _ => unreachable!("the lab's first panel shows its logs"),
    }
}

/// Returns the first `count` logs as table rows, padded to the same length and shaded by term.
pub fn rows(run: &Run, count: usize, text: fn(&LogCell) -> String) -> Vec<(String, Vec<Cell>)> {
    let logs = cells(run);
    let width = logs.iter().map(Vec::len).max().unwrap_or(0);
    let shaded = |cell: &LogCell| Cell { text: text(cell), shade: Some(cell.epoch as u32) };
    let row = |node: usize| {
        let padded = (0..width).map(|column| logs[node].get(column).map_or_default(shaded));
        (run.name(node.into()).to_owned(), padded.collect())
    };
    (0..count).map(row).collect()
}

/// Reads an index or offset from one of the node's inspector fields.
pub fn position(run: &Run, node: NodeId, field: &str) -> usize {
    match run.field(node, field) {
        Some(Value::Int(position)) => position as usize,
        _ => unreachable!("a running node shows its {field}"),
    }
}

/// Returns the narration lines with the given id, starting at line `since`.
pub fn story<'a>(run: &'a Run, since: usize, id: &'a str) -> impl Iterator<Item = &'a StoryRecord> {
    run.trace().story.iter_from(since).filter(move |record| record.line.id == id)
}

/// Returns a form that asks for one index or offset per label.
pub fn positions(labels: impl IntoIterator<Item = impl ToString>) -> Form {
    Form::Numbers { labels: names(labels), range: 0..=9 }
}

/// Formats a number for each node, as in `n1: 3, n2: 5`.
pub fn each<T: Copy + Display>(nodes: &[T], number: impl Fn(T) -> usize) -> String {
    nodes.iter().map(|node| format!("{node}: {}", number(*node))).collect::<Vec<_>>().join(", ")
}

/// Returns a verdict that links to the run's current moment.
pub fn verdict(run: &Run, is_right: bool, explanation: String) -> Verdict {
    Verdict { is_right, link: run.link(&explanation), explanation }
}
