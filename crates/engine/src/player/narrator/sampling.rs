//! Finds the states that a run has been through, which colour the timeline.
//!
//! The playhead skips most of a run that is opened from a link, so the log has a replay of its own, which advances
//! in small steps. It samples the state around every fault and at growing intervals after it, and finds the time of
//! a change by bisection. A state that comes and goes between two samples is missed.

use crate::player::input_kinds::is_disturbance;
use crate::player::timeline::{Branch, Timeline, bytes_of};
use crate::status::service_status_without_remedy;
use netsplit_sim::{Input, MS, Micros, SWARM_THRESHOLD, TimedInput, When};

const EVENTS_PER_STEP: u64 = 300;
/// The memory budget has no room for another copy of a world that is larger than this.
const WORLD_BYTES_MAX: usize = 10_000_000;
/// A long, uneventful run is sampled about this many times.
const SAMPLES_PER_RUN: u64 = 100;
/// In a short run, the time between samples grows to this many message delays.
const CALM_DELAYS: u64 = 10;

pub fn is_affordable(timeline: &Timeline) -> bool {
    !timeline.is_catching_up() && bytes_of(timeline.world()) <= WORLD_BYTES_MAX
}

/// Whether a visible part of the timeline has no colour yet, in a run that is cheap enough to catch up with.
pub fn is_status_log_behind(timeline: &Timeline) -> bool {
    let branch = timeline.current_branch();
    let end = timeline.recording_end().at;
    precision(branch) < Micros::MAX && branch.status_log.known_until < end - end / SAMPLES_PER_RUN
}

/// Returns how exactly the time of a change is found, in µs. Bisection goes back to a snapshot again and again,
/// so it is left out where that is slow.
fn precision(branch: &Branch) -> Micros {
    let is_swarm = branch.titles.len() > SWARM_THRESHOLD;
    if is_swarm || branch.has_slow_replays() || branch.has_sparse_snapshots() { Micros::MAX } else { MS }
}

/// Returns the time of the next sample, which can lie beyond the recording, unless all of the recording has
/// been sampled.
pub fn next_sample_time(timeline: &Timeline) -> Option<Micros> {
    let branch = timeline.current_branch();
    let end = timeline.recording_end().at;
    let log = &branch.status_log;
    if log.sampled_at >= Some(end) || branch.head.when().at < end {
        return None;
    }
    let Some(last) = log.sampled_at else { return Some(0) };
    if let Some(by) = log.changed_by {
        return Some(if by - last > precision(branch) { last.midpoint(by) } else { by });
    }
    let (earlier, later) =
        branch.inputs.split_at(branch.inputs.partition_point(|timed| timed.when.at <= last));
    // A request can change the state too, as when it starts an election.
    let is_notable =
        |timed: &&TimedInput| is_disturbance(&timed.input) || matches!(timed.input, Input::Command { .. });
    let disturbed_at = earlier.iter().rfind(is_notable).map(|timed| timed.when.at);
    let calm = last - disturbed_at.max(log.last_change().map(|(at, _)| at)).unwrap_or(0);
    let shortest = branch.head.world.network_config().delay_max.clamp(5 * MS, 50 * MS);
    let longest = (end / SAMPLES_PER_RUN).max(CALM_DELAYS * shortest);
    let regular = last + (calm / 4).clamp(shortest, longest);
    let mut due = later.iter().take_while(|timed| timed.when.at <= regular);
    // A sample just before the input shows whether a change is that input's doing.
    let disturbance = due.find(is_notable);
    Some(disturbance.map_or(regular, |timed| (timed.when.at - 1).max(last + 1)))
}

/// Replays a few events towards the time `at`, and takes the sample if the replay gets there.
pub fn work_towards_sample(timeline: &mut Timeline, at: Micros) {
    let end = timeline.recording_end();
    let branch = timeline.branches.current_mut();
    let snapshot = branch.snapshots.last(|snapshot| snapshot.world.when().at < at);
    let unfinished = branch.status_log.replay.take();
    let mut replay = unfinished
        .filter(|replay| replay.when() >= snapshot.world.when() && replay.when().at <= at)
        .unwrap_or_else(|| snapshot.replay());
    let pause = replay.when().events + if branch.has_slow_replays() { 1 } else { EVENTS_PER_STEP };
    replay.run_until(When { at, events: pause.min(end.events) }, branch.recorded_inputs(), None);
    replay.world.prune_operations(branch.traces.client_operations_max());
    if replay.when().events < pause {
        let precision = precision(branch);
        branch.status_log.add(at, service_status_without_remedy(&*replay.world).state, precision);
    }
    branch.status_log.replay = Some(replay);
}
