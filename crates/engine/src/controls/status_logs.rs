//! Gives the players a share of each frame in which to work out the colours of the timeline.

use super::Playback;
use crate::player::is_status_log_behind;

/// The time per frame, in ms, while the run plays and while it is paused or the colours lag behind.
const PLAYING_MS: f64 = 0.7;
const CATCHING_UP_MS: f64 = 5.0;

impl Playback {
    /// Call this once per frame. `clock` returns the time in ms. Returns whether the timeline has changed.
    pub fn extend_status_logs(&mut self, clock: fn() -> f64) -> bool {
        let is_behind = self.current_players.iter().any(|run| is_status_log_behind(&run.get().timeline));
        let share = if self.is_playing() && !is_behind { PLAYING_MS } else { CATCHING_UP_MS };
        // On a slow machine every step overruns, and paying all of that back would starve the timeline.
        let deadline = clock() + share - if is_behind { 0.0 } else { self.status_log_debt_ms };
        let mut has_changed = false;
        self.has_status_log_work = false;
        for run in &self.current_players {
            let mut player = run.get_mut();
            let before = player.stretches();
            let mut has_work = true;
            while has_work && clock() < deadline {
                has_work = player.extend_status_log();
            }
            self.has_status_log_work |= has_work;
            has_changed |= before != player.stretches();
        }
        self.status_log_debt_ms = (clock() - deadline).max(0.0);
        has_changed
    }
}
