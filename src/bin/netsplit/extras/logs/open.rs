//! `netsplit open`.

use crate::common::parse_time;
use crate::judge::count;
use crate::table::field;
use netsplit_catalogue::file::FileKind;
use netsplit_logs::{ImportError, Log, Outcome, Pattern, Query, Run, TextFilter, shortened};
use netsplit_text::{noun, t, tr};
use serde_json::{Value, json};
use std::fmt::Write;
use std::path::PathBuf;

const EVENT_LETTERS_MAX: usize = 140;
/// How many faults a run's summary lists.
const FAULTS_MAX: usize = 12;

/// The example that follows the refusal of an unknown format.
const PATTERN: &str = r"server=(?<node>\d+)";

const EXAMPLES: &str = "\
Examples:
  # Summarise your log and list the problems in it
  netsplit open raft.log

  # Print the events that could have caused the event on line 120
  netsplit open raft.log --why 120

  # Read a log in a custom format
  netsplit open app.log --regex '(?<time>\\S+) (?<node>\\w+) (?<event>.*)'";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// The log, trace, history or transaction schedule to read, or `-` for standard input.
    ///
    /// Several logs, such as one from each server, are merged by time. Their lines are numbered as if `cat`
    /// had joined the files.
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
    #[command(flatten)]
    options: LogOptions,
    /// Print only events that contain all these words, ignoring case.
    ///
    /// Use `-word` to exclude events that contain a word, `a|b` to match either of two words, and
    /// `"two words"` to match a phrase.
    #[arg(long, value_name = "WORDS", allow_hyphen_values = true)]
    find: Option<String>,
    /// Print only events from this node (can be repeated).
    #[arg(long, value_name = "NAME")]
    node: Vec<String>,
    /// Print only events with this topic, such as VOTE (can be repeated).
    #[arg(long, value_name = "NAME")]
    topic: Vec<String>,
    /// Print only events at or after this time, such as 1500ms, 60s or 2m.
    #[arg(long, value_name = "TIME")]
    from: Option<String>,
    /// Print only events at or before this time, such as 1500ms, 60s or 2m.
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    /// Print only the event on this line of the file and the events that could have caused it.
    ///
    /// If the log has vector clocks, the result is exact. In a text log, each received message is paired with
    /// the latest sent message that has the same text.
    #[arg(long, value_name = "LINE")]
    why: Option<u32>,
    /// Print the summary or the matching events as JSON.
    #[arg(long)]
    json: bool,
}

#[derive(clap::Args)]
pub struct LogOptions {
    /// Parse the log with this regular expression; each match is one log entry.
    ///
    /// The expression must have a group named `node` (or `host`). It can also have groups named `time`,
    /// `topic`, `term`, `event` and `clock`. Use `\n` to match entries that span several lines. Look-around
    /// and backreferences aren't supported.
    #[arg(long, value_name = "REGEX")]
    regex: Option<String>,
    /// If the log contains several runs, choose one by its number (starting at 1) or by part of its title.
    ///
    /// By default, `netsplit open` reads every run. `netsplit render` draws the first run that has a problem
    /// or, if there are no problems, the first run in the log.
    #[arg(long, value_name = "NUMBER|NAME")]
    run: Option<String>,
}

impl LogOptions {
    /// Reads a log and finds the index of the run that `--run` names, if that option is given.
    pub fn read(&self, paths: &[PathBuf]) -> Result<(Log, Option<usize>), String> {
        let pattern =
            self.regex.as_deref().map(Pattern::new).transpose().map_err(|why| format!("--regex: {why}"))?;
        let files =
            paths.iter().map(|path| Ok((path.display().to_string(), crate::input::text_or_stdin(path)?)));
        let (text, files) = netsplit_logs::join(files.collect::<Result<_, String>>()?);
        crate::progress::begin(format!("reading {} lines", text.lines().count()));
        let log = netsplit_logs::read_joined(&text, &files, pattern.as_ref())
            .map_err(|why| refusal(paths, &why))?;
        let Some(wanted) = &self.run else { return Ok((log, None)) };
        let run = match wanted.parse::<usize>() {
            Ok(number) if (1..=log.runs.len()).contains(&number) => Some(number - 1),
            _ => log.runs.iter().position(|run| run.title.contains(wanted.as_str())),
        };
        let runs = count(log.runs.len(), noun!("run"));
        let run = run.ok_or_else(|| {
            t!("--run {wanted}: no such run. The file has {runs}, which `netsplit open` lists", wanted, runs)
        })?;
        Ok((log, Some(run)))
    }
}

