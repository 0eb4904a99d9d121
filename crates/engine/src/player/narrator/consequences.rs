//! Finds the consequences of a fault or a repair: the kinds of line that the run wouldn't have without it.

use super::beat::is_cheap_to_replay;
use crate::player::input_kinds::is_disturbance;
use crate::player::pace::mean_delay;
use crate::player::timeline::Timeline;
use netsplit_sim::{EventKind, Micros, RunOutcome, StoryLine, StoryRecord, Trace, When};

/// How far ahead to look, in mean delays and in events.
const HORIZON_MEAN_DELAYS: f64 = 400.0;
const HORIZON_EVENTS: u64 = 4_000;
/// With long timeouts, the horizon is this many of them instead.
const HORIZON_TIMEOUTS: u64 = 3;
/// How many of one fault's milestones are told.
const MILESTONES_MAX: usize = 3;

/// The consequences that have yet to be told.
#[derive(Default)]
pub struct Consequences {
    /// The ids of their lines.
    ids: Vec<&'static str>,
    horizon: When,
}

impl Consequences {
    /// Adds the consequences of the fault whose line has the index `fault`.
    pub fn expect(&mut self, timeline: &mut Timeline, fault: usize) {
        let world = timeline.world();
        let branch = timeline.current_branch();
        if !is_cheap_to_replay(timeline) || branch.has_sparse_snapshots() {
            return;
        }
        let Some(when) = timeline.trace().story.get(fault).map(|told| told.when) else { return };
        let time = ((HORIZON_MEAN_DELAYS * mean_delay(world)) as Micros)
            .max(HORIZON_TIMEOUTS * world.longest_timeout());
        let later = branch.inputs.iter().find(|it| it.when.at > when.at && is_disturbance(&it.input));
        let at = later.map_or(Micros::MAX, |it| it.when.at).min(when.at + time);
        let horizon = When { at, events: when.events + HORIZON_EVENTS };
        timeline.record_until(horizon);

        let (usual, end) = lines_without_faults_at(timeline, when.at, horizon);
        let trace = timeline.trace();
        let lines = trace.story_lines(fault..usize::MAX).map(|(_, told)| told);
        let lines = lines.take_while(|told| told.when.at <= end && told.when.events <= horizon.events);
        // An earlier fault's consequences can still be to come, with or without this one.
        let caused = lines.filter(|told| self.ids.contains(&told.line.id) || !usual.contains(&told.line.id));
        self.ids = worth_telling(trace, &caused.filter(|told| told.event.is_some()).collect::<Vec<_>>());
        self.horizon = horizon;
    }

    pub fn include(&self, told: &StoryRecord) -> bool {
        told.when.at <= self.horizon.at && self.ids.contains(&told.line.id)
    }

    /// Notes that a line has been told, and returns whether it was a consequence.
    pub fn remove(&mut self, told: &StoryRecord) -> bool {
        let is_included = self.include(told);
        self.ids.retain(|id| *id != told.line.id);
        is_included
    }

    /// Returns the time of the next consequence. The reader's request can have changed the future since the fault.
    pub fn next_time(&mut self, timeline: &mut Timeline) -> Option<Micros> {
        self.ids.first()?;
        timeline.record_until(self.horizon);
        let lines = timeline.trace().story_lines(timeline.story_line_count_at_playhead()..usize::MAX);
        let mut lines = lines.map(|(_, told)| told).take_while(|told| told.when.at <= self.horizon.at);
        lines.find(|told| self.include(told)).map(|told| told.when.at)
    }
}

/// Returns the ids of the first milestones, of the timeout that leads to them, and of the first timeout after them.
/// Without any of these, the first line will do.
fn worth_telling(trace: &Trace, caused: &[&StoryRecord]) -> Vec<&'static str> {
    let mut chosen: Vec<&StoryLine> = Vec::new();
    let mut last_timeout = None;
    for StoryRecord { line, event, .. } in caused {
        let is_timeout =
            event.and_then(|it| trace.event(it)).is_some_and(|it| matches!(it.kind, EventKind::Timer(_)));
        let milestones = chosen.iter().filter(|it| it.milestone.is_some());
        if line.milestone.is_some() {
            if milestones.count() < MILESTONES_MAX && chosen.iter().all(|it| it.milestone != line.milestone) {
                chosen.push(line);
                last_timeout = None;
            }
        } else if is_timeout && chosen.is_empty() {
            chosen.push(line);
        } else if is_timeout && chosen.iter().all(|it| it.id != line.id) {
            last_timeout = last_timeout.or(Some(line));
        }
    }
    chosen.extend(last_timeout.or(caused.first().map(|told| &told.line).filter(|_| chosen.is_empty())));
    chosen.iter().map(|line| line.id).collect()
}

/// Replays the run without the faults at the time `at` (µs). Returns the ids of the lines that follow, and the time
/// up to which it has looked.
fn lines_without_faults_at(timeline: &Timeline, at: Micros, horizon: When) -> (Vec<&'static str>, Micros) {
    let branch = timeline.current_branch();
    let inputs = branch.recorded_inputs();
    let place = inputs.iter().position(|it| it.when.at == at && is_disturbance(&it.input));
    let (earlier, later) = inputs.split_at(place.unwrap_or(inputs.len()));
    let mut replay =
        branch.snapshots.last(|it| it.inputs <= earlier.len() && it.world.when().at <= at).replay();
    replay.run_until(later.first().map_or(When::after_all_events_at(at), |it| it.when), earlier, None);

    let world = &mut replay.world;
    let mut trace = Trace::default();
    // The events differ from here on, so inputs go by their time alone.
    let requests =
        later.iter().take_while(|it| it.when.at < horizon.at).filter(|it| !is_disturbance(&it.input));
    for (at, input) in requests.map(|it| (it.when.at, Some(&it.input))).chain([(horizon.at, None)]) {
        while world.run(When { at, ..horizon }, Some(&mut trace)) == RunOutcome::Violated {}
        let Some(input) = input.filter(|_| world.when().at == at) else { break };
        // A request that no longer fits is left out.
        let _ = world.apply_input(input, Some(&mut trace));
    }
    let mut ids: Vec<_> = trace.story.iter().map(|told| told.line.id).collect();
    ids.sort_unstable();
    ids.dedup();
    (ids, world.when().at)
}
