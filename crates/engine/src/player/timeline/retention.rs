//! Limits how much of a run is kept in full detail, and restores pruned details by replaying from a snapshot.

use super::replay::Replay;
use super::snapshots::{Snapshot, Snapshots};
use crate::lab::{EventCost, Lab};
use netsplit_sim::{TimedInput, Trace, When};

/// The maximum number of events whose details are kept. At this limit, the events, their messages and their
/// lines in the story take about 60 MB.
pub const DETAILED_EVENTS_MAX: u64 = 100_000;
/// The same for a lab whose memo and processes need most of the memory.
pub const DETAILED_MEMOISED_EVENTS_MAX: u64 = 20_000;
/// The number of events before the playhead whose details are needed for drawing.
pub const DETAILED_EVENTS_BEFORE_PLAYHEAD: u64 = 10_000;
/// The number of events after the playhead whose details are kept.
const DETAILED_EVENTS_AFTER_PLAYHEAD: u64 = 5_000;

pub(super) fn detailed_events_max(lab: &Lab) -> u64 {
    match lab.capabilities.event_cost {
        // A step budget keeps such a run short, and re-recording it would be expensive.
        EventCost::SlowEveryTime => u64::MAX,
        EventCost::Memoised => DETAILED_MEMOISED_EVENTS_MAX,
        EventCost::Negligible => DETAILED_EVENTS_MAX,
    }
}

/// Returns how far the details must reach when the playhead is at `shown`.
pub fn end_of_details(shown: When, head: When) -> When {
    When { events: head.events.min(shown.events + DETAILED_EVENTS_AFTER_PLAYHEAD), ..head }
}

/// Returns whether the trace has all the details needed for drawing when the playhead is at event number
/// `events`.
fn has_details_around(trace: &Trace, events: u64) -> bool {
    trace.events.first_kept_index() as u64 <= events.saturating_sub(DETAILED_EVENTS_BEFORE_PLAYHEAD)
}

/// Returns whether the trace has all the details needed for drawing the instant `target`, whose event count
/// might not be known.
fn has_details_before(trace: &Trace, target: When) -> bool {
    let first = trace.events.first_kept_index() as u64;
    first == 0
        || trace.event(first + DETAILED_EVENTS_BEFORE_PLAYHEAD).is_some_and(|event| event.at < target.at)
}

/// Prunes the oldest details when there are too many, but keeps those needed to draw the instant shown.
pub fn prune_trace(trace: &mut Trace, kept: u64, shown: When) {
    let first = trace.events.first_kept_index() as u64;
    let len = trace.events.len() as u64;
    if len - first > kept.saturating_add(kept / 4) {
        trace.prune_before_event(
            (len - kept).min(shown.events.saturating_sub(DETAILED_EVENTS_BEFORE_PLAYHEAD)),
        );
    }
}

/// A section of a run that is being recorded again to restore its pruned details.
pub struct Section {
    pub trace: Trace,
    pub replay: Replay,
}

impl Section {
    /// Begins at `snapshot`. `whole` is the trace of the whole run.
    pub fn new(snapshot: &Snapshot, whole: &Trace) -> Self {
        let mut trace = snapshot.trace.clone();
        trace.copy_earlier_milestones_and_inputs(whole);
        snapshot.world.truncate_trace(&mut trace);
        Section { trace, replay: snapshot.replay() }
    }
}

/// What a branch has recorded.
pub struct Traces {
    /// The trace of the whole run. The details of its earliest events might have been pruned.
    pub whole: Trace,
    /// The re-recorded trace around the playhead, if that part of the run has been pruned.
    pub section: Option<Section>,
    /// The maximum number of events to keep in full detail.
    pub detailed_events_max: u64,
}

impl Traces {
    pub fn new(lab: &Lab) -> Self {
        Traces { whole: Trace::default(), section: None, detailed_events_max: detailed_events_max(lab) }
    }

    /// Returns the traces for a branch that forks at the playhead.
    pub fn fork(&self) -> Self {
        Traces { whole: self.around_playhead().clone(), section: None, ..*self }
    }

    /// Returns the trace that has full details around the playhead.
    pub fn around_playhead(&self) -> &Trace {
        self.section.as_ref().map_or(&self.whole, |section| &section.trace)
    }

    /// The number of events between one pruning check and the next.
    pub fn events_between_prunings(&self) -> u64 {
        self.detailed_events_max / 4 + 1
    }

    /// The maximum number of client operations that a world keeps.
    pub fn client_operations_max(&self) -> usize {
        usize::try_from(self.detailed_events_max / 20).unwrap_or(usize::MAX)
    }

    /// Whether the details around `target` have been pruned.
    pub fn lack_details_at(&self, target: When) -> bool {
        let covers = |it: &Section| target <= it.replay.when() && has_details_before(&it.trace, target);
        !self.section.as_ref().is_some_and(covers) && !has_details_before(&self.whole, target)
    }

    /// Keeps, starts or drops the section, depending on what the playhead at `shown` needs.
    pub fn choose_section(&mut self, shown: When, snapshots: &Snapshots) {
        if has_details_around(&self.whole, shown.events) {
            self.section = None;
            return;
        }
        let from = shown.events.saturating_sub(DETAILED_EVENTS_BEFORE_PLAYHEAD);
        let snapshot = snapshots.last(|snapshot| snapshot.world.when().events <= from);
        let is_near = |section: &Section| {
            has_details_around(&section.trace, shown.events) && section.replay.when() >= snapshot.world.when()
        };
        if !self.section.as_ref().is_some_and(is_near) {
            self.section = Some(Section::new(snapshot, &self.whole));
        }
    }

    /// Records the section, if there is one, up to `until`. Details are kept for drawing the instant `shown`.
    pub fn extend_section(&mut self, until: When, inputs: &[TimedInput], shown: When) {
        let stretch = self.events_between_prunings();
        let Some(Section { trace, replay }) = &mut self.section else { return };
        loop {
            let pause = replay.when().events.saturating_add(stretch);
            replay.run_until(When { events: until.events.min(pause), ..until }, inputs, Some(trace));
            prune_trace(trace, self.detailed_events_max, shown);
            if replay.when().events < pause {
                return;
            }
        }
    }
}
