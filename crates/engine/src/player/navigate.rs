//! Moves the playhead by playing, seeking and stepping.

use super::hurry::Hurry;
use super::sentence::Narration;
use super::slices::{CatchUp, EVENTS_BETWEEN_CHECKS, has_slices, is_slice_over, slices_all_labs};
use super::{Player, SpeedMode, pace, retention};
use netsplit_sim::{EventKind, Micros, StoryRecord, Trace, When};

/// How far ahead to search for a stopping point when stepping, in simulated µs and in events.
const STEP_LOOKAHEAD_US_AND_EVENTS: (Micros, u64) = (120_000_000, 400_000);
/// The maximum number of events in a run. The limit exists because rewinding replays from a snapshot, and
/// there are only about a hundred snapshots.
const EVENTS_MAX: u64 = 50_000_000;
/// The maximum length of a tick, in seconds. Longer ticks, such as the first one after the tab has been
/// hidden, are clamped to this.
const TICK_MAX_SECONDS: f64 = 0.1;
/// The maximum number of events per tick, so that a big cluster at 100× speed doesn't freeze the page.
pub(super) const TICK_EVENTS: u64 = 40_000;
/// The minimum event budget per tick, however slow the machine is.
const TICK_EVENTS_MIN: u64 = 20;
/// The fraction of a frame that a tick can use. The rest is left for drawing.
const TICK_SHARE: f64 = 0.36;
/// The shortest frame time to assume, in seconds, so that a faster display doesn't shrink a tick's budget.
const FRAME_MIN: f64 = 1.0 / 60.0;

/// Why playback paused during a tick.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopReason {
    /// Playback did not pause.
    NotStopped,
    /// A property was violated.
    Violation,
    /// The goal was reached.
    Goal,
    /// The wait condition was met.
    WaitEnded,
    /// The scene ended.
    SceneEnd,
    /// A challenge is waiting for the reader's move.
    ReadersTurn,
    /// The run reached the maximum number of events.
    RecordingFull,
    /// Simulated time can no longer advance.
    Stuck,
}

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

impl Player {
    /// Advances playback by `seconds` of real time.
    pub fn advance_by_real_seconds(&mut self, seconds: f64) -> StopReason {
        if !self.running {
            return StopReason::NotStopped;
        }
        let met = if self.is_recording_full() { StopReason::RecordingFull } else { self.advance(seconds) };
        if met != StopReason::NotStopped {
            self.set_playing(false);
        }
        met
    }

    fn advance(&mut self, seconds: f64) -> StopReason {
        let wish = self.target_speed();
        let target = self.tick_target_time_us(seconds, wish);
        let stop = self.next_auto_pause(target);
        self.advance_playhead_to(target, target, stop.map(|(when, _)| when));
        self.finish_tick(seconds);
        self.stop_reason(stop)
    }

    /// Notes that the reader has watched for another `seconds`.
    pub(super) fn finish_tick(&mut self, seconds: f64) {
        let seconds = seconds.clamp(0.0, TICK_MAX_SECONDS);
        self.count_hurried_seconds(seconds);
        self.narrate(seconds);
    }

    /// Returns the reason, if any, to pause playback after a tick that was due to end at `stop`.
    pub(super) fn stop_reason(&self, stop: Option<(When, StopReason)>) -> StopReason {
        let met = if self.world_at_playhead.is_stuck() { StopReason::Stuck } else { StopReason::NotStopped };
        stop.filter(|(when, _)| self.is_at(*when)).map_or(met, |(_, met)| met)
    }

    /// Whether the playhead is at `when`. An event count of `u64::MAX` matches any instant at that time.
    fn is_at(&self, when: When) -> bool {
        let here = self.current_instant();
        here.at == when.at && (when.events == u64::MAX || here.events == when.events)
    }

    /// Whether the run has reached its maximum length.
    pub(super) fn is_recording_full(&self) -> bool {
        self.current_instant().events >= EVENTS_MAX
    }

    /// Returns the desired playback speed, and the simulated time (µs) at which it must be recomputed.
    pub(super) fn target_speed(&mut self) -> (f64, f64) {
        self.record_ahead();
        match self.pace {
            SpeedMode::Automatic => self.following_speed(),
            SpeedMode::Fixed(exponent) => (libm::pow(10.0, exponent), f64::INFINITY),
        }
    }

    /// Returns the simulated time (µs) reached after `seconds` of real time, easing towards the given speed.
    pub(super) fn tick_target_time_us(&mut self, seconds: f64, (factor, limit): (f64, f64)) -> f64 {
        let seconds = seconds.clamp(0.0, TICK_MAX_SECONDS) * self.haste;
        self.speed = pace::ease_speed(self.speed, factor, seconds);
        let now = self.playhead_time_us();
        self.hold_for_reading((now + seconds * self.speed * 1e6).min(limit.max(now + 1.0)), seconds)
    }

