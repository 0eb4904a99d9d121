//! Plays a run until a condition is met, and pauses at exactly that instant.

use super::Player;
use super::slices::{EVENTS_BETWEEN_CHECKS, is_slice_over};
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

    /// Jumps to the end of the wait, or to an earlier violation. If `is_sliced`, it might instead stop at the
    /// end of the time slice and return `false`.
    pub fn skip_to_wait_end(&mut self, is_sliced: bool) -> bool {
        let Some(until) = self.wait.as_ref().map(|wait| wait.until) else { return true };
        self.catch_up = None;
        self.fraction = 0.0;
        let has_ended = loop {
            let here = self.current_instant();
            let piece = When { at: until, events: here.events + EVENTS_BETWEEN_CHECKS };
            let branch = &mut self.branches[self.active];
            // A command counts as an event, so the playhead might end up a little beyond `piece`.
            let known = When { events: piece.events + EVENTS_BETWEEN_CHECKS, ..piece };
            branch.record_until(known);
            let recorded = branch.last_recorded_instant();
            let violation = branch.violations.iter().find(|violation| **violation > here).copied();
            let stop = self.next_wait_end(here).into_iter().chain(violation).min();
            if recorded.events < known.events || stop.is_none_or(|stop| stop.events <= known.events) {
                if let Some(stop) = stop {
                    self.move_playhead(stop, false);
                }
                break true;
            }
            self.run_world_to(piece);
            // With a long recording ahead, only the playhead can tell that the time is up.
            let is_time_up = self.current_instant().events < piece.events;
            if is_time_up || is_sliced && is_slice_over() {
                break is_time_up;
            }
        };
        self.rebuild_frame();
        self.set_playing(!has_ended);
        has_ended
    }
}
