//! Where the replay of a recorded run starts, and where it stops.

use super::pace::{FRAME, frames};
use super::queries::overdue_verdict;
use super::timeline::Timeline;
use netsplit_sim::{Micros, When};

/// How much of a recording is played before its key moment, in seconds of playback.
const BEFORE_END_SECONDS: f64 = 8.0;
/// How much of a counterexample is played before its first action, in seconds of playback.
const BEFORE_ACTION_SECONDS: f64 = 1.5;

pub struct LeadIn {
    pub start: When,
    /// The time up to which playback hurries from one action to the next.
    pub hurries_until: Option<Micros>,
}

/// Plans the replay of the run up to the playhead. It doesn't start before `earliest`.
pub fn plan(timeline: &Timeline, earliest: When) -> LeadIn {
    let before_end = before(timeline, timeline.current_instant().at, BEFORE_END_SECONDS, earliest);
    let branch = timeline.current_branch();
    // A counterexample has been shrunk, so each of its actions matters.
    let first_action = branch.inputs.iter().map(|timed| timed.when.at).find(|at| *at >= earliest.at);
    match first_action.filter(|_| !branch.violations.is_empty()) {
        Some(at) => LeadIn {
            start: before(timeline, at, BEFORE_ACTION_SECONDS, earliest).min(before_end),
            hurries_until: Some(before_end.at),
        },
        None => LeadIn { start: before_end, hurries_until: None },
    }
}

/// Returns the instant from which playback takes about `seconds` to reach the time `end`, but none before `earliest`.
pub fn before(timeline: &Timeline, end: Micros, seconds: f64, earliest: When) -> When {
    // The lab's own pace skips the long gaps between bursts.
    if timeline.lab().runs_in_bursts() {
        return earliest;
    }
    let times: Vec<f64> = frames(timeline.trace(), timeline.world(), earliest.at, end).collect();
    let opens = times.into_iter().nth_back((seconds / FRAME) as usize);
    opens.map_or(earliest, |time| When::after_all_events_at(time as Micros))
}

/// Returns the deadline of the property that is overdue at the playhead. The search looks only at the end of a run,
/// which can be much later.
pub fn missed_deadline(timeline: &Timeline) -> Option<When> {
    let deadline = overdue_verdict(timeline.world())?.missed_deadline?;
    Some(When::after_all_events_at(deadline).min(timeline.current_instant()))
}

/// Makes the instant shown a violation of this branch if a property is overdue, and returns whether one is. A missed
/// deadline has no event of its own, so the simulator doesn't stop there.
pub fn stop_if_overdue(timeline: &mut Timeline) -> bool {
    let is_overdue = overdue_verdict(timeline.world()).is_some();
    if is_overdue {
        timeline.end_in_violation();
    }
    is_overdue
}