    /// Returns the furthest instant on the way to `target` that a tick can reach within the event budget.
    fn tick_limit(&self, target: f64) -> When {
        When { at: target as Micros, events: self.current_instant().events + self.event_budget }
    }

    /// Clamps `when` to the head if the time slice ran out, because it isn't yet known whether later events
    /// should pause playback.
    fn within_recorded_slice(&self, when: When) -> When {
        let branch = self.current_branch();
        if branch.is_interrupted { when.min(branch.head.when()) } else { when }
    }

    /// Returns the first instant up to `target` at which playback must pause, and the reason.
    pub(super) fn next_auto_pause(&mut self, target: f64) -> Option<(When, StopReason)> {
        let here = self.current_instant();
        let budget = self.tick_limit(target);
        self.branches[self.active].record_until(budget);
        let violation = self.current_branch().violations.iter().find(|violation| **violation > here).copied();
        let stops = [
            violation.map(|when| (when, StopReason::Violation)),
            self.next_goal_instant(here).map(|when| (when, StopReason::Goal)),
            self.next_wait_end(here).map(|when| (when, StopReason::WaitEnded)),
            self.cue().filter(|(at, _)| *at > here.at).map(|(at, why)| (When::after_all_events_at(at), why)),
        ];
        stops.into_iter().flatten().min_by_key(|(when, _)| *when).filter(|(when, _)| when.at <= budget.at)
    }

    /// Returns how far towards `target` a tick can get within the event budget, as a time in µs. Call
    /// [`Player::next_auto_pause`] first.
    pub(super) fn time_within_event_budget_us(&self, target: f64) -> f64 {
        let budget = self.within_recorded_slice(self.tick_limit(target));
        let last = self.trace().event(budget.events).filter(|event| event.at < target as Micros);
        last.map_or(target, |event| event.at as f64)
    }

    /// Moves the playhead to `stop` if given, or else towards `target` as far as the budget allows. If the
    /// playhead falls short of `wished`, playback is marked as throttled.
    pub(super) fn advance_playhead_to(&mut self, target: f64, wished: f64, stop: Option<When>) {
        let from = self.playhead_time_us();
        self.run_to(self.within_recorded_slice(stop.unwrap_or_else(|| self.tick_limit(target))));
        let there = stop.is_none() && self.current_instant().at == target as Micros;
        self.fraction = if there { target - libm::floor(target) } else { 0.0 };
        self.throttled = stop.is_none() && self.current_instant().at < wished as Micros;
        if self.throttled {
            self.speed *= (self.playhead_time_us() - from) / (wished - from).max(1.0);
        }
    }

    /// Adapts the event budget so that ticks fit their share of a frame. `ms` is how long the last tick took,
    /// and `seconds` is the length of its frame.
    pub fn adapt_event_budget(&mut self, ms: f64, seconds: f64) {
        let part = TICK_SHARE * 1_000.0 * seconds.clamp(FRAME_MIN, TICK_MAX_SECONDS);
        let slower = (self.event_budget as f64 * part / ms.max(part)) as u64;
        let next = if ms > part { slower } else { self.event_budget + self.event_budget / 8 };
        self.event_budget = next.clamp(TICK_EVENTS_MIN, TICK_EVENTS);
    }

    /// Moves the playhead to `when`. Seeking backwards replays from a snapshot, and seeking forwards
    /// continues the run.
    pub fn seek(&mut self, when: When) {
        self.move_playhead_to(when);
    }

    /// Moves the playhead to just after the last event at time `at`. A single call extends the recording by
    /// no more than the lookahead used for stepping.
    pub fn seek_time(&mut self, at: Micros) {
        let events = self.current_branch().head.when().events + STEP_LOOKAHEAD_US_AND_EVENTS.1;
        let events = events.min(EVENTS_MAX);
        self.move_playhead_to(When { at, events });
    }

    /// Moves the playhead to the end of the recording.
    pub fn seek_to_end(&mut self) {
        self.move_playhead_to(self.recording_end());
    }

    /// Pauses and moves to the next stopping point of this kind. Returns `false` if there is none within the
    /// lookahead.
    pub fn step_forward(&mut self, step: StepSize) -> bool {
        self.set_playing(false);
        // If a slow run uses up its time slice, go to the last instant recorded so far, but at least to the next event.
        let furthest = (!self.look_for_step(step)).then(|| {
            let head = self.current_branch().head.when();
            When { events: head.events.max(self.current_instant().events + 1), ..head }
        });
        let Some(when) = self.next_step_target(step).or(furthest) else { return false };
        self.move_playhead_to(when);
        true
    }

