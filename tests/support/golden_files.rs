//! Helpers for golden files, such as transcripts, figures and message lists.

use std::path::PathBuf;

/// Returns whether golden files should be regenerated, which is the case when `UPDATE_GOLDEN` is set.
pub fn is_updating() -> bool {
    std::env::var_os("UPDATE_GOLDEN").is_some()
}

/// Reads the golden file at `path`, relative to the crate root. Returns an empty string if the file is
/// missing.
pub fn text(path: &str) -> String {
    std::fs::read_to_string(place(path)).unwrap_or_default()
}

fn place(path: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(path)
}

/// Compares `now` with the golden file at `path` and describes the first difference, if any. With
/// `UPDATE_GOLDEN` set, overwrites the file instead.
pub fn difference(path: &str, now: &str) -> Option<String> {
    if is_updating() {
        std::fs::write(place(path), now).unwrap_or_else(|why| panic!("{path} cannot be written: {why}"));
        return None;
    }
    let then = text(path);
    if then == now {
        return None;
    }
    if then.is_empty() {
        return Some(format!("{path} is not there yet"));
    }
    let differs = |(_, (then, now)): &(usize, (&str, &str))| then != now;
    Some(match then.lines().zip(now.lines()).enumerate().find(differs) {
        Some((line, (then, now))) => {
            format!("{path}, line {}:\n  was {}\n  is  {}", line + 1, short(then), short(now))
        }
        None => format!("{path}: {} lines were, {} lines are", then.lines().count(), now.lines().count()),
    })
}

/// Truncates `line`, because the lines of a figure can be very long.
fn short(line: &str) -> String {
    line.chars().take(200).collect()
}

/// Fails if there are any differences, and prints the command that updates the golden files.
pub fn assert_unchanged(differences: &[String], tests: &str) {
    assert!(
        differences.is_empty(),
        "{}\nIf the change is intended, update the files: UPDATE_GOLDEN=1 cargo test --test all {tests}",
        differences.join("\n")
    );
}
