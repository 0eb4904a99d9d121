//! The saved worlds from which a branch is replayed. The longer a run gets, the further apart they lie.

use super::memory::{bytes_of, snapshot_bytes_max};
use super::replay::Replay;
use netsplit_sim::{Sim, Trace, When};
use std::rc::Rc;

/// The initial number of events between snapshots. The spacing doubles whenever there are too many snapshots.
const SNAPSHOT_EVENTS: u64 = 1_000;
/// The initial snapshot spacing in [steps](Sim::steps_taken), for protocols that count steps. This
/// corresponds to about a hundred ordinary events, or a single slow one.
const SNAPSHOT_STEPS: u64 = 1_500_000;
/// The minimum number of events between snapshots, per node. In a swarm, a snapshot costs as much as
/// thousands of events.
const SNAPSHOT_EVENTS_A_NODE: u64 = 2;
/// The maximum number of snapshots per branch. Large worlds get fewer (`memory.rs`).
const SNAPSHOTS_MAX: usize = 128;
/// If snapshots are more events apart than this, replaying from one of them takes several frames.
const SPARSE_SNAPSHOT_EVENTS: u64 = 50_000;

/// A saved world state to replay from.
#[derive(Clone)]
pub struct Snapshot {
    pub world: Rc<dyn Sim>,
    /// The number of inputs applied to `world`.
    pub inputs: usize,
    /// The earliest seek target for which this snapshot can be used. Back-to-back inputs are replayed as a
    /// group, so this is the instant at which the group began.
    pub reached_from: When,
    /// An empty continuation trace, used to re-record the run from this snapshot.
    pub trace: Trace,
}

impl Snapshot {
    pub fn replay(&self) -> Replay {
        Replay { world: self.world.fork(), inputs: self.inputs }
    }
}

/// A branch's snapshots in order. The first is the start of the run.
#[derive(Clone)]
pub struct Snapshots {
    all: Vec<Snapshot>,
    events_between: u64,
    steps_between: u64,
}

impl Snapshots {
    pub fn new(start: &dyn Sim) -> Self {
        let nodes = start.node_names().len() as u64;
        let start = Snapshot {
            world: Rc::from(start.fork()),
            inputs: 0,
            reached_from: When::default(),
            trace: Trace::default(),
        };
        Snapshots {
            all: vec![start],
            events_between: SNAPSHOT_EVENTS.max(SNAPSHOT_EVENTS_A_NODE * nodes),
            steps_between: SNAPSHOT_STEPS,
        }
    }

    pub fn all(&self) -> &[Snapshot] {
        &self.all
    }

    /// Returns the last snapshot that satisfies `is_early_enough`, falling back to the start of the run.
    pub fn last(&self, is_early_enough: impl Fn(&Snapshot) -> bool) -> &Snapshot {
        &self.all[self.all.partition_point(is_early_enough).saturating_sub(1)]
    }

    /// Returns the last snapshot that this branch has in common with another.
    pub fn last_shared_with(&self, other: &Snapshots) -> Option<&Snapshot> {
        self.all.iter().rfind(|ours| other.all.iter().any(|theirs| Rc::ptr_eq(&ours.world, &theirs.world)))
    }

    pub fn are_sparse(&self) -> bool {
        self.events_between > SPARSE_SNAPSHOT_EVENTS
    }

    pub fn bytes(&self) -> usize {
        self.all.iter().map(|snapshot| bytes_of(&*snapshot.world)).sum()
    }

    /// Returns the event count at which the next snapshot is due.
    pub fn next_due_at_event(&self) -> u64 {
        self.all.last().map_or(0, |snapshot| snapshot.world.when().events) + self.events_between
    }

    /// Whether `world` has taken so many steps since the last snapshot that replaying them would be slow.
    pub fn is_due_by_steps(&self, world: &dyn Sim) -> bool {
        let last = self.all.last().and_then(|snapshot| snapshot.world.steps_taken());
        world.steps_taken().zip(last).is_some_and(|(now, last)| now - last >= self.steps_between)
    }

    /// Adds a snapshot, and thins them all out if they exceed their share of the memory. One besides the start of
    /// the run is always allowed.
    pub fn push(&mut self, snapshot: Snapshot) {
        let bytes_max = snapshot_bytes_max(&*snapshot.world);
        self.all.push(snapshot);
        while self.all.len() > SNAPSHOTS_MAX || self.all.len() > 2 && self.bytes() > bytes_max {
            self.keep_one_in(2);
            self.events_between *= 2;
            self.steps_between *= 2;
        }
    }

    pub fn keep_one_in(&mut self, count: usize) {
        let mut places = 0..;
        self.all.retain(|_| places.next().is_none_or(|place: usize| place.is_multiple_of(count)));
    }

    /// Drops the snapshots that lie beyond `head`.
    pub fn truncate(&mut self, head: &Replay) {
        self.all.retain(|snapshot| snapshot.inputs <= head.inputs && snapshot.world.when() <= head.when());
    }

    /// Drops all snapshots, even the start of the run.
    pub fn free(&mut self) {
        self.all = Vec::new();
    }
}
