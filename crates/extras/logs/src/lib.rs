//! Imports runs recorded by other programs: text logs, vector-clock logs, distributed traces, client
//! histories, transaction schedules, and our own exports (`docs/own-runs.md`).
//!
//! [`read`] detects the format and converts the file into [`Run`]s, a representation common to all formats.

mod builder;
mod causality;
mod clocks;
mod error;
mod files;
mod history;
mod json;
mod labels;
mod pattern;
mod progress;
mod query;
mod run;
mod schedule;
mod text_log;
mod trace;
mod traces;

pub use builder::printable;
pub use causality::Cone;
pub use error::{EXAMPLES, ImportError};
pub use files::{FilePart, join};
pub use history::{ClientOperation, Judgement, Requirement, Violation, judge_history};
pub use netsplit_checkers::slices::advance;
pub use pattern::{Fields, Pattern, PatternError};
pub use progress::Progress;
pub use query::{Query, TextFilter};
pub use run::{
    Arrow, Axis, Cause, Check, CheckStatus, Event, FaultInterval, Finding, Format, Log, NodeState, Outcome,
    Partition, Run, Span,
};
pub use text_log::{Counterpart, ExampleLine, counterpart, example_lines, expression_for};

use netsplit_checkers::slices::{finish, pause};
use std::borrow::Cow;

/// The maximum file size, in bytes.
pub const BYTES_MAX: usize = 100_000_000;
/// The maximum number of lines in a file. Browsers can't scroll through a longer list.
pub const LINES_MAX: usize = 800_000;
const RUNS_MAX: usize = 5_000;

/// Parses a log using `pattern` if given, or otherwise by detecting its format.
///
/// # Errors
/// Fails if the text is too large or none of it can be parsed. Individual lines that can't be parsed are kept
/// as plain text.
pub fn read(text: &str, pattern: Option<&Pattern>) -> Result<Log, ImportError> {
    read_joined(text, &[], pattern)
}

/// Does the same as [`read`] with the result of [`join`], and merges the files by time.
///
/// # Errors
/// As for [`read`]. Also fails if the files can't be merged.
pub fn read_joined(text: &str, files: &[FilePart], pattern: Option<&Pattern>) -> Result<Log, ImportError> {
    finish(read_in_slices(text, files, pattern, &Progress::default()))
}

/// Does the same as [`read_joined`], but pauses every few hundred lines. Drive it with [`advance`].
///
/// # Errors
/// As for [`read_joined`].
pub async fn read_in_slices(
    text: &str,
    files: &[FilePart],
    pattern: Option<&Pattern>,
    progress: &Progress,
) -> Result<Log, ImportError> {
    let lines = text.lines().count();
    if text.len() > BYTES_MAX || lines > LINES_MAX {
        return Err(ImportError::TooLarge);
    }
    if text.trim().is_empty() {
        return Err(ImportError::Empty);
    }
    progress.lines.set(lines as u32);
    pause().await;
    let mut log = match pattern {
        Some(pattern) if pattern.has_clock() => clocks::read_with(text, pattern, progress).await?,
        Some(_) => text_log::read(text, files, pattern, progress).await?,
        None => recognise(text, files, progress).await?,
    };
    if !files.is_empty() && (log.format.is_history() || log.format == Format::Netsplit) {
        return Err(ImportError::WholeRun(log.format));
    }
    if log.runs.len() > RUNS_MAX {
        return Err(ImportError::TooManyRuns);
    }
    log.lines = lines as u32;
    log.files = files.to_vec();
    Ok(log)
}

/// Tries each format in turn, starting with the most distinctive. Each reader returns
/// [`ImportError::Unrecognised`] for a file in another format.
async fn recognise(text: &str, files: &[FilePart], progress: &Progress) -> Result<Log, ImportError> {
    let is_recognised = |result: &Result<Log, ImportError>| !matches!(result, Err(ImportError::Unrecognised));
    let mut result = history::read_porcupine(text, progress).await;
    pause().await;
    if !is_recognised(&result) {
        result = traces::read(text, progress).await;
    }
    if !is_recognised(&result) {
        result = trace::read(text, progress).await;
    }
    if !is_recognised(&result) {
        result = history::read_jepsen(text, progress).await;
    }
    if !is_recognised(&result) {
        result = schedule::read(text);
    }
    if is_recognised(&result) { result } else { read_text_log(text, files, progress).await }
}

/// Parses a vector-clock log or a text log. A text log isn't misclassified just because a few of its
/// lines look like vector clocks.
async fn read_text_log(text: &str, files: &[FilePart], progress: &Progress) -> Result<Log, ImportError> {
    match clocks::read(text, progress).await {
        Err(ImportError::Unrecognised) => text_log::read(text, files, None, progress).await,
        Ok(log) if 2 * log.unread_lines() > log.runs.iter().map(|run| run.events.len() as u64).sum() => {
            match text_log::read(text, files, None, progress).await {
                Ok(other) if other.unread_lines() < log.unread_lines() => Ok(other),
                _ => Ok(log),
            }
        }
        other => other,
    }
}

/// Returns the lines of `text`, numbered from 1.
fn numbered(text: &str) -> impl Iterator<Item = (u32, &str)> + Clone {
    (1..).zip(text.lines())
}

/// Returns at most the first `bytes` bytes of `text`, cut at a character boundary.
fn head(text: &str, bytes: usize) -> &str {
    &text[..text.floor_char_boundary(bytes)]
}

/// Truncates `text` to at most `letters` characters, ending with an ellipsis if anything was cut.
pub fn shortened(text: &str, letters: usize) -> Cow<'_, str> {
    let mut starts = text.char_indices().skip(letters.saturating_sub(1));
    match (starts.next(), starts.next()) {
        (Some((end, _)), Some(_)) => Cow::Owned(format!("{}…", &text[..end])),
        _ => Cow::Borrowed(text),
    }
}
