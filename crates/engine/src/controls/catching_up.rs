//! Seeking over several frames, for runs that are slow to compute (see `crates/engine/src/player/slices.rs`).

use super::{AdvanceOutcome, Notice, PANEL_REFRESH_SECONDS, Playback};

impl Playback {
    /// Returns whether any run has yet to reach the requested instant.
    pub fn is_catching_up(&self) -> bool {
        self.current_players.iter().any(|run| run.get().timeline.is_catching_up())
    }

    /// Spends the rest of the time slice catching up, and shows any resulting notice once the target is
    /// reached. `seconds` is the time since the last call.
    pub fn catch_up(&mut self, seconds: f64) -> AdvanceOutcome {
        self.announcer.age_seconds += seconds;
        self.for_each_player(|player| player.narrator.age_status(seconds));
        for run in self.runs.player_handles() {
            let Some(arrival) = run.get_mut().catch_up() else { continue };
            let fell_short = Notice::fell_short(&run.get(), arrival.asked);
            if fell_short.is_some() {
                self.set_playing(false);
            }
            let is_edit = std::mem::take(&mut self.is_replaying_edit);
            let violation =
                if is_edit { Notice::for_latest_violation } else { Notice::for_violation_here }(&run.get());
            let other_version = (!arrival.is_faithful).then_some(Notice::OtherVersion);
            self.notice = other_version.or(fell_short).or(violation).or(self.notice.take());
        }
        if !self.is_catching_up() {
            return AdvanceOutcome::Jumped;
        }
        self.current_players = self.runs.player_handles();
        self.throttled_age += seconds;
        if self.throttled_age >= PANEL_REFRESH_SECONDS {
            self.update_throttled();
        }
        AdvanceOutcome::TimePassed
    }
}
