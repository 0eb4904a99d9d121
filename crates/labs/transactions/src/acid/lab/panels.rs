//! The lab's panels: the clients' screens, the rows with their versions and locks, the log, the dependency
//! graph, the phenomena, and the isolation levels of real databases.

use super::super::parameters::Dataset;
use super::messages::answer_text;
use super::products;
use super::table_4::PUBLISHED;
use crate::acid::{
    Acid, Config, DATABASE, Database, Disk, Image, Level, Mode, Monitors, Phenomenon, Record, Row, Target,
    Terminal,
};
use netsplit_kit::experiment::Possibility;
use netsplit_sim::TerminalScreen;
use netsplit_sim::prelude::*;

/// How many log records the panel shows.
const RECORDS: u64 = 40;

pub fn panels(slots: &[NodeState<Acid>], monitors: &Monitors, config: &Config) -> Vec<Panel> {
    let slot = &slots[DATABASE.index()];
    let database = match &slot.state {
        Some(Acid::Database(database)) => Some(database),
        _ => None,
    };
    let label = |tx| (format!("T{tx}"), Tone::Client);
    vec![
        Panel::Terminals(screens(slots, config)),
        rows(database, &slot.disk),
        log(&slot.disk),
        Panel::Graph(monitors.graph.picture(msg!("Dependencies"), monitors.last_anomaly.as_deref(), label)),
        phenomena(monitors, config),
        products::panel(),
    ]
}

/// Statements that can be entered with a click, for each dataset.
const ACCOUNTS: &[&str] = &[
    "begin",
    "read alice",
    "lock alice",
    "add alice -50",
    "add bob 50",
    "write alice 130",
    "sum",
    "commit",
    "abort",
];
const PLAIN: &[&str] =
    &["begin", "read A", "lock A", "add A -50", "add B 50", "write A 130", "sum", "commit", "abort"];
const DOCTORS: &[&str] = &[
    "begin",
    "sum",
    "read alice",
    "lock alice",
    "lock bob",
    "write alice off",
    "write bob off",
    "write alice on",
    "commit",
    "abort",
];

fn screens(slots: &[NodeState<Acid>], config: &Config) -> Vec<TerminalScreen> {
    let examples = match config.keeps {
        Dataset::Accounts if config.euros => ACCOUNTS,
        Dataset::Accounts => PLAIN,
        Dataset::Doctors => DOCTORS,
    };
    let screens = slots.iter().enumerate().filter_map(|(index, slot)| {
        let Some(Acid::Terminal(terminal)) = &slot.state else { return None };
        let status = terminal.tx.map(|tx| t!("in {tx}", tx));
        Some(TerminalScreen { node: NodeId::from(index), status, lines: lines(terminal), examples })
    });
    screens.collect()
}

/// Returns a client's statements, each with its reply if there is one.
fn lines(terminal: &Terminal) -> Vec<(String, Option<String>)> {
    let mut lines = Vec::new();
    for line in &terminal.screen {
        let answer = line.answer.map_or_else(|| t!("connection lost").to_owned(), answer_text);
        lines.push((line.statement.to_string(), Some(answer)));
    }
    if let Some(sent) = terminal.sent {
        let blocker = sent.waits.map(|(_, holder)| t!("blocked by {holder}", holder));
        lines.push((sent.statement.to_string(), blocker));
    }
    lines.extend(terminal.typed.iter().map(|statement| (statement.to_string(), None)));
    lines
}

fn rows(database: Option<&Database>, disk: &Disk) -> Panel {
    let row = |row: Row| {
        let stored = database.map(|database| &database.rows[row.index()]);
        let old =
            stored.into_iter().flat_map(|stored| &stored.old).map(|(_, image)| version(*image)).collect();
        let locks = database.map_or_default(|database| locks(database, row));
        vec![
            row.into(),
            stored.map_or(Value::None, |stored| version(stored.image)),
            Value::List(old),
            Value::List(locks),
            disk.pages.get(row.index()).map_or(Value::None, |page| version(page.image)),
        ]
    };
    let head = vec![msg!("Row"), msg!("Current"), msg!("Older versions"), msg!("Locks"), msg!("On disk")];
    Panel::Table { title: msg!("Rows"), head, rows: Row::all().map(row).collect() }
}

