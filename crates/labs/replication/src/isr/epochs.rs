//! Finding where a log diverges from the leader's (KIP-101, KIP-279).
//!
//! Each record carries the epoch in which it was appended, and epochs never decrease along a log. Two logs
//! therefore match up to the point where their last common epoch ends in one of them.

use super::disk::Log;
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct EpochEnd {
    /// The leader epoch, or 0 if there is none.
    pub leader_epoch: u64,
    /// The offset after the epoch's last record.
    pub end_offset: u64,
}

/// Computes a leader's response to `OffsetsForLeaderEpoch` (KIP-101): the latest epoch in `log` that is at
/// most `leader_epoch`, and its end offset. An epoch ends where the next one begins, or at the end of the
/// log.
pub fn end_of_epoch(log: &Log, leader_epoch: u64) -> EpochEnd {
    let mut low = 0;
    let mut high = log.last_index();
    // Invariant: the entry at `low` has an epoch of at most `leader_epoch`, and all entries after `high` have
    // a later one.
    while low < high {
        let middle = (low + high).div_ceil(2);
        if log.term(middle).is_some_and(|epoch| epoch <= leader_epoch) {
            low = middle;
        } else {
            high = middle - 1;
        }
    }
    EpochEnd { leader_epoch: log.term(low).unwrap_or(0), end_offset: low }
}

/// Returns the offset to truncate to, and whether the logs are known to match before it. If the follower has
/// no records from the epoch named in the leader's response, it truncates to the end of its own previous
/// epoch and asks again (KIP-279).
pub fn truncation(log: &Log, leader: EpochEnd) -> (u64, bool) {
    let own = end_of_epoch(log, leader.leader_epoch);
    if own.leader_epoch == leader.leader_epoch {
        (own.end_offset.min(leader.end_offset), true)
    } else {
        (own.end_offset, false)
    }
}