fn names(paths: &[PathBuf], separator: &str) -> String {
    paths.iter().map(|path| path.to_string_lossy()).collect::<Vec<_>>().join(separator)
}

fn refusal(paths: &[PathBuf], why: &ImportError) -> String {
    if let [path] = paths
        && matches!(crate::input::kind(&path.to_string_lossy()), FileKind::Example | FileKind::Scenario)
    {
        return format!(
            "{}: this is an example or a scenario file. Play it with `netsplit run`",
            path.display()
        );
    }
    let mut out = format!("{}: {why}", names(paths, ", "));
    if matches!(why, ImportError::Unrecognised | ImportError::Empty) {
        for (format, lines, _) in netsplit_logs::EXAMPLES {
            let _ = write!(out, "\n\n{}\n    {}", format.name(), lines.replace('\n', "\n    "));
        }
    }
    if matches!(why, ImportError::Unrecognised | ImportError::NoMatch) {
        let advice = t!(
            "To read any other log, give --regex a pattern that finds the node's name. For lines that \
            contain “{example}”, run:",
            example = "server=3"
        );
        let _ = write!(out, "\n\n{advice}\n    netsplit open {} --regex '{PATTERN}'", names(paths, " "));
    }
    out
}

/// Reads a log and returns the text to print: a summary with the findings, or the events that match the
/// filters.
pub fn open(args: &Args) -> Result<String, String> {
    let (log, only) = args.options.read(&args.files)?;
    let runs: Vec<(usize, &Run)> =
        log.runs.iter().enumerate().filter(|(index, _)| only.is_none_or(|only| only == *index)).collect();
    let has_range = args.from.is_some() || args.until.is_some() || args.why.is_some();
    let has_filter = args.find.is_some() || !args.node.is_empty() || !args.topic.is_empty();
    if has_range || has_filter {
        return search(args, &log, &runs);
    }
    Ok(if args.json { to_json(&log, &runs) } else { to_text(&args.files, &log, &runs) })
}

fn search(args: &Args, log: &Log, runs: &[(usize, &Run)]) -> Result<String, String> {
    check_names("--node", &args.node, runs.iter().flat_map(|(_, run)| &run.lanes).collect())?;
    check_names("--topic", &args.topic, runs.iter().flat_map(|(_, run)| &run.topics).collect())?;
    let time =
        |option, text: &Option<String>| text.as_deref().map(|text| parse_time(option, text)).transpose();
    let from = time("--from", &args.from)?;
    let until = time("--until", &args.until)?;
    if let Some(line) = args.why
        && runs.iter().all(|(_, run)| event_on_line(run, line).is_none())
    {
        return Err(format!("--why {line}: no event starts on this line"));
    }

    let mut found = Vec::new();
    for (_, run) in runs {
        let causes_of = args.why.and_then(|line| event_on_line(run, line));
        if args.why.is_some() && causes_of.is_none() {
            continue;
        }
        // Naming a topic also hides the events that have none.
        let no_topic = (!args.topic.is_empty()).then_some(None);
        let query = Query {
            text: TextFilter::new(args.find.as_deref().unwrap_or_default()),
            hidden_lanes: hidden(&run.lanes, &args.node),
            hidden_topics: hidden(&run.topics, &args.topic).into_iter().map(Some).chain(no_topic).collect(),
            from,
            until,
            causes_of,
        };
        found.extend(query.matches(run).into_iter().map(|event| (*run, event)));
    }

    if args.json {
        let events: Value = found.into_iter().map(|(run, event)| event_json(log, run, event)).collect();
        return Ok(format!("{events:#}\n"));
    }
    Ok(found.into_iter().map(|(run, event)| line(log, run, event, usize::MAX)).collect())
}

