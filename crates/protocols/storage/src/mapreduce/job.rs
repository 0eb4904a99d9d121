//! The master's tables: the state of each task, and which worker has it (§3.2).

use super::word_count::{Counts, words};
use netsplit_sim::{Micros, NodeId};
use serde::Serialize;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum Status {
    #[default]
    Idle,
    InProgress,
    Completed,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Task {
    pub status: Status,
    /// The worker that is executing it or has completed it.
    pub worker: Option<NodeId>,
    /// When that worker got it, by the master's clock, µs.
    pub since: Micros,
    /// A second worker that executes it as well, because the first is slow (§3.6).
    pub backup: Option<NodeId>,
    /// When the second worker got it, µs.
    pub backup_since: Micros,
}

impl Task {
    /// When this worker got the task, if it is still executing it.
    pub fn running_since(&self, worker: NodeId) -> Option<Micros> {
        match self.status {
            Status::InProgress if self.worker == Some(worker) => Some(self.since),
            Status::InProgress if self.backup == Some(worker) => Some(self.backup_since),
            _ => None,
        }
    }

    /// Takes the task away from a worker. It becomes idle unless another worker is executing it, too.
    pub fn take_from(&mut self, worker: NodeId) {
        if self.running_since(worker).is_none() {
            return;
        }
        match self.backup.take() {
            None => *self = Task::default(),
            Some(backup) if backup == worker => {}
            Some(backup) => (self.worker, self.since) = (Some(backup), self.backup_since),
        }
    }

    /// Returns how long the task has been in progress, µs.
    pub fn complete(&mut self, worker: NodeId, now: Micros) -> Micros {
        let took = if self.status == Status::InProgress { now.saturating_sub(self.since) } else { 0 };
        *self = Task { status: Status::Completed, worker: Some(worker), ..Task::default() };
        took
    }

    pub fn is_completed(&self) -> bool {
        self.status == Status::Completed
    }
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Job {
    pub id: u32,
    /// The pieces of the text, one for each map task.
    pub splits: Vec<Vec<String>>,
    pub maps: Vec<Task>,
    pub reduces: Vec<Task>,
    /// How long the slowest completed task of this phase has taken, µs.
    pub slowest: Micros,
    /// By partition.
    pub output: Vec<Counts>,
    /// By the master's clock, µs.
    pub began: Micros,
    /// How long the job took, once it is complete, µs.
    pub took: Option<Micros>,
}

impl Job {
    /// Cuts the text into splits, one for each map task (§3.1).
    pub fn new(id: u32, text: &str, splits: u64, parts: u64, now: Micros) -> Self {
        let all = words(text);
        let count = (splits as usize).clamp(1, all.len().max(1));
        let split = |nth: usize| all[nth * all.len() / count..(nth + 1) * all.len() / count].to_vec();
        Job {
            id,
            splits: (0..count).map(split).collect(),
            maps: vec![Task::default(); count],
            reduces: vec![Task::default(); parts as usize],
            slowest: 0,
            output: vec![Counts::default(); parts as usize],
            began: now,
            took: None,
        }
    }

    pub fn word_count(&self) -> u64 {
        self.splits.iter().map(|split| split.len() as u64).sum()
    }

    pub fn is_busy(&self, worker: NodeId) -> bool {
        self.maps.iter().chain(&self.reduces).any(|task| task.running_since(worker).is_some())
    }

    /// The worker that has the intermediate files of each split, if any has.
    pub fn files(&self) -> Vec<Option<NodeId>> {
        self.maps.iter().map(|map| map.worker.filter(|_| map.is_completed())).collect()
    }

    /// The output of all reduce tasks so far.
    pub fn counts(&self) -> Counts {
        Counts(self.output.iter().flat_map(|part| part.0.clone()).collect()).most_frequent_first()
    }
}
