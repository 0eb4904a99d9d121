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

#[cfg(test)]
mod tests {
    use super::*;

    const ONE: Tx = Tx(1);
    const TWO: Tx = Tx(2);

    fn request(on: Target, mode: Mode, duration: LockDuration) -> LockRequest {
        LockRequest { on, mode, duration }
    }

    #[test]
    fn shared_locks_are_compatible_and_exclusive_locks_conflict() {
        let mut locks = Locks::default();
        let (alice, bob) = (Target::Row(Row::ALICE), Target::Row(Row::BOB));
        locks.grant(ONE, request(alice, Mode::Shared, LockDuration::Transaction), 0);
        let conflicting = |locks: &Locks, on, mode| {
            locks.conflicting(TWO, request(on, mode, LockDuration::Transaction)).count()
        };
        assert_eq!(conflicting(&locks, alice, Mode::Shared), 0);
        assert_eq!(conflicting(&locks, alice, Mode::Exclusive), 1);
        assert_eq!(conflicting(&locks, bob, Mode::Exclusive), 0);
        locks.grant(ONE, request(alice, Mode::Exclusive, LockDuration::Statement), 0);
        locks.release(ONE, LockDuration::Statement);
        assert_eq!(conflicting(&locks, alice, Mode::Shared), 1, "the stronger and longer of both is kept");
        assert_eq!(conflicting(&locks, Target::Every, Mode::Shared), 1, "a row is one of all rows");
        locks.release(ONE, LockDuration::Transaction);
        assert_eq!(locks.iter().count(), 0);
    }
}
