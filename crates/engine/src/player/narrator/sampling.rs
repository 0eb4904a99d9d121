//! The states that a run has been through, which colour the timeline.
//!
//! The playhead skips most of a run that is opened from a link, so the log has a replay of its own, which advances
//! in small steps. It samples the state around every fault and at growing intervals after it, and finds the time of
//! a change by bisection. A state that comes and goes between two samples is missed.

use super::memory::bytes_of;
use super::retention::replay_inputs_until;
use super::{Branch, Player};
use crate::status::service_status;
use netsplit_sim::{Input, MS, Micros, SWARM_THRESHOLD, ServiceState, Sim, When};

/// Beyond this many changes, the oldest are forgotten.
const CHANGES_MAX: usize = 256;
const EVENTS_PER_STEP: u64 = 300;
/// The memory budget has no room for another copy of a world that is larger than this.
const WORLD_BYTES_MAX: usize = 10_000_000;
/// A long, uneventful run is sampled about this many times.
const SAMPLES_PER_RUN: u64 = 100;
/// In a short run, the time between samples grows to this many message delays.
const CALM_DELAYS: u64 = 10;

/// A time during which the service stayed in one state. Violations are left out, because they never end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    pub state: ServiceState,
    pub from: Micros,
    pub until: Micros,
}

#[derive(Default)]
pub(super) struct StatusLog {
    changes: Vec<(Micros, ServiceState)>,
    sampled_at: Option<Micros>,
    /// The end of the last stretch. During playback it runs ahead of the samples, as long as the status agrees.
    known_until: Micros,
    /// During a bisection, a time at which the state is known to be different.
    changed_by: Option<Micros>,
    /// A world, and the number of inputs that it has received.
    replay: Option<(Box<dyn Sim>, usize)>,
}

impl StatusLog {
    /// Returns the part of the log that lies before the time `at`.
    pub fn before(&self, at: Micros) -> Self {
        let changes: Vec<_> = self.changes.iter().copied().filter(|(from, _)| *from < at).collect();
        let sampled_at = self.sampled_at.min(at.checked_sub(1)).filter(|_| !changes.is_empty());
        let known_until = sampled_at.map_or(0, |_| self.known_until.min(at));
        StatusLog { changes, sampled_at, known_until, ..StatusLog::default() }
    }

    pub fn free_replay(&mut self) {
        self.replay = None;
    }

    fn state(&self) -> Option<ServiceState> {
        self.changes.last().map(|(_, state)| *state)
    }

    /// Adds a sample, unless it shows a change whose time isn't yet known to within `precision` µs.
    fn add(&mut self, at: Micros, state: ServiceState, precision: Micros) {
        if self.state() != Some(state) {
            if self.sampled_at.is_some_and(|last| at - last > precision) {
                self.changed_by = Some(at);
                return;
            }
            self.changes.drain(..(self.changes.len() + 1).saturating_sub(CHANGES_MAX));
            self.changes.push((at, state));
            self.changed_by = None;
        }
        self.changed_by.take_if(|by| *by <= at);
        self.sampled_at = Some(at);
        self.known_until = self.known_until.max(at);
    }
}

/// Whether an input begins or ends a fault, or changes a setting.
pub(super) fn is_disturbance(input: &Input) -> bool {
    input.command().is_none() && !matches!(input, Input::Hold(_) | Input::Deliver(_) | Input::Reseed(_))
}

impl Branch {
    /// Returns how exactly the time of a change is found, in µs. Bisection goes back to a snapshot again and again,
    /// so it is left out where that is slow.
    fn sample_precision(&self) -> Micros {
        let is_swarm = self.titles.len() > SWARM_THRESHOLD;
        if is_swarm || self.has_slow_replays() || self.has_sparse_snapshots() { Micros::MAX } else { MS }
    }

