//! `netsplit judge --model transactions`.

use super::judge::{count, exit_code};
use crate::table::field;
use netsplit_checkers::transactions::file::{self, File};
use netsplit_checkers::transactions::{self, End, Judged, Objects, Verdict};
use netsplit_kit::transactions::{Anomaly, Dependency, Level};
use netsplit_sim::PropertyStatus;
use netsplit_text::{noun, t, tr};
use serde_json::{Value, json};
use std::fmt::{Display, Write};
use std::process::ExitCode;

/// Parses the name of an isolation level, such as `snapshot-isolation`.
pub fn level(name: &str) -> Result<Level, String> {
    let plain = name.to_lowercase().replace('-', " ").replace("serialisable", "serializable");
    let level = Level::ALL.into_iter().find(|level| level.name() == plain);
    let names = Level::ALL.map(|level| level.name().replace(' ', "-"));
    level.ok_or_else(|| format!("the levels are {}", names.join(", ")))
}

/// The result of checking a history against an isolation level.
struct Report<'a> {
    judged: Judged<'a>,
    level: Level,
    status: PropertyStatus,
    /// An order in which the transactions could have committed.
    order: Vec<u32>,
    /// An explanation of the verdict, for cases in which no anomaly accounts for it.
    why: Option<&'static str>,
    strongest: Option<Level>,
}

/// Checks a history against an isolation level and returns the text to print and the exit code. Each search
/// takes at most `steps` steps.
pub fn judge(
    shown: &dyn Display,
    bytes: &[u8],
    level: Level,
    steps: u64,
    json: bool,
) -> Result<(String, ExitCode), String> {
    let file = file::read(bytes).map_err(|why| format!("{shown}: {why}"))?;
    crate::judge::check_not_empty(shown, &file.processes)?;
    crate::progress::begin("checking the transactions");
    let judged = transactions::judge(&file.history);
    let (status, order, why) = match judged.verdict(level, steps) {
        Verdict::Holds(order) => (PropertyStatus::Holds, order, None),
        Verdict::Violated => {
            let why = t!("no single cycle shows it, but every order of the transactions has been ruled out");
            (PropertyStatus::Violated, Vec::new(), (!judged.shows_anomaly(level)).then_some(why))
        }
        Verdict::Unknown => {
            let why = t!("no order that explains every read has been found: a higher --limit may tell");
            (PropertyStatus::Unknown, Vec::new(), Some(why))
        }
    };
    let report = Report { strongest: judged.strongest(steps), judged, level, status, order, why };
    let output = if json { to_json(&file, &report) } else { to_text(shown, &file, &report) };
    Ok((output, exit_code(status)))
}

/// The transactions in an anomaly's cycle, in order.
fn cycle_members(anomaly: &Anomaly) -> Vec<u32> {
    let mut all = Vec::new();
    for transaction in anomaly.cycle.iter().flat_map(|edge| [edge.from, edge.to]) {
        if !all.contains(&transaction) {
            all.push(transaction);
        }
    }
    all
}

fn abbreviation(dependency: Dependency) -> &'static str {
    match dependency {
        Dependency::WriteWrite => "ww",
        Dependency::WriteRead => "wr",
        Dependency::ReadWrite => "rw",
        Dependency::Process => "process",
        Dependency::RealTime => "realtime",
    }
}

fn to_json(file: &File, report: &Report) -> String {
    let Report { judged, level, status, order, why, strongest } = report;
    let transaction = |number: u32| {
        let (value, line, answered) = &file.said[number as usize - 1];
        let process = file.history.transactions[number as usize - 1].process as usize;
        let process: Value = serde_json::from_str(&file.processes[process]).unwrap_or_default();
        json!({ "transaction": number, "line": line, "answered_in_line": answered, "process": process, "value": value })
    };
    let anomaly = |anomaly: &Anomaly| {
        let cycle = anomaly
            .cycle
            .iter()
            .map(|edge| json!({ "from": edge.from, "to": edge.to, "how": abbreviation(edge.how), "key": edge.key }));
        let phenomenon = anomaly.phenomenon;
        let forbidden = Level::ALL.into_iter().filter(|level| level.forbids(phenomenon)).map(Level::name);
        json!({
            "name": phenomenon.name(), "title": phenomenon.title(), "said": anomaly.describe(),
            "forbidden_by": forbidden.collect::<Vec<_>>(), "cycle": cycle.collect::<Vec<_>>(),
            "transactions": cycle_members(anomaly).into_iter().map(transaction).collect::<Vec<_>>(),
        })
    };
    let out = json!({
        "model": "transactions", "objects": file.history.objects.one(), "level": level.name(),
        "verdict": status.as_str(), "why": why, "order": order, "strongest": strongest.map(Level::name),
        "transactions": file.said.len(), "processes": file.processes.len(), "skipped_lines": file.skipped,
        "anomalies": judged.anomalies.iter().map(anomaly).collect::<Vec<_>>(),
    });
    format!("{out:#}\n")
}

fn to_text(shown: &dyn Display, file: &File, report: &Report) -> String {
    let Report { judged, level, status, why, strongest, .. } = report;
    let ended = |end| file.history.transactions.iter().filter(|transaction| transaction.end == end).count();
    let mut out = String::new();
    let history = t!(
        "{file}: {transactions} ({aborted} aborted, {unknown} of unknown outcome), {processes}, {keys}",
        file = shown,
        transactions = count(file.said.len(), noun!("transaction")),
        aborted = ended(End::Aborted),
        unknown = ended(End::Unknown),
        processes = count(file.processes.len(), noun!("process")),
        keys = count(file.history.keys.len(), noun!("key"))
    );
    out += &field(t!("history"), history);
    let model = match file.history.objects {
        Objects::Lists => t!("transactions on lists"),
        Objects::Registers => t!("transactions on registers"),
    };
    out += &field(t!("model"), model);
    let word = tr(level.name());
    let verdict = match status {
        PropertyStatus::Holds => word.to_owned(),
        PropertyStatus::Violated => t!("not {word}", word),
        _ => t!("unknown whether {word}", word),
    };
    out += &field(t!("verdict"), verdict);
    out.extend(why.map(|why| field("", why)));
    let strongest =
        strongest.map_or(t!("no level: even read uncommitted forbids this"), |level| tr(level.name()));
    out += &field(t!("at most"), strongest);
    for anomaly in &judged.anomalies {
        let name = anomaly.phenomenon.name();
        let title = tr(anomaly.phenomenon.title());
        let name = if name == anomaly.phenomenon.title() { String::new() } else { format!(" ({name})") };
        let _ = writeln!(out, "\n{title}{name}\n  {}", anomaly.describe());
        for number in cycle_members(anomaly) {
            out += &transaction(file, number);
        }
    }
    out
}

const STEPS_LETTERS_MAX: usize = 100;

/// Formats a transaction as one line: its number, position in the file, process and steps.
fn transaction(file: &File, number: u32) -> String {
    let (value, line, answered) = &file.said[number as usize - 1];
    let lines = t!(
        "lines {line}–{until}",
        line,
        until = answered.map_or_else(|| "…".to_owned(), |line| line.to_string())
    );
    let process = &file.processes[file.history.transactions[number as usize - 1].process as usize];
    let value = value.to_string();
    let short: String = value.chars().take(STEPS_LETTERS_MAX).collect();
    let more = if short.len() < value.len() { "…" } else { "" };
    format!("  {:<4} {lines:<15} {} {process:<6} {short}{more}\n", format!("T{number}"), t!("process"))
}
