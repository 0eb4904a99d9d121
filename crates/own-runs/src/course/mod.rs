//! Imports the debug logs that students of MIT's 6.5840 (formerly 6.824) and similar courses print from their
//! Raft implementations.
//!
//! No two students use the same format, so each line is parsed in stages: `columns` finds its time, topic and
//! node, `words` reduces the rest to keywords, and `facts` matches common phrasings. `messages`, `monitor`
//! and `causes` then combine the facts. Anything doubtful is ignored, because a false alarm costs a student
//! more time than a missed one.

mod causes;
mod columns;
mod counterpart;
mod facts;
mod messages;
mod monitor;
mod runner;
mod words;

pub use counterpart::{Counterpart, counterpart};

use super::builder::Builder;
use super::{Axis, Finding, Format, ImportError, Log, Pattern, Run, numbered};
use columns::{Columns, Node, Time};
use facts::Facts;
use messages::Messages;
use monitor::Monitor;
use netsplit_sim::{MS, Micros};
use netsplit_text::t;
use runner::RunnerLine;
use words::Words;

/// A line's number, its text, and its columns if it has any.
type Line<'a> = (u32, &'a str, Option<Columns<'a>>);

/// The maximum amount by which lines from different threads can be out of order, in µs. A larger step back in
/// time means that the program has restarted.
const DISORDER_MAX: Micros = 1_000 * MS;

pub fn read(text: &str) -> Result<Log, ImportError> {
    let text = columns::without_colours(text);
    let lines: Vec<Line> = numbered(&text).map(|(number, raw)| (number, raw, columns::read(raw))).collect();
    let with_node =
        lines.iter().filter_map(|(.., columns)| columns.as_ref()).filter(|columns| columns.node.is_some());
    let is_typical = |columns: &Columns| columns.time.is_some() && !columns.topic.is_empty();
    if !with_node.clone().any(is_typical) && 4 * with_node.count() < lines.len() {
        return Err(ImportError::Unrecognised);
    }
    read_lines(&lines)
}

/// Parses a log whose columns are described by a regular expression.
pub fn read_with(text: &str, pattern: &Pattern) -> Result<Log, ImportError> {
    let text = columns::without_colours(text);
    let entries = pattern.entries(&text);
    let lines: Vec<Line> = entries
        .map(|(number, raw, fields)| (number, raw, fields.map(|found| columns::of(found, raw))))
        .collect();
    if lines.iter().all(|(.., columns)| columns.is_none()) {
        return Err(ImportError::NoMatch);
    }
    read_lines(&lines)
}

fn read_lines(lines: &[Line]) -> Result<Log, ImportError> {
    let (mut runs, mut words) = (Vec::new(), Words::default());
    let first_time = lines.iter().find_map(time_of);
    let origin = first_time.map_or(0, Time::origin);
    for lines in split_into_tests(lines).into_iter().take(super::RUNS_MAX + 2) {
        let mut reader = Reader::new(if first_time.is_some() { Axis::Time } else { Axis::Order });
        // The runner's initial output has no timestamp, so place it at the start of its test.
        let mut at = lines.iter().find_map(time_of).map_or(0, |time| time.micros().saturating_sub(origin));
        for (place, line) in lines.iter().enumerate().filter(|(_, (_, raw, _))| !raw.trim().is_empty()) {
            at = match time_of(line) {
                None if first_time.is_none() => at + Axis::STEP,
                Some(time) if !is_outlier(lines, place) => time.micros().saturating_sub(origin),
                _ => at,
            };
            reader.line(line, at, &mut words)?;
        }
        runs.extend(reader.finish());
    }
    Ok(Log::new(Format::Course, runs))
}

fn time_of(line: &Line) -> Option<Time> {
    line.2.as_ref()?.time
}

/// Returns whether a line's timestamp is far from those of both its neighbours, which are close to each
/// other. This happens when two threads print at the same time.
fn is_outlier(lines: &[Line], place: usize) -> bool {
    let time = |place: usize| Some(time_of(lines.get(place)?)?.micros());
    let (Some(before), Some(own), Some(after)) = (time(place.wrapping_sub(1)), time(place), time(place + 1))
    else {
        return false;
    };
    before.abs_diff(after) < DISORDER_MAX && before.abs_diff(own).min(after.abs_diff(own)) > DISORDER_MAX
}