fn event_on_line(run: &Run, line: u32) -> Option<u32> {
    run.events.iter().position(|event| event.line == line).map(|index| index as u32)
}

fn hidden(names: &[String], wanted: &[String]) -> Vec<u16> {
    if wanted.is_empty() {
        return Vec::new();
    }
    (0..).zip(names).filter(|(_, name)| !wanted.contains(name)).map(|(index, _)| index).collect()
}

fn check_names(option: &str, wanted: &[String], mut known: Vec<&String>) -> Result<(), String> {
    let Some(name) = wanted.iter().find(|name| !known.contains(name)) else { return Ok(()) };
    known.sort();
    known.dedup();
    Err(format!(
        "{option} {name}: the log has only {}",
        known.into_iter().cloned().collect::<Vec<_>>().join(", ")
    ))
}

fn line(log: &Log, run: &Run, event: u32, letters: usize) -> String {
    let event = run.event(event);
    let lane = run.lane(event.lane);
    let text = shortened(&event.text, letters);
    let origin = log.origin_of(event.line).map_or_default(|origin| format!("  ({origin})"));
    format!(
        "    {} {:<6} {:>12}  {lane:<4} {text}{origin}\n",
        t!("line"),
        event.line,
        run.axis.label(event.at)
    )
}

fn to_text(paths: &[PathBuf], log: &Log, runs: &[(usize, &Run)]) -> String {
    let lines = count(log.lines as usize, noun!("line"));
    let unread = log.unread_lines();
    let mut out = field(t!("file"), names(paths, ", ")) + &field(t!("format"), log.format.name());
    let run_count = count(log.runs.len(), noun!("run"));
    let totals = t!("{lines} ({unread} not understood), {runs}", lines, unread, runs = run_count);
    out += &field(t!(summary: "read"), totals);
    if log.has_spread_times {
        out += &field(
            t!(summary: "times"),
            t!("the log gives whole seconds, so the lines of each second are spread evenly over it"),
        );
    }
    if log.is_truncated {
        out +=
            &field(t!("warning"), t!("the file is damaged or cut off: only the part before that was read"));
    }
    out.extend(log.address.as_ref().map(|address| field(t!(summary: "link"), address.escape_debug())));
    out.extend(runs.iter().map(|(index, run)| run_text(log, index + 1, run)));
    out
}

