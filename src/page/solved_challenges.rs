//! Which challenges have been solved in this browser.

use crate::platform;
use netsplit_core::controls::current_challenge;
use netsplit_core::player::Player;

/// Under which name it is remembered what has been solved: the ids of lab and challenge, one word each.
const SOLVED: &str = "netsplit.solved";

fn word(lab: &str, id: &str) -> String {
    format!("{lab}/{id}")
}

/// What has been solved in this browser.
pub fn load_solved_challenges() -> String {
    platform::stored(SOLVED).unwrap_or_default()
}

/// Whether a challenge is among what has been solved.
pub fn is_solved(solved: &str, lab: &str, id: &str) -> bool {
    solved.split(' ').any(|known| known == word(lab, id))
}

/// Remembers that the challenge that this run began as is solved.
pub fn mark_current_challenge_solved(player: &Player) {
    if let Some(challenge) = current_challenge(player) {
        mark_solved(player.lab().about.id, challenge.id);
    }
}

/// Remembers that a challenge, or an exercise of the playground, is solved.
pub fn mark_solved(lab: &str, id: &str) {
    let before = load_solved_challenges();
    if !is_solved(&before, lab, id) {
        platform::store(SOLVED, format!("{before} {}", word(lab, id)).trim_start());
    }
}
