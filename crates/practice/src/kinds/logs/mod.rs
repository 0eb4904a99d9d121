//! What the kinds about replicated logs share.

pub mod cluster;
pub mod history;
pub mod raft;

use super::selection::names;
use crate::figure::Cell;
use crate::run::Run;
use crate::{Form, Verdict};
use netsplit_sim::{LogCell, MS, Micros, NodeId, Panel, StoryRecord, Value};
use std::fmt::Display;

/// How long every message takes.
pub const DELAY: Micros = 10 * MS;

/// A timeout that never expires during an exercise.
pub const NEVER: i64 = 60_000 * MS as i64;

/// Goes on until no message is in flight.
pub fn settle(run: &mut Run) {
    run.advance_until(100 * DELAY, |run| run.world().flight_count() == 0);
}

/// The lab's panel of logs, a row for each node.
pub fn cells(run: &Run) -> Vec<Vec<LogCell>> {
    match run.world().panels().into_iter().next() {
        Some(Panel::Grid { rows, .. }) => rows.into_iter().map(|row| row.cells).collect(),
        _ => unreachable!("the lab's first panel shows its logs"),
    }
}

/// The first `count` logs as the rows of a table, padded to the same length and shaded by term.
pub fn rows(run: &Run, count: usize, text: fn(&LogCell) -> String) -> Vec<(String, Vec<Cell>)> {
    let logs = cells(run);
    let width = logs.iter().map(Vec::len).max().unwrap_or(0);
    let shaded = |cell: &LogCell| Cell { text: text(cell), shade: Some(cell.epoch as u32) };
    let row = |node: usize| {
        let padded = (0..width).map(|column| logs[node].get(column).map(shaded).unwrap_or_default());
        (run.name(node.into()).to_owned(), padded.collect())
    };
    (0..count).map(row).collect()
}

/// An index or an offset that the inspector shows.
pub fn position(run: &Run, node: NodeId, field: &str) -> usize {
    match run.field(node, field) {
        Some(Value::Int(position)) => position as usize,
        _ => unreachable!("a running node shows its {field}"),
    }
}

/// The lines of the story with this id, from line `since` on.
pub fn story<'a>(run: &'a Run, since: usize, id: &'a str) -> impl Iterator<Item = &'a StoryRecord> {
    run.trace().story.iter_from(since).filter(move |record| record.line.id == id)
}

/// Asks for an index or an offset for each label.
pub fn positions(labels: impl IntoIterator<Item = impl ToString>) -> Form {
    Form::Numbers { labels: names(labels), range: 0..=9 }
}

/// A number for each node: `n1: 3, n2: 5`.
pub fn each<T: Copy + Display>(nodes: &[T], number: impl Fn(T) -> usize) -> String {
    nodes.iter().map(|node| format!("{node}: {}", number(*node))).collect::<Vec<_>>().join(", ")
}

/// A verdict that links to the present moment of the run.
pub fn verdict(run: &Run, is_right: bool, explanation: String) -> Verdict {
    Verdict { is_right, link: run.link(&explanation), explanation }
}
