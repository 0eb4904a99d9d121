//! What the browser remembers: results between visits, and answers while the tab is open, so that *Back* from a run finds them.

use crate::platform;
use netsplit_practice::progress::Progress;
use netsplit_practice::{Address, Attempt, Task};

const PROGRESS: &str = "netsplit.practice";

pub fn load_progress() -> Progress {
    Progress::load(&platform::stored(PROGRESS).unwrap_or_default())
}

pub fn reset_progress() {
    platform::store(PROGRESS, "");
}

fn answers_key(task: Task) -> String {
    format!("{PROGRESS} {}", Address::from(task))
}

/// The exercise of a task, with the answers given to it in this tab.
pub fn load_attempt(task: Task) -> Option<Attempt> {
    Some(Attempt::resume(task.exercise()?, &platform::kept(&answers_key(task)).unwrap_or_default()))
}

/// Saves an attempt, and returns the progress with its result.
pub fn save_attempt(task: Task, attempt: &Attempt) -> Progress {
    platform::keep(&answers_key(task), Some(&attempt.saved()));
    // Loaded again, because another tab may have added to it.
    let mut progress = load_progress();
    if let Some(is_solved) = attempt.is_solved() {
        progress.record(task, is_solved);
        platform::store(PROGRESS, &progress.saved());
    }
    progress
}
