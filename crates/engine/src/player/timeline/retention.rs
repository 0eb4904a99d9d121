//! Limits how much of a run is kept in full detail, and restores pruned details by replaying from a snapshot.

use super::Player;
use super::branch::{Branch, Snapshot};
use super::memory::INACTIVE_BRANCHES_BYTES;
use super::slices::{EVENTS_BETWEEN_CHECKS, is_slice_over};
use crate::lab::Lab;
use netsplit_sim::{RunOutcome, Sim, TimedInput, Trace, When};

/// The maximum number of events whose details are kept. At this limit, the events, their messages and their
/// lines in the story take about 60 MB.
const DETAILED_EVENTS_MAX: u64 = 100_000;
/// The same for a module, whose processes need most of the memory.
const DETAILED_MODULE_EVENTS_MAX: u64 = 20_000;
/// The number of events before the playhead whose details are needed for drawing.
const DETAILED_EVENTS_BEFORE_PLAYHEAD: u64 = 10_000;
/// The number of events after the playhead whose details are kept.
const DETAILED_EVENTS_AFTER_PLAYHEAD: u64 = 5_000;

pub(super) fn detailed_events_max(lab: &Lab) -> u64 {
    match (lab.program(), lab.module()) {
        // A program's step budget keeps its run short, and re-recording it would be expensive.
        (Some(_), _) => u64::MAX,
        (_, Some(_)) => DETAILED_MODULE_EVENTS_MAX,
        _ => DETAILED_EVENTS_MAX,
    }
}

/// A section of a run that is being recorded again to restore its pruned details.
pub(super) struct RerecordedTraceSection {
    pub(super) trace: Trace,
    world: Box<dyn Sim>,
    /// The number of inputs that `world` has already received.
    inputs: usize,
}

/// A replay from a distant snapshot, which runs out of sight and takes several time slices. In a large world,
/// each stage needs at least one slice of its own.
pub(super) enum DistantReplay {
    /// On its way to the target. If the details there have been pruned, it records them again.
    Running { section: RerecordedTraceSection, is_recording: bool },
    /// `world` is at the target, having received `inputs` inputs. `section` goes on to record the details after it.
    Arrived { world: Box<dyn Sim>, inputs: usize, section: Option<RerecordedTraceSection> },
    /// The playhead has moved, and its previous world has yet to be freed.
    Shown(Box<dyn Sim>),
}

impl RerecordedTraceSection {
    /// Begins at `snapshot`. `whole` is the trace of the whole run.
    fn new(snapshot: &Snapshot, whole: &Trace) -> Self {
        let mut trace = snapshot.trace.clone();
        trace.copy_earlier_milestones_and_inputs(whole);
        snapshot.world.truncate_trace(&mut trace);
        RerecordedTraceSection { trace, world: snapshot.world.fork(), inputs: snapshot.inputs }
    }

    fn record_until(&mut self, until: When, inputs: &[TimedInput]) {
        replay_inputs_until(&mut *self.world, &mut self.inputs, inputs, until, Some(&mut self.trace));
    }
}

/// Replays the recorded inputs up to `until`. `seen` counts the inputs that the world has already received.
pub(super) fn replay_inputs_until(
    world: &mut dyn Sim,
    seen: &mut usize,
    inputs: &[TimedInput],
    until: When,
    mut trace: Option<&mut Trace>,
) {
    loop {
        // An input can itself count as an event, and any input right after it belongs to the same instant.
        let until = until.max(world.when());
        // If such an input has passed the event limit, the clock must still not skip the next input.
        let until = When { events: until.events.max(world.when().events), ..until };
        let next = inputs.get(*seen).filter(|next| next.when <= until && next.when.events <= until.events);
        let goal = next.map_or(until, |next| next.when);
        while world.run(goal, trace.as_deref_mut()) == RunOutcome::Violated {}
        let Some(next) = next else { return };
        let _ = world.apply_input(&next.input, trace.as_deref_mut());
        *seen += 1;
    }
}

/// Returns whether the trace has all the details needed for drawing when the playhead is at event number
/// `events`.
fn has_details_around(trace: &Trace, events: u64) -> bool {
    trace.events.first_kept_index() as u64 <= events.saturating_sub(DETAILED_EVENTS_BEFORE_PLAYHEAD)
}

/// Prunes the oldest details when there are too many, but keeps those needed to draw the instant shown.
fn prune_trace(trace: &mut Trace, kept: u64, shown: When) {
    let first = trace.events.first_kept_index() as u64;
    let len = trace.events.len() as u64;
    if len - first > kept.saturating_add(kept / 4) {
        trace.prune_before_event(
            (len - kept).min(shown.events.saturating_sub(DETAILED_EVENTS_BEFORE_PLAYHEAD)),
        );
    }
}

