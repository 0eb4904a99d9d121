//! Gives the players a share of each frame in which to work out the colours of the timeline.

use super::Playback;

/// The time per frame, in ms, while the run plays and while it is paused.
const PLAYING_MS: f64 = 0.7;
const PAUSED_MS: f64 = 5.0;

impl Playback {
    /// Call this once per frame. `clock` returns the time in ms. Returns whether the timeline has changed.
    pub fn extend_status_logs(&mut self, clock: fn() -> f64) -> bool {
        let share = if self.is_playing() { PLAYING_MS } else { PAUSED_MS };
        let deadline = clock() + share - self.status_log_debt_ms;
        let mut has_changed = false;
        for run in &self.current_players {
            let mut player = run.get_mut();
            let before = player.stretches();
            while clock() < deadline && player.extend_status_log() {}
            has_changed |= before != player.stretches();
        }
        self.status_log_debt_ms = (clock() - deadline).max(0.0);
        has_changed
    }
}
