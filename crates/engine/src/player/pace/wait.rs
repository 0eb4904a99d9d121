//! Plays a run until a condition is met, and pauses at exactly that instant.

use crate::player::queries::{first_line_with_milestone, lines_with_milestone, violation_instant};
use crate::player::timeline::Timeline;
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

impl WaitCondition {
    /// Returns whether the condition has been met as of the instant shown.
    pub fn is_met(&self, timeline: &Timeline) -> bool {
        match &self.aim {
            None => timeline.current_instant().at >= self.until,
            Some(Aim::Reach(name)) => first_line_with_milestone(timeline, self.since, name).is_some(),
            Some(Aim::Violate(name)) => violation_instant(timeline, name).is_some(),
        }
    }

    /// Returns the first instant after the playhead at which the wait ends, judging by the part of the branch
    /// recorded so far.
    pub(crate) fn next_end(&self, timeline: &Timeline) -> Option<When> {
        let in_vain =
            (self.until > timeline.current_instant().at).then(|| When::after_all_events_at(self.until));
        let mark = match &self.aim {
            Some(Aim::Reach(name)) => {
                let since = timeline.story_line_count_at_playhead().max(self.since);
                lines_with_milestone(timeline.trace(), since, name).next().map(|(_, line)| line.when)
            }
            // A violation pauses the run anyway.
            Some(Aim::Violate(_)) | None => None,
        };
        mark.into_iter().chain(in_vain).min()
    }
}