    /// Records ahead until the target of a forward step is known. Returns `false` if the time slice ends
    /// first.
    pub fn look_for_step(&mut self, step: StepSize) -> bool {
        while self.next_step_target(step).is_none() {
            if !self.extend_recording_for_step() {
                return self.is_lookahead_exhausted();
            }
        }
        true
    }

    fn is_lookahead_exhausted(&self) -> bool {
        let here = self.current_instant();
        let head = self.current_branch().last_recorded_instant();
        head.at >= here.at + STEP_LOOKAHEAD_US_AND_EVENTS.0
            || head.events >= here.events + STEP_LOOKAHEAD_US_AND_EVENTS.1
            || self.current_branch().is_stuck()
    }

    /// Runs the head a little further in search of a stopping point. Returns `false` if the lookahead or the
    /// time slice is exhausted.
    pub(super) fn extend_recording_for_step(&mut self) -> bool {
        let here = self.current_instant();
        let head = self.current_branch().last_recorded_instant();
        let branch = self.current_branch();
        let is_out_of_time = branch.is_interrupted && (head > here || branch.waits > 0) && is_slice_over();
        if is_out_of_time || self.is_lookahead_exhausted() {
            return false;
        }
        let ahead = When { at: head.at + STEP_LOOKAHEAD_US_AND_EVENTS.0 / 400, events: head.events + 2_000 };
        self.branches[self.active].record_until(ahead);
        true
    }

    /// Extends the recording to cover at least all events at or before time `at`.
    pub(super) fn record_until_time(&mut self, at: Micros) {
        self.branches[self.active].record_until(When::after_all_events_at(at));
    }

    /// Pauses and moves to the previous stopping point of this kind, or to the start if there is none.
    pub fn step_back(&mut self, step: StepSize) {
        self.set_playing(false);
        self.move_playhead_to(self.previous_step_target(step).unwrap_or_default());
    }

    pub(super) fn previous_step_target(&self, step: StepSize) -> Option<When> {
        let here = self.current_instant();
        match step {
            StepSize::Timeout => self.first_timeout((1..here.events).rev()),
            StepSize::Event => {
                self.instant_after_event(here.events.saturating_sub(u64::from(!self.after_event(here))))
            }
            StepSize::Story | StepSize::Milestone | StepSize::Mark => {
                let mut earlier = self.trace().story_lines(0..self.story_line_count_at_playhead()).rev();
                earlier.find(|(_, line)| line.when < here && is_stop(step, line)).map(|(_, line)| line.when)
            }
        }
    }

    /// Returns the instant after the first of these events in which a timer fires, as far as they are recorded.
    fn first_timeout(&self, events: impl Iterator<Item = u64>) -> Option<When> {
        let mut recorded = events.map_while(|n| Some((n, self.trace().event(n)?)));
        self.instant_after_event(recorded.find(|(_, event)| matches!(event.kind, EventKind::Timer(_)))?.0)
    }

    /// Whether time has passed since the last event.
    fn after_event(&self, here: When) -> bool {
        self.trace().event(here.events).is_some_and(|event| event.at < here.at)
    }

    /// The instant just after event `n`.
    pub fn instant_after_event(&self, n: u64) -> Option<When> {
        self.trace().event(n).map(|event| When { at: event.at, events: n })
    }

    pub(super) fn next_step_target(&self, step: StepSize) -> Option<When> {
        let here = self.current_instant();
        match step {
            StepSize::Timeout => self.first_timeout(here.events + 1..),
            StepSize::Event => self.instant_after_event(here.events + 1),
            StepSize::Story | StepSize::Milestone | StepSize::Mark => {
                let stop = |trace: &Trace| {
                    let mut later = trace.story_lines(trace.story_index_after(here)..usize::MAX);
                    later.find(|(_, line)| is_stop(step, line)).map(|(_, line)| line.when)
                };
                // In a long run, the trace around the playhead omits distant parts, but their milestones are
                // still in the trace of the whole run.
                let far =
                    || stop(self.current_branch().whole_run_trace()).filter(|_| step != StepSize::Story);
                stop(self.trace()).or_else(far)
            }
        }
    }

    /// Records far enough ahead of the playhead for the automatic speed to anticipate upcoming messages.
    fn record_ahead(&mut self) {
        let here = self.current_instant();
        let ahead = if self.lab().module().is_some() {
            pace::MODULE_LOOKAHEAD_US
        } else {
            pace::lookahead_us(self.world())
        };
        let head = self.current_branch().last_recorded_instant();
        if head.at < here.at + ahead && head.events < here.events + TICK_EVENTS {
            let events = (here.events + TICK_EVENTS).min(head.events + self.event_budget);
            let until = When { at: here.at + 2 * ahead, events };
            self.branches[self.active].record_until(until);
        }
    }

