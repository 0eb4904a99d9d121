//! What clients asked and were told: the history that consistency is judged by.

use super::ids::{Micros, NodeId};
use super::shared_vec::SharedVec;
use serde::Serialize;

/// How an operation ended, as its client saw it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Outcome {
    /// It took effect; a read carries what it returned.
    Ok(Option<String>),
    /// It had no effect.
    Fail(String),
    /// The client gave up: it may take effect at any time, or never.
    Unknown,
}

/// One operation of one client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Operation {
    /// Who asked.
    pub client: NodeId,
    /// What: `read`, `write`.
    pub f: &'static str,
    /// On which key.
    pub key: String,
    /// With which value, for a write.
    pub value: Option<String>,
    /// When it was invoked, µs.
    pub invoked: Micros,
    /// When it ended and how; none = still open.
    pub ended: Option<(Micros, Outcome)>,
    /// The events in which it was invoked and ended (0 = still open), as several happen in the same µs. What ends in
    /// an event does so before anything is invoked in it.
    pub events: (u64, u64),
}

/// Counts and latencies of the operations that have ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OperationStats {
    /// How many were answered, whether the answer was yes or no.
    pub answered: u64,
    /// How long they took together, µs.
    pub total_latency_us: Micros,
    /// How long the slowest of them took, µs.
    pub max_latency_us: Micros,
    /// How many their clients gave up.
    pub given_up: u64,
}

impl OperationStats {
    /// Counts an operation, if it has ended.
    pub fn add_if_ended(&mut self, operation: &Operation) {
        match &operation.ended {
            None => {}
            Some((_, Outcome::Unknown)) => self.given_up += 1,
            Some((at, Outcome::Ok(_) | Outcome::Fail(_))) => {
                let took = at - operation.invoked;
                self.answered += 1;
                self.total_latency_us += took;
                self.max_latency_us = self.max_latency_us.max(took);
            }
        }
    }
}

/// The operations pruned from a long history: totals for the ended ones, and the pending ones in full.
#[derive(Clone, Debug, Default)]
pub struct PrunedOperations {
    ended: OperationStats,
    open: Vec<(u32, Operation)>,
}

impl PrunedOperations {
    /// Totals for the pruned operations that have ended.
    pub fn ended_stats(&self) -> OperationStats {
        self.ended
    }

    /// Those that are still open.
    pub fn pending_operations(&self) -> impl Iterator<Item = &Operation> {
        self.open.iter().map(|(_, operation)| operation)
    }

    /// Forgets all but the newest `kept` operations of a history.
    pub(super) fn prune_history(&mut self, history: &mut SharedVec<Operation>, kept: usize) {
        let whole = history.clone();
        history.forget_before(history.len().saturating_sub(kept));
        let gone = (whole.first_kept_index()..history.first_kept_index())
            .filter_map(|i| Some((i as u32, whole.get(i)?.clone())));
        self.open.extend(gone);
        self.open.retain(|(_, operation)| {
            self.ended.add_if_ended(operation);
            operation.ended.is_none()
        });
    }

    /// One that was open when it was forgotten.
    pub(super) fn pending_operation_mut(&mut self, number: u32) -> Option<&mut Operation> {
        self.open.iter_mut().find(|(open, _)| *open == number).map(|(_, operation)| operation)
    }
}

/// What clients asked and were told in one event.
#[derive(Debug)]
pub struct OperationUpdates<'a> {
    /// All operations of the run; in a long one, the newest.
    pub history: &'a SharedVec<Operation>,
    pub(super) forgotten: &'a PrunedOperations,
    /// The operations with this number and higher ones began.
    pub first_new_operation: u32,
    /// The operations with these numbers ended.
    pub ended: &'a [u32],
}

impl OperationUpdates<'_> {
    /// One of those that ended.
    pub fn operation_by_number(&self, number: u32) -> Option<&Operation> {
        let forgotten = || self.forgotten.open.iter().find(|(open, _)| *open == number);
        self.history.get(number as usize).or_else(|| forgotten().map(|(_, operation)| operation))
    }

    /// Whether no operation began or ended in this event.
    pub fn is_empty(&self) -> bool {
        self.ended.is_empty() && self.first_new_operation as usize == self.history.len()
    }
}
