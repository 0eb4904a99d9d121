//! The reader's progress in each lesson, stored in the browser.

use crate::platform;
use netsplit_lessons::progress::{Progress, of, with};

/// The storage key for lesson progress.
const STORED: &str = "netsplit.lessons";

pub fn load_progress(id: &str) -> Progress {
    of(&platform::stored(STORED).unwrap_or_default(), id)
}

/// Returns the id of the most recently started lesson that is still unfinished, and how many of its steps the
/// reader has started.
pub fn latest_unfinished_lesson() -> Option<(String, usize)> {
    let stored = platform::stored(STORED)?;
    netsplit_lessons::progress::latest(&stored).map(|(id, steps)| (id.to_owned(), steps))
}

/// Stores the reader's progress in a lesson, unless the stored progress is already further along.
pub fn save_progress(id: &str, now: Progress) {
    let stored = platform::stored(STORED).unwrap_or_default();
    if let Some(new) = with(&stored, id, now) {
        platform::store(STORED, &new);
    }
}