    fn next_sample_time(&self) -> Micros {
        let log = &self.status_log;
        let Some(last) = log.sampled_at else { return 0 };
        if let Some(by) = log.changed_by {
            return if by - last > self.sample_precision() { last.midpoint(by) } else { by };
        }
        let (earlier, later) =
            self.inputs.split_at(self.inputs.partition_point(|timed| timed.when.at <= last));
        let disturbed_at =
            earlier.iter().rfind(|timed| is_disturbance(&timed.input)).map(|timed| timed.when.at);
        let calm = last - disturbed_at.max(log.changes.last().map(|(at, _)| *at)).unwrap_or(0);
        let shortest = self.head.network_config().delay_max.clamp(5 * MS, 50 * MS);
        let longest = (self.recording_end.at / SAMPLES_PER_RUN).max(CALM_DELAYS * shortest);
        let regular = last + (calm / 4).clamp(shortest, longest);
        let mut due = later.iter().take_while(|timed| timed.when.at <= regular);
        // A sample just before the input shows whether a change is that input's doing.
        due.find(|timed| is_disturbance(&timed.input))
            .map_or(regular, |timed| (timed.when.at - 1).max(last + 1))
    }

    /// Replays a few events towards the time `at`, and takes the sample if the replay gets there.
    fn work_towards_sample(&mut self, at: Micros) {
        let replay = self.status_log.replay.take();
        let snapshot = self.last_snapshot(|snapshot| snapshot.world.when().at < at);
        let (mut world, mut seen) = replay
            .filter(|(world, _)| world.when() >= snapshot.world.when() && world.when().at <= at)
            .unwrap_or_else(|| (snapshot.world.fork(), snapshot.inputs));
        let pause = world.when().events + if self.has_slow_replays() { 1 } else { EVENTS_PER_STEP };
        let until = When { at, events: pause.min(self.recording_end.events) };
        replay_inputs_until(&mut *world, &mut seen, &self.inputs[..self.head_inputs], until, None);
        world.prune_operations(self.client_operations_max());
        if world.when().events < pause {
            let state = service_status(&*world).state;
            let precision = self.sample_precision();
            self.status_log.add(at, state, precision);
        }
        self.status_log.replay = Some((world, seen));
    }
}

impl Player {
    /// Does a small step of the work behind [`Player::stretches`]. Returns `false` if there is nothing to do.
    pub fn extend_status_log(&mut self) -> bool {
        if self.is_status_hidden() || self.is_catching_up() || bytes_of(self.world()) > WORLD_BYTES_MAX {
            self.branches[self.active].status_log.free_replay();
            return false;
        }
        let branch = self.current_branch();
        let end = self.recording_end().at;
        if branch.status_log.sampled_at >= Some(end) || branch.head.when().at < end {
            return false;
        }
        let at = branch.next_sample_time();
        let can_wait = at > end
            && self.is_playing()
            && self.status_report().map(|report| report.service.state) == branch.status_log.state();
        let branch = &mut self.branches[self.active];
        if can_wait {
            branch.status_log.known_until = end;
        } else {
            branch.work_towards_sample(at.min(end));
        }
        !can_wait
    }

    /// Whether a visible part of the timeline has no colour yet, in a run that is cheap enough to catch up with.
    pub(crate) fn is_status_log_behind(&self) -> bool {
        let branch = self.current_branch();
        let end = self.recording_end().at;
        branch.sample_precision() < Micros::MAX && branch.status_log.known_until < end - end / SAMPLES_PER_RUN
    }

    /// Returns the states of the recording in order, as far as they have been worked out.
    pub fn stretches(&self) -> Vec<Stretch> {
        if self.is_status_hidden() {
            return Vec::new();
        }
        let log = &self.current_branch().status_log;
        let ends = log.changes.iter().skip(1).map(|(at, _)| *at).chain([log.known_until]);
        log.changes.iter().zip(ends).map(|(&(from, state), until)| Stretch { state, from, until }).collect()
    }
}