fn run_text(log: &Log, number: usize, run: &Run) -> String {
    let mut out = format!("\n{}", field(&t!("run {number}", number), &run.title));
    out += &field(t!("nodes"), format!("{}: {}", run.nodes().len(), run.nodes().join(", ")));

    let mut counts = vec![count(run.events.len(), noun!("event"))];
    // A schedule's arrows are conflicts, which its check lists.
    if !run.arrows.is_empty() && log.format != netsplit_logs::Format::Schedule {
        counts.push(count(run.arrows.len(), noun!("message")));
    }
    let span = if log.format.is_history() { noun!("operation") } else { noun!("span") };
    let notes = run.spans.iter().filter(|span| span.outcome == Outcome::Note).count();
    if run.spans.len() > notes {
        counts.push(count(run.spans.len() - notes, span));
    }
    if notes > 0 {
        counts.push(count(notes, noun!("note")));
    }
    let (from, until) = run.extent();
    let from = run.axis.label(from);
    let until = run.axis.label(until);
    out +=
        &field(t!("events"), t!("{counts}, from {from} to {until}", counts = counts.join(", "), from, until));
    if !run.topics.is_empty() {
        out += &field(t!("topics"), run.topics.join(", "));
    }
    out.extend(
        run.faults.iter().take(FAULTS_MAX).map(|fault| field(t!(summary: "fault"), fault.describe(run.axis))),
    );
    if run.faults.len() > FAULTS_MAX {
        out +=
            &field("", t!("… and {number} more, which --json lists", number = run.faults.len() - FAULTS_MAX));
    }

    for check in &run.checks {
        out += &field(tr(check.status.as_str()), format!("{}. {}", check.name, check.detail));
    }
    for finding in &run.findings {
        let _ = writeln!(out, "\n  {}", finding.message);
        out.extend(finding.events.iter().map(|event| line(log, run, *event, EVENT_LETTERS_MAX)));
        for fault in run.faults_at(finding.at) {
            let _ = writeln!(out, "    {}: {}", t!("During this fault"), fault.describe(run.axis));
        }
        if let Some(cause) = &finding.cause {
            let _ = write!(
                out,
                "    {}: {}\n{}",
                t!("Likely cause"),
                cause.message,
                line(log, run, cause.event, EVENT_LETTERS_MAX)
            );
        } else if !finding.hint.is_empty() {
            let _ = writeln!(out, "    {}", finding.hint);
        }
    }
    for remark in &run.remarks {
        let _ = writeln!(out, "\n  {}: {}", t!("Also worth knowing"), remark.message);
        out.extend(remark.events.iter().map(|event| line(log, run, *event, EVENT_LETTERS_MAX)));
    }
    out.extend(run.board.as_ref().map(|board| field(t!("board"), board)));
    out
}

fn milliseconds(run: &Run, at: u64) -> Option<f64> {
    (run.axis == netsplit_logs::Axis::Time).then(|| at as f64 / 1_000.0)
}

fn event_json(log: &Log, run: &Run, event: u32) -> Value {
    let event = run.event(event);
    let topic = event.topic.map(|topic| &run.topics[usize::from(topic)]);
    let at = milliseconds(run, event.at);
    json!({
        "line": event.line, "origin": log.origin_of(event.line), "at_ms": at, "node": run.lane(event.lane),
        "topic": topic, "text": event.text,
    })
}

fn run_json(number: usize, run: &Run) -> Value {
    let checks = run
        .checks
        .iter()
        .map(|check| json!({ "name": check.name, "status": check.status.as_str(), "detail": check.detail }));
    let findings = run.findings.iter().map(|finding| {
        let cause = finding
            .cause
            .as_ref()
            .map(|cause| json!({ "message": cause.message, "line": run.event(cause.event).line }));
        json!({
            "kind": finding.kind, "message": finding.message, "hint": finding.hint, "cause": cause,
            "lines": run.lines_of(&finding.events),
        })
    });
    let remarks = run.remarks.iter().map(
        |remark| json!({ "kind": remark.kind, "message": remark.message, "lines": run.lines_of(&remark.events) }),
    );
    let faults = run.faults.iter().map(|fault| {
        let until = fault.until.and_then(|until| milliseconds(run, until));
        json!({ "name": fault.name, "nodes": fault.nodes, "from_ms": milliseconds(run, fault.from), "until_ms": until })
    });
    json!({
        "remarks": remarks.collect::<Value>(), "faults": faults.collect::<Value>(),
        "run": number, "title": run.title, "nodes": run.nodes(), "topics": run.topics, "events": run.events.len(),
        "messages": run.arrows.len(), "spans": run.spans.len(), "checks": checks.collect::<Value>(),
        "findings": findings.collect::<Value>(), "board": run.board,
    })
}

fn to_json(log: &Log, runs: &[(usize, &Run)]) -> String {
    let runs: Value = runs.iter().map(|(index, run)| run_json(index + 1, run)).collect();
    let out = json!({
        "format": log.format.id(), "lines": log.lines, "lines_not_understood": log.unread_lines(), "truncated": log.is_truncated,
        "spread_times": log.has_spread_times,
        "link": log.address, "runs": runs,
    });
    format!("{out:#}\n")
}