impl Branch {
    /// Returns the trace that has full details around the playhead.
    pub(super) fn trace_around_playhead(&self) -> &Trace {
        self.replayed.as_ref().map_or(&self.recorded, |replayed| &replayed.trace)
    }

    /// Returns the trace of the whole run. The details of its earliest events might have been pruned.
    pub fn whole_run_trace(&self) -> &Trace {
        &self.recorded
    }

    /// Returns whether the run is stuck, so that time can't advance past the end of the recording.
    pub(super) fn is_stuck(&self) -> bool {
        self.replayed.is_none() && self.head.is_stuck()
    }

    /// Returns the last instant in the trace around the playhead.
    pub(super) fn last_recorded_instant(&self) -> When {
        self.replayed.as_ref().map_or(self.head.when(), |replayed| replayed.world.when())
    }

    /// Extends the trace around the playhead to at least `until`, or as far as the run can go.
    pub(super) fn record_until(&mut self, until: When) {
        if self.replayed.is_none() || until > self.head.when() {
            self.simulate_until(until);
        }
        let until = until.min(self.head.when());
        let stretch = self.events_between_prunings();
        while let Some(replayed) = &mut self.replayed {
            let pause = replayed.world.when().events.saturating_add(stretch);
            let piece = When { events: until.events.min(pause), ..until };
            replayed.record_until(piece, &self.inputs[..self.head_inputs]);
            prune_trace(&mut replayed.trace, self.detailed_events_max, self.cursor);
            if replayed.world.when().events < pause {
                return;
            }
        }
    }

    /// The number of events between one pruning check and the next.
    fn events_between_prunings(&self) -> u64 {
        self.detailed_events_max / 4 + 1
    }

    /// The maximum number of client operations that a world keeps.
    pub(super) fn client_operations_max(&self) -> usize {
        usize::try_from(self.detailed_events_max / 20).unwrap_or(usize::MAX)
    }

    /// Prunes the oldest details when there are too many. Returns the event count at which to check again.
    pub(super) fn prune_old_details(&mut self) -> u64 {
        prune_trace(&mut self.recorded, self.detailed_events_max, self.cursor);
        self.head.prune_operations(self.client_operations_max());
        self.head.when().events.saturating_add(self.events_between_prunings())
    }

    /// Replays from a snapshot if the details around the playhead have been pruned.
    pub(super) fn rerecord_pruned_details(&mut self) {
        let shown = self.cursor.events;
        if has_details_around(&self.recorded, shown) {
            self.replayed = None;
            return;
        }
        let from = shown.saturating_sub(DETAILED_EVENTS_BEFORE_PLAYHEAD);
        let snapshot = self.last_snapshot(|snapshot| snapshot.world.when().events <= from);
        let near = |replayed: &RerecordedTraceSection| {
            has_details_around(&replayed.trace, shown) && replayed.world.when() >= snapshot.world.when()
        };
        if !self.replayed.as_ref().is_some_and(near) {
            self.replayed = Some(RerecordedTraceSection::new(snapshot, &self.recorded));
        }
        self.record_until(self.cursor);
        let head = self.head.when();
        self.record_until(When { events: head.events.min(shown + DETAILED_EVENTS_AFTER_PLAYHEAD), ..head });
    }

    /// Whether the details around `target` have been pruned.
    pub(super) fn lacks_details_at(&self, target: When) -> bool {
        let has_details = |trace: &Trace| {
            let first = trace.events.first_kept_index() as u64;
            let is_earlier = |n| trace.event(n).is_some_and(|event| event.at < target.at);
            first == 0 || is_earlier(first + DETAILED_EVENTS_BEFORE_PLAYHEAD)
        };
        let is_near = target <= self.last_recorded_instant() && has_details(self.trace_around_playhead());
        !is_near && !has_details(&self.recorded)
    }

    fn start_distant_replay(&self, target: When) -> DistantReplay {
        let is_recording = self.lacks_details_at(target);
        let mut snapshot = self.last_snapshot(|snapshot| snapshot.reached_from <= target);
        // The target might come too soon after that snapshot to have enough details before it.
        if is_recording {
            let from = snapshot.world.when().events.saturating_sub(DETAILED_EVENTS_BEFORE_PLAYHEAD);
            snapshot = self.last_snapshot(|snapshot| snapshot.world.when().events <= from);
        }
        DistantReplay::Running {
            section: RerecordedTraceSection::new(snapshot, &self.recorded),
            is_recording,
        }
    }

