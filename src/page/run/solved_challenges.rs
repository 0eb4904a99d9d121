//! Tracks which challenges have been solved in this browser.

use crate::platform;
use netsplit_engine::controls::current_challenge;
use netsplit_engine::player::Player;

/// The storage key for solved challenges, which are saved as space-separated `lab/challenge` ids.
const SOLVED: &str = "netsplit.solved";

fn word(lab: &str, id: &str) -> String {
    format!("{lab}/{id}")
}

/// Returns the space-separated ids of the challenges solved in this browser.
pub fn load_solved_challenges() -> String {
    platform::stored(SOLVED).unwrap_or_default()
}

/// Returns whether the list `solved` contains the given challenge.
pub fn is_solved(solved: &str, lab: &str, id: &str) -> bool {
    solved.split(' ').any(|known| known == word(lab, id))
}

pub fn mark_current_challenge_solved(player: &Player) {
    if let Some(challenge) = current_challenge(player) {
        mark_solved(player.lab().about.id, challenge.id);
    }
}

/// Marks a challenge or a playground exercise as solved.
pub fn mark_solved(lab: &str, id: &str) {
    let before = load_solved_challenges();
    if !is_solved(&before, lab, id) {
        platform::store(SOLVED, format!("{before} {}", word(lab, id)).trim_start());
    }
}
