//! How far this browser's reader has come in each lesson.

use crate::platform;
use netsplit_core::lesson;
use netsplit_core::lesson::progress::{Progress, of, with};

/// Under which name it is remembered.
const STORED: &str = "netsplit.lessons";

/// How far the reader has come in a lesson.
pub fn load_progress(id: &str) -> Progress {
    of(&platform::stored(STORED).unwrap_or_default(), id)
}

/// The lesson that was begun last and has not been finished, and how many of its steps were begun.
pub fn latest_unfinished_lesson() -> Option<(String, usize)> {
    let stored = platform::stored(STORED)?;
    lesson::progress::latest(&stored).map(|(id, steps)| (id.to_owned(), steps))
}

/// Remembers how far the reader has come.
pub fn save_progress(id: &str, now: Progress) {
    let stored = platform::stored(STORED).unwrap_or_default();
    if let Some(new) = with(&stored, id, now) {
        platform::store(STORED, &new);
    }
}
