//! Plays a run until a condition is met, and pauses at exactly that instant.

use super::Player;
use netsplit_kit::lab::Aim;
use netsplit_sim::{Micros, When};

/// A condition that pauses playback once it is met.
#[derive(Clone, Debug, PartialEq)]
pub struct WaitCondition {
    /// The milestone or violation to wait for. If this is `None`, the wait ends at `until`.
    pub aim: Option<Aim<String>>,
    /// The index of the first line of the story that can satisfy the condition.
    pub since: usize,
    /// The time at which the wait ends even if the condition hasn't been met, in µs.
    pub until: Micros,
}

impl Player {
    /// Sets the condition that pauses playback. `None` clears it.
    pub fn set_pause_condition(&mut self, wait: Option<WaitCondition>) {
        self.wait = wait;
        self.revision += 1;
    }

    /// Returns the number of lines in the story up to the instant shown.
    pub fn story_line_count_at_playhead(&self) -> usize {
        self.trace().story_index_after(self.current_instant())
    }

    /// Returns whether the condition has been met as of the instant shown.
    pub fn is_wait_condition_met(&self, wait: &WaitCondition) -> bool {
        match &wait.aim {
            None => self.current_instant().at >= wait.until,
            Some(Aim::Reach(name)) => self.first_story_line_with_milestone(wait.since, name).is_some(),
            Some(Aim::Violate(name)) => self.violation_instant(name).is_some(),
        }
    }

    /// Returns the first instant after `here` at which the wait ends, judging by the part of the branch
    /// recorded so far.
    pub(super) fn next_wait_end(&self, here: When) -> Option<When> {
        let wait = self.wait.as_ref()?;
        let in_vain = (wait.until > here.at).then(|| When::after_all_events_at(wait.until));
        let mark = match &wait.aim {
            Some(Aim::Reach(name)) => {
                let since = self.trace().story_index_after(here).max(wait.since);
                self.story_lines_with_milestone(since, name).next().map(|(_, line)| line.when)
            }
            // A violation pauses the run anyway.
            Some(Aim::Violate(_)) | None => None,
        };
        mark.into_iter().chain(in_vain).min()
    }

    /// Jumps to the end of the wait, or to an earlier violation.
    pub fn skip_to_wait_end(&mut self) {
        let Some(until) = self.wait.as_ref().map(|wait| wait.until) else { return };
        self.record_until_time(until);
        let here = self.current_instant();
        let violation = self.current_branch().violations.iter().find(|violation| **violation > here).copied();
        if let Some(stop) = self.next_wait_end(here).into_iter().chain(violation).min() {
            self.move_playhead_to(stop);
        }
        self.set_playing(false);
    }
}
