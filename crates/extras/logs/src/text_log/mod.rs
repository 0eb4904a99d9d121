//! Imports logs that have one event on each line.
//!
//! `course`, `libraries` and `custom` each turn one kind of text into [`Line`]s, whose `facts` say what happened.
//! `merge` splits the lines into runs and sorts each run by time. `reader` then builds the runs, and `monitor` checks them.
//!
//! Only fixed layouts and wordings count, because a wrong picture costs people more time than no picture.

mod causes;
mod counterpart;
mod course;
mod custom;
mod etcd;
mod facts;
mod hashicorp;
mod libraries;
mod merge;
mod messages;
mod monitor;
mod picking;
mod reader;
mod runner;
mod time;

pub use counterpart::{Counterpart, counterpart};
pub use picking::{ExampleLine, example_lines, expression_for};

use crate::{Axis, FilePart, Format, ImportError, Log, Pattern, Progress, RUNS_MAX};
use facts::Fact;
use netsplit_checkers::slices::pause;
use netsplit_sim::Micros;
use reader::Reader;
use runner::RunnerLine;
use std::borrow::Cow;
use time::Time;

/// A line that isn't blank.
#[derive(Default)]
struct Line<'a> {
    number: u32,
    text: &'a str,
    /// The index of the line's file among those that were opened together.
    file: usize,
    /// The timestamp, as the line gives it.
    time: Option<Time>,
    /// The line's place on the log's time axis, once `merge` has worked it out.
    at: Option<Micros>,
    node: Option<Cow<'a, str>>,
    topic: &'a str,
    facts: Vec<Fact<'a>>,
    runner: Option<RunnerLine<'a>>,
    is_unread: bool,
}

impl<'a> Line<'a> {
    fn new(number: u32, text: &'a str, files: &[FilePart]) -> Self {
        let file = files.partition_point(|file| file.lines.end <= number);
        Line { number, text, file, ..Line::default() }
    }
}

/// Parses a log with `pattern` if there is one, or else in one of the known formats.
pub async fn read(
    text: &str,
    files: &[FilePart],
    pattern: Option<&Pattern>,
    progress: &Progress,
) -> Result<Log, ImportError> {
    let mut text = without_colours(text);
    // A log that has been copied from a web page or a chat has no-break spaces.
    if text.contains('\u{a0}') {
        text = text.replace('\u{a0}', " ").into();
    }
    let (format, mut lines) = if let Some(pattern) = pattern {
        (Format::Custom, custom::read(&text, files, pattern, progress).await.ok_or(ImportError::NoMatch)?)
    } else if let Some(lines) = course::read(&text, files, progress).await {
        (Format::Course, lines)
    } else {
        libraries::read(&text, files, progress).await.ok_or(ImportError::Unrecognised)?
    };
    // A verdict would mislead if it left out a whole server.
    for part in lines.chunk_by(|line, next| line.file == next.file) {
        if let Some(file) = files.get(part[0].file)
            && part.iter().all(|line| line.is_unread)
        {
            return Err(ImportError::MixedFormats(file.name.clone()));
        }
    }
    pause().await;
    let axis = if lines.iter().any(|line| line.at.is_some()) { Axis::Time } else { Axis::Order };
    let has_spread_times = merge::has_crowded_seconds(&lines);
    let parts = merge::split_into_runs(&mut lines);
    if parts.len() > RUNS_MAX {
        return Err(ImportError::TooManyRuns);
    }

    let mut runs = Vec::new();
    let mut has_any_failed = false;
    let mut lines_read = 0;
    for lines in parts {
        pause().await;
        merge::sort_by_time(lines, axis);
        pause().await;
        let mut reader = Reader::new(format, axis, lines)?;
        for line in &*lines {
            lines_read += 1;
            progress.reach(lines_read, 50..100).await;
            reader.read(line)?;
        }
        has_any_failed |= reader.report_test_failure(has_any_failed);
        runs.push(reader.finish());
    }
    if has_spread_times {
        runs.iter_mut().for_each(merge::spread_over_seconds);
    }
    Ok(Log { has_spread_times, ..Log::new(format, runs) })
}

/// Splits the first word off `text`.
fn first_word(text: &str) -> (&str, &str) {
    let text = text.trim_ascii_start();
    let (word, rest) = text.split_once([' ', '\t']).unwrap_or((text, ""));
    (word, rest.trim_ascii_start())
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}

/// Strips terminal colour escape sequences from `text`.
fn without_colours(text: &str) -> Cow<'_, str> {
    let Some((first, rest)) = text.split_once("\u{1b}[") else { return text.into() };
    let after_code = |part| {
        let rest = str::trim_start_matches(part, |letter: char| letter.is_ascii_digit() || letter == ';');
        rest.strip_prefix(['m', 'K']).unwrap_or(rest)
    };
    std::iter::once(first).chain(rest.split("\u{1b}[").map(after_code)).collect::<String>().into()
}