/// Formats a version with its writer, such as `€50 (T3)`.
fn version(image: Image) -> Value {
    match (image.value, image.by) {
        (None, _) => Value::None,
        (Some(value), None) => value.into(),
        (Some(value), Some(by)) => Value::Text(format!("{value} ({by})")),
    }
}

fn locks(database: &Database, row: Row) -> Vec<Value> {
    let locks =
        database.locks.iter().filter(|lock| [Target::Row(row), Target::Every].contains(&lock.request.on));
    let texts = locks.map(|lock| match (lock.request.on, lock.request.mode) {
        (Target::Every, _) => t!("{tx} shared, all rows", tx = lock.tx),
        (_, Mode::Shared) => t!("{tx} shared", tx = lock.tx),
        (_, Mode::Exclusive) => t!("{tx} exclusive", tx = lock.tx),
    });
    texts.map(Value::Text).collect()
}

/// Builds a table of the write-ahead log, newest record first.
fn log(disk: &Disk) -> Panel {
    let log = &disk.log;
    let first = log.len().saturating_sub(RECORDS);
    let row = |(record, number): (&Record, u64)| {
        vec![Value::from(number), Value::Text(describe(record)), Value::Bool(number <= log.forced())]
    };
    let mut rows: Vec<Vec<Value>> = log.from(first).zip(first + 1..).map(row).collect();
    rows.reverse();
    Panel::Table { title: msg!("Log"), head: vec![msg!("Record"), msg!("Contents"), msg!("On disk")], rows }
}

/// Formats a log record, such as `T1 alice €100 → €50`.
fn describe(record: &Record) -> String {
    let value = |image: &Image| image.value.map_or_else(|| "–".to_owned(), |value| value.to_string());
    match record {
        Record::Update { tx, row, before, after } => {
            format!("{tx} {row} {} → {}", value(before), value(after))
        }
        Record::Undo { tx, row, to } => t!("{tx} {row} undone → {value}", tx, row, value = value(to)),
        Record::Commit(tx) => t!("{tx} committed", tx),
        Record::Abort(tx) => t!("{tx} aborted", tx),
        Record::Checkpoint => t!("checkpoint: all rows are on disk").to_owned(),
    }
}

/// Builds a table that shows how often each phenomenon has occurred and whether the current level allows it.
fn phenomena(monitors: &Monitors, config: &Config) -> Panel {
    let published = PUBLISHED[config.isolation as usize];
    let in_table_4 = Phenomenon::ALL.map(|phenomenon| {
        (phenomenon.title(), monitors.occurrences[phenomenon as usize], published[phenomenon as usize])
    });
    let long_cycles = match config.isolation {
        Level::Serializable => Possibility::No,
        // Repeatable read allows longer cycles only through phantoms.
        Level::RepeatableRead => Possibility::Sometimes,
        _ => Possibility::Yes,
    };
    let cycles = [
        (msg!("read-only anomaly"), monitors.read_only_anomalies, long_cycles),
        (msg!("other cycle of three or more transactions"), monitors.long_cycles, long_cycles),
    ];
    let row = |(title, count, possible): (&'static str, u32, Possibility)| {
        vec![Value::Text(tr(title).to_owned()), count.into(), Value::Text(tr(possible.word()).to_owned())]
    };
    let head = vec![msg!("Phenomenon"), msg!("Occurrences"), msg!("At this isolation level")];
    Panel::Table {
        title: msg!("Phenomena"),
        head,
        rows: in_table_4.into_iter().chain(cycles).map(row).collect(),
    }
}
