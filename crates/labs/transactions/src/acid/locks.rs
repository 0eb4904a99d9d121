//! The lock table (Gray and Reuter 1993, 7.8): which transaction holds each lock, for how long, and which
//! requests conflict.

use super::statement::{Row, Tx};
use netsplit_sim::Micros;
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Target {
    /// A single row, whether or not it exists.
    Row(Row),
    /// A predicate covering all rows, including future ones. Locking it prevents phantoms.
    Every,
}

impl Target {
    fn overlaps(self, other: Target) -> bool {
        self == other || self == Target::Every || other == Target::Every
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Mode {
    /// For reads.
    Shared,
    /// For writes.
    Exclusive,
}

/// How long a lock is held. Variants must be ordered from shortest to longest, because durations are
/// compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum LockDuration {
    /// Until the statement completes ("short duration").
    Statement,
    /// Until the cursor moves on.
    Cursor,
    /// Until the transaction ends ("long duration").
    Transaction,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct LockRequest {
    pub on: Target,
    pub mode: Mode,
    pub duration: LockDuration,
}

impl LockRequest {
    /// Returns the lock request for a write: exclusive, and held until the transaction ends.
    pub fn to_write(row: Row) -> Self {
        LockRequest { on: Target::Row(row), mode: Mode::Exclusive, duration: LockDuration::Transaction }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Lock {
    pub tx: Tx,
    pub request: LockRequest,
    /// The time the lock was granted, on the database's clock, in µs.
    pub since: Micros,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Locks {
    held: Vec<Lock>,
}

impl Locks {
    /// Returns the other transactions whose locks conflict with `request`. Two locks conflict if their
    /// targets overlap and at least one is exclusive.
    pub fn conflicting(&self, tx: Tx, request: LockRequest) -> impl Iterator<Item = Tx> {
        let clash = move |lock: &&Lock| {
            lock.tx != tx
                && lock.request.on.overlaps(request.on)
                && lock.request.mode.max(request.mode) == Mode::Exclusive
        };
        self.held.iter().filter(clash).map(|lock| lock.tx)
    }

    /// Grants a lock, which the caller must have checked for conflicts. If the transaction already holds a
    /// lock on the same target, it keeps the stronger mode and the longer duration.
    pub fn grant(&mut self, tx: Tx, request: LockRequest, now: Micros) {
        match self.held.iter_mut().find(|lock| lock.tx == tx && lock.request.on == request.on) {
            Some(lock) => {
                lock.request.mode = lock.request.mode.max(request.mode);
                lock.request.duration = lock.request.duration.max(request.duration);
            }
            None => self.held.push(Lock { tx, request, since: now }),
        }
    }

    /// Releases a transaction's locks of the given duration or shorter.
    pub fn release(&mut self, tx: Tx, duration: LockDuration) {
        self.held.retain(|lock| lock.tx != tx || lock.request.duration > duration);
    }

    /// Iterates over the held locks in the order they were granted.
    pub fn iter(&self) -> impl Iterator<Item = &Lock> {
        self.held.iter()
    }
}
