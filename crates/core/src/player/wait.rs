//! Waiting for something: a run is played on to exactly there.

use super::Player;
use netsplit_kit::lab::Aim;
use netsplit_sim::{Micros, When};

/// What a run is played on to.
#[derive(Clone, Debug, PartialEq)]
pub struct WaitCondition {
    /// What is to come; without it, only time is to pass.
    pub aim: Option<Aim<String>>,
    /// After how many sentences of the story.
    pub since: usize,
    /// When the waiting ends in any case, µs.
    pub until: Micros,
}

impl Player {
    /// Lets the run pause where a wait ends; without one it plays on.
    pub fn set_pause_condition(&mut self, wait: Option<WaitCondition>) {
        self.wait = wait;
        self.revision += 1;
    }

    /// How many sentences the story has by the instant shown.
    pub fn story_line_count_at_playhead(&self) -> usize {
        self.trace().story_index_after(self.current_instant())
    }

    /// Whether what is waited for has come by the instant shown.
    pub fn is_wait_condition_met(&self, wait: &WaitCondition) -> bool {
        match &wait.aim {
            None => self.current_instant().at >= wait.until,
            Some(Aim::Reach(name)) => self.first_story_line_with_milestone(wait.since, name).is_some(),
            Some(Aim::Violate(name)) => self.violation_instant(name).is_some(),
        }
    }

    /// The first instant after `here` at which a wait ends, as far as the branch has been run.
    pub(super) fn next_wait_end(&self, here: When) -> Option<When> {
        let wait = self.wait.as_ref()?;
        let in_vain = (wait.until > here.at).then(|| When::after_all_events_at(wait.until));
        let mark = match &wait.aim {
            Some(Aim::Reach(name)) => {
                let since = self.trace().story_index_after(here).max(wait.since);
                self.story_lines_with_milestone(since, name).next().map(|(_, line)| line.when)
            }
            // Every violation stops a run.
            Some(Aim::Violate(_)) | None => None,
        };
        mark.into_iter().chain(in_vain).min()
    }

    /// Goes at once to where the wait ends, or to a violation before that.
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
