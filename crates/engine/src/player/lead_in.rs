//! Where the replay of a recorded run starts, and where it stops.

use super::Player;
use super::pace::{FRAME, frames};
use super::queries::overdue_verdict;
use netsplit_sim::{Micros, When};

/// How much of a recording is played before its key moment, in seconds of playback.
const BEFORE_END_SECONDS: f64 = 8.0;
/// How much of a counterexample is played before its first action, in seconds of playback.
const BEFORE_ACTION_SECONDS: f64 = 1.5;

impl Player {
    /// Rewinds from the end of a recorded run to where its replay starts, but not to before `earliest`.
    pub(super) fn rewind_to_lead_in(&mut self, earliest: When) {
        let end = self.current_instant();
        let Some(deadline) = overdue_verdict(self.world()).and_then(|verdict| verdict.missed_deadline) else {
            return self.rewind_from_stop(earliest);
        };
        // The search looks only at the end of a run, which can be long after the deadline.
        self.seek(When::after_all_events_at(deadline).clamp(earliest.min(end), end));
        self.after_catching_up(earliest, move |player| {
            if !player.stop_at_missed_deadline() {
                // The property was still true at its deadline, and became false later.
                player.timeline.branches.current_mut().violations.push(end);
            }
            player.rewind_from_stop(earliest);
        });
    }

    /// Makes the instant shown a violation of this branch if a property is overdue, and returns whether one is. A
    /// missed deadline has no event of its own, so the simulator doesn't stop there.
    pub(crate) fn stop_at_missed_deadline(&mut self) -> bool {
        let is_overdue = overdue_verdict(self.world()).is_some();
        if is_overdue {
            let here = self.current_instant();
            self.timeline.branches.current_mut().violations.push(here);
        }
        is_overdue
    }

    fn rewind_from_stop(&mut self, earliest: When) {
        let before_end = self.lead_in(BEFORE_END_SECONDS, earliest);
        let branch = self.current_branch();
        // A counterexample has been shrunk, so each of its actions matters.
        let first_action = branch.inputs.iter().map(|timed| timed.when.at).find(|at| *at >= earliest.at);
        let Some(first_action) = first_action.filter(|_| !branch.violations.is_empty()) else {
            return self.seek(before_end);
        };
        let start = self.lead_in_to(first_action, BEFORE_ACTION_SECONDS, earliest).min(before_end);
        self.seek(start);
        self.after_catching_up(start, move |player| player.pace.hurry_replay_until(before_end.at));
    }

    /// Returns the instant from which playback takes about `seconds` to reach the playhead, but none before `earliest`.
    pub fn lead_in(&self, seconds: f64, earliest: When) -> When {
        self.lead_in_to(self.current_instant().at, seconds, earliest)
    }

    fn lead_in_to(&self, end: Micros, seconds: f64, earliest: When) -> When {
        // The lab's own pace skips the long gaps between bursts.
        if self.lab().runs_in_bursts() {
            return earliest;
        }
        let times: Vec<f64> = frames(self.trace(), self.world(), earliest.at, end).collect();
        let opens = times.into_iter().nth_back((seconds / FRAME) as usize);
        opens.map_or(earliest, |time| When::after_all_events_at(time as Micros))
    }
}
