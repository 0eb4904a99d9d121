//! Parses the lines that `go test` and the course's tester print among a student's output.

use super::monitor::{DIFFERENT_COMMANDS, TWO_LEADERS};
use crate::Run;

pub const TEST_FAILED: &str = "test-failed";
/// The words with which Go's runtime ends a program.
const PANICS: [&str; 5] = ["panic: ", "fatal error: ", "SIGSEGV: ", "SIGBUS: ", "SIGABRT: "];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunnerLine<'a> {
    /// `=== RUN`, with the test's name.
    Run(&'a str),
    /// The title that the tester prints for a test.
    Title(&'a str),
    /// The test has passed.
    End,
    Failed,
    /// The closing `FAIL`, which says that at least one test has failed.
    FailedSummary,
    /// The closing `PASS` or `ok`.
    PassedSummary,
    /// A message from the test, which gives the reason if the test fails.
    Message,
    /// An error that ends the test, with its reason.
    Fatal,
    /// A warning, or part of a stack trace.
    Other,
}

impl RunnerLine<'_> {
    /// Returns whether the line begins or ends a test.
    pub fn is_boundary(self) -> bool {
        matches!(self, RunnerLine::Run(_) | RunnerLine::Title(_) | RunnerLine::End | RunnerLine::Failed)
    }
}

pub fn is_panic(text: &str) -> bool {
    PANICS.iter().any(|start| text.starts_with(start))
}

/// Finds a panic after the columns of a program that collects logs, but not in the middle of a sentence.
pub fn find_panic(line: &str) -> Option<&str> {
    let (before, panic) = line.split_at(PANICS.iter().filter_map(|start| line.find(start)).min()?);
    (!before.trim_end().ends_with(char::is_lowercase)).then_some(panic)
}

/// Returns whether a line is part of a Go stack trace.
fn is_stack_trace(line: &str) -> bool {
    let is_between = |start: &str, end: &str| line.starts_with(start) && line.ends_with(end);
    let is_heading = is_between("goroutine ", "]:")
        || is_between("Goroutine ", "created at:")
        || line.starts_with("created by ")
        || line.starts_with("[signal ")
        || (line.ends_with(':') && line.contains(" by goroutine "));
    let is_location = line.starts_with('/')
        && line.contains(".go:")
        && line.split(' ').nth(1).is_none_or(|word| word.starts_with("+0x"));
    let is_call = line.ends_with(')')
        && line.split_once('(').is_some_and(|(name, _)| name.contains('.') && !name.contains([' ', ':']));
    is_heading || is_location || is_call
}

/// Parses a line, unless it is the student's own.
pub fn read(line: &str) -> Option<RunnerLine<'_>> {
    let line = line.trim();
    let starts = |prefixes: &[&str]| prefixes.iter().any(|prefix| line.starts_with(prefix));
    let is_testers =
        |file: &str| ["config.go:", "test.go:", "testing.go:"].iter().any(|name| file.contains(name));
    let first_word = line.split_whitespace().next()?;
    Some(if let Some(name) = line.strip_prefix("=== RUN") {
        RunnerLine::Run(name.trim())
    } else if starts(&["Test (", "Test: "]) {
        RunnerLine::Title(line.trim_start_matches("Test: ").trim_end_matches([' ', '.']))
    } else if starts(&["--- PASS", "--- SKIP", "... Passed"]) {
        RunnerLine::End
    } else if starts(&["--- FAIL"]) {
        RunnerLine::Failed
    } else if is_panic(line)
        || starts(&["Fatal:", "WARNING: DATA RACE", "signal: "])
        || failed_property(line).is_some()
    {
        RunnerLine::Fatal
    } else if is_testers(first_word) && first_word.ends_with(':') {
        RunnerLine::Message
    } else if line == "FAIL" || starts(&["FAIL\t"]) {
        RunnerLine::FailedSummary
    } else if line == "PASS" || starts(&["ok  "]) {
        RunnerLine::PassedSummary
    } else if starts(&["===", "labgob ", "exit status "]) || is_stack_trace(line) {
        RunnerLine::Other
    } else {
        return None;
    })
}

/// A failure of one of Raft's properties. The tester asks the servers directly, so it can see failures that
/// their lines don't show.
pub struct Report {
    /// The kind of finding that the failure concerns.
    pub kind: &'static str,
    /// Whether the failure is a violation of that very property. Otherwise it only puts the property in doubt.
    pub is_violation: bool,
}

/// Recognises the wordings of MIT's tester.
fn failed_property(line: &str) -> Option<Report> {
    let says = |one: &str, other: &str| line.contains(one) && line.contains(other);
    if says("(>1) leaders", "term ") {
        Some(Report { kind: TWO_LEADERS, is_violation: true })
    } else if says("!= server=", "commit index=") || says(": committed values ", "do not match") {
        Some(Report { kind: DIFFERENT_COMMANDS, is_violation: true })
    } else {
        let is_related =
            says("apply out of order", "server ") || line.contains("apply error: committed command");
        is_related.then_some(Report { kind: DIFFERENT_COMMANDS, is_violation: false })
    }
}

/// What the runner has said about one test.
#[derive(Default)]
pub struct TestResult {
    /// The failed properties, each with its event.
    pub reports: Vec<(Report, u32)>,
    latest_message: Option<u32>,
    /// The event that best explains why the test failed.
    reason: Option<u32>,
    failed_summary: Option<u32>,
    has_passed: bool,
}

impl TestResult {
    pub fn observe(&mut self, run: &mut Run, event: u32, line: RunnerLine) {
        match line {
            RunnerLine::Run(name) | RunnerLine::Title(name) if run.title.is_empty() => {
                name.clone_into(&mut run.title);
            }
            RunnerLine::Run(name) | RunnerLine::Title(name) => {
                run.title += ": ";
                run.title += name.split_once("): ").map_or(name, |(_, description)| description);
            }
            RunnerLine::Message => {
                self.latest_message = Some(event);
                // Without `-v`, the messages follow the line that says that the test failed.
                self.reason = self.reason.and(Some(event));
            }
            RunnerLine::Fatal => {
                self.reports.extend(failed_property(&run.event(event).text).map(|report| (report, event)));
                self.reason = Some(event);
            }
            RunnerLine::Failed => self.reason = self.reason.or(self.latest_message).or(Some(event)),
            RunnerLine::FailedSummary => self.failed_summary = self.failed_summary.or(Some(event)),
            RunnerLine::End => self.has_passed = true,
            RunnerLine::PassedSummary | RunnerLine::Other => {}
        }
    }

    /// Returns the event that says why the test failed, if it did.
    pub fn failure(&self, has_earlier_failed: bool) -> Option<u32> {
        // The closing `FAIL` is about this test unless the test passed and an earlier one failed.
        let summary = self.failed_summary.filter(|_| !(self.has_passed && has_earlier_failed));
        self.reports.first().map(|(_, event)| *event).or(self.reason).or(summary)
    }
}
