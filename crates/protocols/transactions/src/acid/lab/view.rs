use super::commands::COMMANDS;
use super::messages::answer_text;
use super::panels;
use crate::acid::{
    Acid, Config, Database, Disk, Kind, Monitors, Record, Row, SentStatement, Terminal, Timer,
};
use netsplit_sim::{
    CommandParser, CommandSpec, Glyph, GlyphShape, LogCell, NodeContext, NodeState, NodeView, Panel,
    ProtocolView, Tone, Value, label,
};
use netsplit_text::{msg, t};

/// How many log records are drawn beside the database.
const CELLS: u64 = 6;

impl ProtocolView for Acid {
    const COMMANDS: &'static [(CommandSpec, CommandParser<Self>)] = COMMANDS;

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Write => msg!("write to disk"),
            Timer::Work => msg!("workload"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let waits = matches!(
            node.state,
            Some(Acid::Terminal(Terminal { sent: Some(SentStatement { waits: Some(_), .. }), .. }))
        );
        let (role, shape, tone) = match node.kind {
            Kind::Database => (label!("database"), GlyphShape::Crown, Tone::Lead),
            Kind::Terminal if waits => (label!("waiting client"), GlyphShape::Square, Tone::Candidate),
            Kind::Terminal => (label!("client"), GlyphShape::Square, Tone::Client),
        };
        Glyph { role, shape, tone, epoch: None }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        match node.state {
            Some(Acid::Database(database)) => view_database(database, node.disk, out),
            Some(Acid::Terminal(terminal)) => view_terminal(terminal, out),
            None if node.kind == Kind::Database => view_pages(node.disk, out),
            None => {}
        }
    }

    fn panels(slots: &[NodeState<Self>], monitors: &Monitors, config: &Config) -> Vec<Panel> {
        panels::panels(slots, monitors, config)
    }
}

/// Draws the database. A row is red while the transaction that changed it can still be rolled back.
fn view_database(database: &Database, disk: &Disk, out: &mut NodeView) {
    for (row, stored) in Row::all().zip(&database.rows) {
        let Some(value) = stored.image.value else { continue };
        let open = stored.image.by.filter(|by| database.open.iter().any(|open| open.tx == *by));
        out.add_badge(format!("{row} {value}"), if open.is_some() { Tone::Bad } else { Tone::Follow });
        let text = match open {
            Some(tx) => t!("{value} ({tx}, uncommitted)", value, tx),
            None => value.to_string(),
        };
        out.fields.push(row_field(row, text, false));
    }
    let open = database.open.iter().map(|open| open.tx.into()).collect();
    out.add_memory_field(msg!("active transactions"), Value::List(open));
    view_pages(disk, out);
}

/// Draws the pages on disk and the log, showing what would survive a power failure.
fn view_pages(disk: &Disk, out: &mut NodeView) {
    for (row, page) in Row::all().zip(&disk.pages) {
        if let Some(value) = page.image.value {
            out.fields.push(row_field(row, value.to_string(), true));
        }
    }
    let log = &disk.log;
    let first = log.len().saturating_sub(CELLS);
    let cell = |(record, index): (&Record, u64)| {
        let (mark, tx) = letter(record);
        let value = panels::describe(record);
        LogCell { index: index + 1, mark, epoch: tx, value, committed: index < log.forced() }
    };
    out.cells = log.from(first).zip(first..).map(cell).collect();
    out.cells_total = log.len();
    out.cells_summary = t!("{forced} of {length} on disk", length = log.len(), forced = log.forced());
    out.add_disk_field(msg!("log records"), log.len());
    out.add_disk_field(msg!("forced to disk"), log.forced());
}

fn row_field(row: Row, text: String, disk: bool) -> netsplit_sim::InspectorField {
    netsplit_sim::InspectorField { name: row.name(), value: Value::Text(text), disk }
}

/// Returns the letter and transaction number that label a log record beside the database.
fn letter(record: &Record) -> (&'static str, u64) {
    match record {
        Record::Update { tx, .. } => ("W", tx.0.into()),
        Record::Undo { tx, .. } => ("U", tx.0.into()),
        Record::Commit(tx) => ("C", tx.0.into()),
        Record::Abort(tx) => ("A", tx.0.into()),
        Record::Checkpoint => ("✓", 0),
    }
}

fn view_terminal(terminal: &Terminal, out: &mut NodeView) {
    let waits = terminal.sent.and_then(|sent| sent.waits);
    out.add_memory_field(msg!("transaction"), terminal.tx);
    out.add_memory_field(msg!("pending"), terminal.sent.map(|sent| sent.statement));
    out.add_memory_field(msg!("blocked by"), waits.map(|(_, holder)| holder));
    out.add_memory_field(
        msg!("typed"),
        Value::List(terminal.typed.iter().map(|next| (*next).into()).collect()),
    );
    let line = |(statement, answer): (String, Option<String>)| match answer {
        Some(answer) if answer.starts_with('=') => format!("{statement} {answer}"),
        Some(answer) => format!("{statement} → {answer}"),
        None => t!("{statement} → connection lost", statement),
    };
    let lines =
        terminal.screen.iter().map(|shown| (shown.statement.to_string(), shown.answer.map(answer_text)));
    let lines: Vec<String> = lines.map(line).collect();
    let latest = match (terminal.sent, waits) {
        (Some(sent), Some((_, holder))) => {
            Some(t!("{statement}: blocked by {holder}", statement = sent.statement, holder))
        }
        (Some(sent), None) => Some(format!("{} …", sent.statement)),
        (None, _) => lines.last().cloned(),
    };
    out.caption = latest.map(|latest| match terminal.tx {
        Some(tx) => format!("{tx} · {latest}"),
        None => latest,
    });
    out.add_memory_field(msg!("screen"), Value::List(lines.into_iter().map(Value::Text).collect()));
}