/// Splits a log into tests. `go test -v` announces each test. Without `-v`, the course's tester prints a
/// title, but only after its servers have started, so a new test is taken to begin where the previous one
/// ended. Failing both, a jump back in time marks a new test.
fn split_into_tests<'l, 'a>(lines: &'l [Line<'a>]) -> Vec<&'l [Line<'a>]> {
    let kinds: Vec<_> = lines
        .iter()
        .map(|(_, raw, columns)| columns.is_none().then(|| runner::read(raw)).flatten())
        .collect();
    let is_verbose = kinds.iter().any(|kind| matches!(kind, Some(RunnerLine::Run(_))));
    let last_title = kinds.iter().rposition(|kind| matches!(kind, Some(RunnerLine::Title(_)))).unwrap_or(0);
    let (mut tests, mut start) = (Vec::new(), 0);
    let (mut has_name, mut has_ended, mut latest) = (false, false, 0);
    for (place, (line, kind)) in lines.iter().zip(&kinds).enumerate() {
        let time = time_of(line).filter(|_| !is_outlier(lines, place)).map(Time::micros);
        let begins = match kind {
            Some(RunnerLine::Run(_)) => has_name || latest > 0,
            Some(RunnerLine::Title(_)) => !is_verbose && has_name,
            _ => time.is_some_and(|time| {
                time + DISORDER_MAX < latest || !is_verbose && has_ended && place < last_title
            }),
        };
        if begins {
            tests.push(&lines[start..place]);
            (start, has_name, has_ended, latest) = (place, false, false, 0);
        }
        has_name |= matches!(kind, Some(RunnerLine::Run(_) | RunnerLine::Title(_)));
        has_ended |= matches!(kind, Some(RunnerLine::End | RunnerLine::Failed));
        latest = latest.max(time.unwrap_or(0));
    }
    tests.push(&lines[start..]);
    tests
}

/// Parses the lines of one test.
#[derive(Default)]
struct Reader {
    builder: Builder,
    messages: Messages,
    monitor: Monitor,
    /// The runner's line that best explains why the test failed.
    reason: Option<u32>,
    has_failed: bool,
    /// Whether any node is called something other than `S0`, `S1` and so on.
    has_named_nodes: bool,
}

impl Reader {
    fn new(axis: Axis) -> Self {
        let mut reader = Reader::default();
        reader.builder.run.axis = axis;
        reader
    }

    fn line<'a>(
        &mut self,
        (number, raw, columns): &Line<'a>,
        at: Micros,
        words: &mut Words<'a>,
    ) -> Result<(), ImportError> {
        let Some(columns) = columns else {
            self.line_without_columns(*number, raw, at, words);
            return Ok(());
        };
        self.has_named_nodes |= matches!(columns.node, Some(Node::Named(_)));
        words.read(columns.words, |name| self.is_named_node(name));
        let lane = match columns.node {
            Some(node) => self.builder.lane(&node.name())?,
            None => self.builder.outside_lane(t!(lane: "test")),
        };
        let event = self.builder.event(*number, at, lane, columns.topic, raw);
        let peers = words.nodes().map(|node| node.lane(&mut self.builder)).collect::<Result<Vec<_>, _>>()?;
        let facts = Facts::of(words, columns.node.map(|_| lane), &peers);
        if columns.node.is_none() {
            self.monitor.observe_fault(&mut self.builder, event, &facts);
            return Ok(());
        }
        if let Some(message) = facts.message {
            self.messages.observe(&mut self.builder, event, message, &words.all);
        }
        if !matches!(columns.node, Some(Node::Client(_))) {
            self.monitor.observe(&mut self.builder, event, columns.term, &facts);
        }
        Ok(())
    }

    fn line_without_columns<'a>(&mut self, number: u32, raw: &'a str, at: Micros, words: &mut Words<'a>) {
        let Some(kind) = runner::read(raw) else {
            words.read(raw, |name| self.is_named_node(name));
            let lane = words.nodes().find_map(|node| node.known_lane(&self.builder));
            return self.builder.unread(number, lane, raw);
        };
        let lane = self.builder.outside_lane(t!(lane: "test"));
        let event = self.builder.event(number, at, lane, "", raw);
        match kind {
            RunnerLine::Run(name) | RunnerLine::Title(name) => {
                let title = &mut self.builder.run.title;
                let description = name.split_once("): ").map_or(name, |(_, description)| description);
                *title = if title.is_empty() { name.to_owned() } else { format!("{title}: {description}") };
            }
            RunnerLine::Message => self.reason = Some(event),
            RunnerLine::Fatal => (self.reason, self.has_failed) = (Some(event), true),
            RunnerLine::Failed => (self.reason, self.has_failed) = (self.reason.or(Some(event)), true),
            RunnerLine::End | RunnerLine::Other => {}
        }
    }

    fn is_named_node(&self, name: &str) -> bool {
        self.has_named_nodes && self.builder.known_lane(name).is_some()
    }

    fn finish(mut self) -> Option<Run> {
        self.builder.run.events.first()?;
        if let Some(event) = self.reason.filter(|_| self.has_failed) {
            let said = super::shortened(self.builder.run.event(event).text.trim(), 200);
            self.builder.report(Finding::new(
                "test-failed",
                vec![event],
                t!("The test failed: {said}", said),
                "",
            ));
        }
        self.monitor.finish(&mut self.builder);
        Some(self.builder.finish())
    }
}
