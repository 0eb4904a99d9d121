//! When a screen reader is told something. `screen_reader` has the words.

use super::{Playback, PlayerHandle, describe_current_moment, describe_events_since};
use crate::player::Side;

/// The shortest time between two announcements.
const ANNOUNCEMENT_INTERVAL_SECONDS: f64 = 1.0;

impl Playback {
    /// Says something to screen readers now.
    pub fn announce_to_screen_reader(&mut self, words: String) {
        self.announcement = words;
        self.mark_announced();
    }

    /// Nothing that has happened so far is said any more.
    fn mark_announced(&mut self) {
        self.announced =
            self.current_players.iter().map(|run| run.get().story_line_count_at_playhead()).collect();
        self.speech_age = 0.0;
    }

    /// Says where a step has led: whoever sees the page sees the newest line change.
    pub(super) fn announce_position(&mut self) {
        let words = self.sides().map(|(side, run)| self.on_side(side, describe_current_moment(&run.get())));
        let words = words.collect::<Vec<_>>().join(" ");
        self.announce_to_screen_reader(words);
    }

    fn sides(&self) -> impl Iterator<Item = (Side, &PlayerHandle)> {
        Side::BOTH.into_iter().zip(&self.current_players)
    }

    /// Says what has happened, at most once a second; whether that is something else than was said before.
    pub(super) fn announce_news(&mut self) -> bool {
        if self.speech_age < ANNOUNCEMENT_INTERVAL_SECONDS {
            return false;
        }
        let news = |((side, run), told): ((Side, &PlayerHandle), &usize)| {
            Some(self.on_side(side, describe_events_since(&run.get(), *told)?))
        };
        let said = self.sides().zip(&self.announced).filter_map(news).collect::<Vec<_>>().join(" ");
        self.mark_announced();
        let new = !said.is_empty() && said != self.announcement;
        if new {
            self.announcement = said;
        }
        new
    }
}
