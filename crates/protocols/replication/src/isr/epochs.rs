//! Finding where a log diverges from its leader's (KIP-101, KIP-279).
//!
//! Each record carries the epoch in which it was appended, and epochs never decrease along a log. Two logs
//! therefore match up to the end of their last common epoch, in whichever log it ends first.

use super::disk::Log;
use serde::Serialize;

/// Where an epoch ends in a log.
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
    let (mut low, mut high) = (0, log.last_index());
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

/// Returns the offset to truncate to, and whether the logs are known to match before it. A follower with no
/// records from the epoch in the leader's response truncates to the end of its own previous epoch and asks
/// again (KIP-279).
pub fn truncation(log: &Log, leader: EpochEnd) -> (u64, bool) {
    let own = end_of_epoch(log, leader.leader_epoch);
    if own.leader_epoch == leader.leader_epoch {
        (own.end_offset.min(leader.end_offset), true)
    } else {
        (own.end_offset, false)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::isr::{Entry, Record};
    use netsplit_sim::NodeId;

    fn log(epochs: &[u64]) -> Log {
        let record = Record { producer: NodeId(0), session: 1, sequence: 1, value: "a".into() };
        epochs.iter().map(|term| Entry { term: *term, command: record.clone() }).collect()
    }

    /// Queries and truncates until the logs are known to match, as a follower does, and returns the resulting
    /// length.
    fn truncated(follower: &[u64], leader: &[u64]) -> u64 {
        let (mut own, leader) = (log(follower), log(leader));
        while own.last_index() > 0 {
            let (offset, agree) = truncation(&own, end_of_epoch(&leader, own.last_term()));
            own.delete_from(offset + 1);
            if agree {
                break;
            }
        }
        own.last_index()
    }

    #[test]
    fn an_epoch_ends_where_the_next_begins() {
        let log = log(&[1, 1, 3, 3, 3, 6]);
        let end = |epoch| (end_of_epoch(&log, epoch).leader_epoch, end_of_epoch(&log, epoch).end_offset);
        assert_eq!([0, 1, 2, 3, 5, 6, 9].map(end), [(0, 0), (1, 2), (1, 2), (3, 5), (3, 5), (6, 6), (6, 6)]);
    }

    #[test]
    fn a_follower_truncates_its_log_to_the_common_prefix() {
        assert_eq!(truncated(&[1, 1], &[1, 1, 1]), 2, "it is only behind");
        assert_eq!(truncated(&[1, 1], &[1, 2]), 1, "scenario 2 of KIP-101");
        assert_eq!(truncated(&[1, 1, 2, 2], &[1, 1, 1, 3]), 2, "fast leader changes: KIP-279");
        assert_eq!(truncated(&[1, 3, 5], &[1, 2, 4]), 1, "it has to ask more than once");
        assert_eq!(truncated(&[2], &[1]), 0);
        assert_eq!(truncated(&[1], &[]), 0);
    }
}
