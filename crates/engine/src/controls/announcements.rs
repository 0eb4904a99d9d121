//! Decides when to make screen reader announcements. The wording is in `screen_reader`.

use super::{Playback, PlayerHandle, describe_current_moment, describe_events_since};
use crate::player::Side;

/// The shortest time between two announcements.
const ANNOUNCEMENT_INTERVAL_SECONDS: f64 = 1.0;

impl Playback {
    /// Announces `words` to screen readers immediately.
    pub fn announce_to_screen_reader(&mut self, words: String) {
        self.announcement = words;
        self.mark_announced();
    }

    /// Marks everything that has happened so far as announced.
    fn mark_announced(&mut self) {
        self.announced =
            self.current_players.iter().map(|run| run.get().story_line_count_at_playhead()).collect();
        self.speech_age = 0.0;
    }

    /// Announces the playhead's position after a step. Sighted users can see the position from the latest
    /// line of the story.
    pub(super) fn announce_position(&mut self) {
        let words = self.sides().map(|(side, run)| self.on_side(side, describe_current_moment(&run.get())));
        let words = words.collect::<Vec<_>>().join(" ");
        self.announce_to_screen_reader(words);
    }

    fn sides(&self) -> impl Iterator<Item = (Side, &PlayerHandle)> {
        Side::BOTH.into_iter().zip(&self.current_players)
    }

    /// Announces new events, at most once a second. Returns whether the announcement changed.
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
