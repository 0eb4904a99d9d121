//! Finds the instants to which the buttons for stepping go.

use super::slices::is_slice_over;
use super::timeline::{RUN_EVENTS_MAX, Timeline};
use netsplit_sim::{EventKind, Micros, StoryRecord, Trace, When};

/// How far ahead to search for a stopping point, in simulated µs and in events.
const LOOKAHEAD_US: Micros = 120_000_000;
const LOOKAHEAD_EVENTS: u64 = 400_000;
/// How much the search records before it looks again.
const PIECE_US: Micros = LOOKAHEAD_US / 400;
const PIECE_EVENTS: u64 = 2_000;

/// The kind of stopping point that a step moves to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepSize {
    /// The next or previous event.
    Event,
    /// The next or previous line of the story.
    Story,
    /// The next or previous milestone.
    Milestone,
    /// The next or previous mark on the scrubber (a milestone or an input). Used by presentation clickers.
    Mark,
    /// The next or previous event in which a timer fires.
    Timeout,
}

/// Returns the instant just after the last event at time `at`, unless that lies beyond the lookahead.
pub(super) fn reachable_instant_at(timeline: &Timeline, at: Micros) -> When {
    let events = timeline.current_branch().head.when().events + LOOKAHEAD_EVENTS;
    When { at, events: events.min(RUN_EVENTS_MAX) }
}

/// Records ahead, and returns where a forward step goes, if there is such an instant within the lookahead.
pub fn find_next(timeline: &mut Timeline, step: StepSize) -> Option<When> {
    // If a slow run uses up its time slice, go to the last instant recorded so far, but at least to the next event.
    let furthest = (!look_for_step(timeline, step)).then(|| {
        let head = timeline.current_branch().head.when();
        When { events: head.events.max(timeline.current_instant().events + 1), ..head }
    });
    next_recorded(timeline, step).or(furthest)
}

/// Records ahead until the target of a forward step is known. Returns `false` if the time slice ends first.
pub fn look_for_step(timeline: &mut Timeline, step: StepSize) -> bool {
    while next_recorded(timeline, step).is_none() {
        if !record_further(timeline) {
            return is_lookahead_exhausted(timeline);
        }
    }
    true
}

fn is_lookahead_exhausted(timeline: &Timeline) -> bool {
    let here = timeline.current_instant();
    let branch = timeline.current_branch();
    let head = branch.last_recorded_instant();
    head.at >= here.at + LOOKAHEAD_US || head.events >= here.events + LOOKAHEAD_EVENTS || branch.is_stuck()
}

/// Runs the head a little further in search of a stopping point. Returns `false` if the lookahead or the time
/// slice is exhausted.
pub(super) fn record_further(timeline: &mut Timeline) -> bool {
    let branch = timeline.current_branch();
    let head = branch.last_recorded_instant();
    let has_worked = head > timeline.current_instant() || branch.waits > 0;
    if branch.is_interrupted && has_worked && is_slice_over() || is_lookahead_exhausted(timeline) {
        return false;
    }
    timeline.record_until(When { at: head.at + PIECE_US, events: head.events + PIECE_EVENTS });
    true
}

/// Returns the next stopping point, if it has been recorded.
pub(super) fn next_recorded(timeline: &Timeline, step: StepSize) -> Option<When> {
    let here = timeline.current_instant();
    match step {
        StepSize::Timeout => first_timeout(timeline, here.events + 1..),
        StepSize::Event => timeline.instant_after_event(here.events + 1),
        StepSize::Story | StepSize::Milestone | StepSize::Mark => {
            let stop = |trace: &Trace| {
                let mut later = trace.story_lines(trace.story_index_after(here)..usize::MAX);
                later.find(|(_, line)| is_stop(step, line)).map(|(_, line)| line.when)
            };
            // In a long run, the trace around the playhead omits distant parts, but their milestones are
            // still in the trace of the whole run.
            let far =
                || stop(timeline.current_branch().whole_run_trace()).filter(|_| step != StepSize::Story);
            stop(timeline.trace()).or_else(far)
        }
    }
}

pub(super) fn previous(timeline: &Timeline, step: StepSize) -> Option<When> {
    let here = timeline.current_instant();
    match step {
        StepSize::Timeout => first_timeout(timeline, (1..here.events).rev()),
        StepSize::Event => {
            let has_time_passed = timeline.trace().event(here.events).is_some_and(|event| event.at < here.at);
            timeline.instant_after_event(here.events.saturating_sub(u64::from(!has_time_passed)))
        }
        StepSize::Story | StepSize::Milestone | StepSize::Mark => {
            let mut earlier = timeline.trace().story_lines(0..timeline.story_line_count_at_playhead()).rev();
            earlier.find(|(_, line)| line.when < here && is_stop(step, line)).map(|(_, line)| line.when)
        }
    }
}

/// Returns the instant after the first of these events in which a timer fires, as far as they are recorded.
fn first_timeout(timeline: &Timeline, events: impl Iterator<Item = u64>) -> Option<When> {
    let mut recorded = events.map_while(|n| Some((n, timeline.trace().event(n)?)));
    timeline.instant_after_event(recorded.find(|(_, event)| matches!(event.kind, EventKind::Timer(_)))?.0)
}

fn is_stop(step: StepSize, line: &StoryRecord) -> bool {
    let line = &line.line;
    // Lines that describe inputs have ids starting with `world.` (see `WORLD_STORY`).
    step == StepSize::Story
        || line.milestone.is_some()
        || step == StepSize::Mark && line.id.starts_with("world.")
}