    /// Runs `section` towards `target` until the time slice ends. Returns whether it has arrived. Details are kept
    /// for drawing the instant `shown`, which is at most `target`.
    fn replay_for_slice(
        &self,
        section: &mut RerecordedTraceSection,
        is_recording: bool,
        target: When,
        shown: When,
    ) -> bool {
        let RerecordedTraceSection { trace, world, inputs: seen } = section;
        loop {
            let events = world.when().events + EVENTS_BETWEEN_CHECKS;
            let piece = When { events: target.events.min(events), ..target };
            let inputs = &self.inputs[..self.head_inputs];
            replay_inputs_until(&mut **world, seen, inputs, piece, is_recording.then_some(&mut *trace));
            prune_trace(trace, 2 * DETAILED_EVENTS_BEFORE_PLAYHEAD, world.when().min(shown));
            world.prune_operations(self.client_operations_max());
            let has_arrived = target.events <= events || world.when().events < events;
            if has_arrived || is_slice_over() {
                return has_arrived;
            }
        }
    }

    /// Frees the details of an inactive branch, unless they fit into `room` (measured in events). Freed
    /// details are restored when the user returns to the branch. Returns the remaining room.
    fn shrink(&mut self, room: u64) -> u64 {
        self.status_log.free_replay();
        self.replayed = None;
        let events = (self.recorded.events.len() - self.recorded.events.first_kept_index()) as u64;
        if events > room {
            self.recorded.prune_before_event(u64::MAX);
            let mut places = 0..;
            self.snapshots.retain(|_| places.next().is_none_or(|place: usize| place.is_multiple_of(4)));
        }
        room.checked_sub(events).unwrap_or(room)
    }
}

impl Player {
    /// Starts or continues a replay to `target` until the time slice ends. Returns `true` once the playhead is there
    /// and the replay is over.
    pub(super) fn replay_for_slice(&mut self, unfinished: &mut Option<DistantReplay>, target: When) -> bool {
        // A seek always runs the first event.
        let target = When { events: target.events.max(1), ..target };
        let mut replay =
            unfinished.take().unwrap_or_else(|| self.current_branch().start_distant_replay(target));
        loop {
            let Some(next) = self.advance_replay(replay, target) else { return true };
            replay = next;
            // The page draws the new instant before it does anything else.
            if is_slice_over() || matches!(replay, DistantReplay::Shown(_)) {
                *unfinished = Some(replay);
                return false;
            }
        }
    }

    fn advance_replay(&mut self, replay: DistantReplay, target: When) -> Option<DistantReplay> {
        let branch = self.current_branch();
        match replay {
            DistantReplay::Running { mut section, is_recording } => {
                Some(if !branch.replay_for_slice(&mut section, is_recording, target, target) {
                    DistantReplay::Running { section, is_recording }
                } else if is_recording {
                    DistantReplay::Arrived {
                        world: section.world.fork(),
                        inputs: section.inputs,
                        section: Some(section),
                    }
                } else {
                    DistantReplay::Arrived { world: section.world, inputs: section.inputs, section: None }
                })
            }
            DistantReplay::Arrived { world, inputs, mut section } => {
                let shown = world.when();
                let head = branch.head.when();
                let end =
                    When { events: head.events.min(shown.events + DETAILED_EVENTS_AFTER_PLAYHEAD), ..head };
                let is_recorded =
                    section.as_mut().is_none_or(|section| branch.replay_for_slice(section, true, end, shown));
                if !is_recorded {
                    return Some(DistantReplay::Arrived { world, inputs, section });
                }
                let previous = self.show_world(world, inputs);
                if section.is_some() {
                    self.branches[self.active].replayed = section;
                }
                self.move_playhead(self.current_instant(), false);
                Some(DistantReplay::Shown(previous))
            }
            DistantReplay::Shown(previous) => {
                drop(previous);
                None
            }
        }
    }

    /// Sets the maximum number of events whose details are kept in the current branch. In a long run, the
    /// oldest details are pruned.
    pub fn set_detailed_events_max(&mut self, events: u64) {
        self.branches[self.active].detailed_events_max = events;
    }

    /// Shrinks the inactive branches so that their combined details don't exceed the limit for the active
    /// branch, and their worlds fit into their share of the memory. The newest branches keep the most.
    pub(super) fn shrink_inactive_branches(&mut self) {
        let (mut events, mut bytes) = match self.current_branch().setup.lab.module() {
            Some(_) => (DETAILED_MODULE_EVENTS_MAX / 2, INACTIVE_BRANCHES_BYTES / 2),
            None => (DETAILED_EVENTS_MAX, INACTIVE_BRANCHES_BYTES),
        };
        for number in (0..self.branches.len()).rev().filter(|number| *number != self.active) {
            let memo_bytes = self.branches[number].memo_bytes_beyond(&self.branches[self.active]);
            let branch = &mut self.branches[number];
            events = branch.shrink(events);
            bytes = branch.free_worlds_beyond(bytes, memo_bytes);
            // The worlds in the undo history would keep the memo alive.
            if branch.is_freed() && branch.has_slow_events() {
                let last = self.undo.iter().rposition(|undo| undo.branch == number && undo.before.is_some());
                self.undo.drain(..last.map_or(0, |place| place + 1));
            }
        }
    }
}