    /// Moves the playhead to `when`, restoring a snapshot to go backwards. If the head hasn't reached `when`,
    /// it is advanced first.
    pub(super) fn move_playhead_to(&mut self, when: When) {
        let branch = self.current_branch();
        let here = self.current_instant();
        let is_far = when < here || when > branch.last_recorded_instant();
        let is_costly =
            branch.has_sparse_snapshots() || branch.has_slow_events() && branch.lacks_details_at(when);
        if is_far && when < branch.head.when() && is_costly && has_slices() {
            self.catch_up = Some(CatchUp::by_replay_to(when));
            self.forget_pacing();
            self.revision += 1;
        } else {
            self.move_playhead(when, slices_all_labs());
        }
    }

    /// Moves the playhead towards `when`. If `is_sliced`, a built-in lab stops at the end of the time slice, as
    /// a program always does, and catches up later.
    pub(super) fn move_playhead(&mut self, when: When, is_sliced: bool) {
        // If a link doesn't specify an instant, it opens at the very start. There is nothing to see there, so
        // always run the first event.
        let when = When { events: when.events.max(1), ..when };
        self.fraction = 0.0;
        self.forget_pacing();
        self.status.forget();
        let here = self.current_instant();
        self.return_to_snapshot(when, |snapshot| when < here || snapshot > here);
        let is_new = self.current_branch().head.when() < when;
        let is_unfinished = if is_sliced && !self.current_branch().has_slow_events() {
            !self.run_for_slice(when)
        } else {
            self.run_to(when);
            is_new && self.current_branch().is_interrupted
        };
        self.catch_up = is_unfinished.then(|| CatchUp::to(when));
        self.revision += 1;
    }

    fn forget_pacing(&mut self) {
        self.speed = 0.0;
        self.key_moment = None;
        self.narration = Narration::default();
        self.hurry = Hurry::default();
    }

    /// Runs a built-in lab towards `when` until the time slice ends. Returns whether it has arrived.
    pub(super) fn run_for_slice(&mut self, when: When) -> bool {
        let has_arrived = loop {
            let events = self.current_instant().events + EVENTS_BETWEEN_CHECKS;
            self.run_world_to(When { events: when.events.min(events), ..when });
            let has_arrived = when.events <= events || self.current_instant().events < events;
            if has_arrived || is_slice_over() {
                break has_arrived;
            }
        };
        self.rebuild_frame();
        has_arrived
    }

    /// Runs the displayed world forward to `when`, and updates the frame if anything has happened.
    pub(super) fn run_to(&mut self, when: When) {
        let before = (self.world_at_playhead.when().events, self.inputs_at_playhead);
        self.run_world_to(when);
        let edge = self.current_instant();
        if before != (edge.events, self.inputs_at_playhead)
            || self.frame.when.at > edge.at
            || self.frame.nodes.is_empty()
        {
            self.rebuild_frame();
        }
    }

    /// Runs the displayed world forward to `when`. The caller must update the frame.
    pub(super) fn run_world_to(&mut self, when: When) {
        let branch = &mut self.branches[self.active];
        let goes_to_head = branch.head.when() <= when;
        if branch.head.when() < when {
            branch.cursor = when;
            branch.simulate_until(when);
        }
        // Avoid running slow events twice where possible.
        if !branch.has_slow_events() {
            self.replay(when);
        } else if goes_to_head {
            self.world_at_playhead = branch.head.fork();
            self.inputs_at_playhead = branch.head_inputs;
        } else {
            let here = self.current_instant();
            self.return_to_snapshot(when, |snapshot| snapshot > here);
            self.replay(when);
        }
        let edge = self.current_instant();
        let branch = &mut self.branches[self.active];
        branch.recording_end = branch.recording_end.max(edge);
        branch.cursor = edge;
        branch.rerecord_pruned_details();
    }

    /// Applies the inputs that are due at the playhead.
    pub(super) fn apply_due_inputs(&mut self) {
        let when = self.current_instant();
        self.branches[self.active].simulate_until(when);
        self.replay(when);
        let edge = self.current_instant();
        let branch = &mut self.branches[self.active];
        branch.recording_end = edge;
        branch.cursor = edge;
    }

    /// Replays the displayed world up to `when` without recording a trace.
    fn replay(&mut self, when: When) {
        let branch = &self.branches[self.active];
        let inputs = &branch.inputs[..branch.head_inputs];
        retention::replay_inputs_until(
            &mut *self.world_at_playhead,
            &mut self.inputs_at_playhead,
            inputs,
            when,
            None,
        );
        self.world_at_playhead.prune_operations(branch.client_operations_max());
    }
}

fn is_stop(step: StepSize, line: &StoryRecord) -> bool {
    let line = &line.line;
    // Lines that describe inputs have ids starting with `world.` (see `crates/sim/src/world/inputs.rs`).
    step == StepSize::Story
        || line.milestone.is_some()
        || step == StepSize::Mark && line.id.starts_with("world.")
}
