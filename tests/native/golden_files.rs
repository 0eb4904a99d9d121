//! Texts that tests keep in files: transcripts, figures, lists of messages.

use std::path::PathBuf;

/// Whether files are to be written anew: with `UPDATE_GOLDEN` set.
pub fn is_updating() -> bool {
    std::env::var_os("UPDATE_GOLDEN").is_some()
}

/// The text that a file keeps, by its path in the sources; none if it is not there yet.
pub fn text(path: &str) -> String {
    std::fs::read_to_string(place(path)).unwrap_or_default()
}

fn place(path: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(path)
}

/// Compares what came out now with the file that keeps it, by its path in the sources; returns how they differ. With
/// `UPDATE_GOLDEN` set the file is written instead.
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

/// The beginning of a line: those of a figure are very long.
fn short(line: &str) -> String {
    line.chars().take(200).collect()
}

/// Fails if anything differs, and says how these tests are told to keep it.
pub fn assert_unchanged(differences: &[String], tests: &str) {
    assert!(
        differences.is_empty(),
        "{}\nIf the change is intended, update the files: UPDATE_GOLDEN=1 cargo test --test all {tests}",
        differences.join("\n")
    );
}
