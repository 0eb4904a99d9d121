//! Parses the lines that `go test` and the course's tester print among a student's output.

/// A line printed by the test runner.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunnerLine<'a> {
    /// `=== RUN`, with the test's name.
    Run(&'a str),
    /// The title that the tester prints for a test.
    Title(&'a str),
    /// The test has passed.
    End,
    /// The test has failed.
    Failed,
    /// A message from the test, which gives the reason if the test fails.
    Message,
    /// An error that ends the test, with its reason.
    Fatal,
    /// A summary or a warning.
    Other,
}

pub fn read(line: &str) -> Option<RunnerLine<'_>> {
    let line = line.trim();
    let starts = |prefixes: &[&str]| prefixes.iter().any(|prefix| line.starts_with(prefix));
    let first_word = line.split_whitespace().next()?;
    Some(if let Some(name) = line.strip_prefix("=== RUN") {
        RunnerLine::Run(name.trim())
    } else if starts(&["Test (", "Test: "]) {
        RunnerLine::Title(line.trim_start_matches("Test: ").trim_end_matches([' ', '.']))
    } else if starts(&["--- PASS", "--- SKIP"]) || line.contains("... Passed") {
        RunnerLine::End
    } else if starts(&["--- FAIL"]) {
        RunnerLine::Failed
    } else if starts(&["panic:", "fatal error:", "Fatal:", "WARNING: DATA RACE"])
        || line.contains("apply error:")
    {
        RunnerLine::Fatal
    } else if first_word.contains(".go:") && first_word.ends_with(':') {
        RunnerLine::Message
    } else if ["PASS", "FAIL", "ok", "===", "labgob", "warning:"].contains(&first_word)
        || starts(&["exit status"])
    {
        RunnerLine::Other
    } else {
        return None;
    })
}
