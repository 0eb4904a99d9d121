//! Durability for the labs with a replicated log.
//!
//! Consensus promises more than `netsplit_kit::durability` checks: a write must survive from the moment it is
//! committed, even if no client ever hears of that.

use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::{NodeId, PropertyReport, SharedVec};
use netsplit_text::msg;

netsplit_sim::story! {
    all STORY;
    LOST "committed.lost" "{0} was committed as entry {1} of the log, but that entry has been lost from every disk.";
    CONTRADICTS_ITSELF "committed.contradicts-itself" "{0} contradicts itself: it treats {2} as committed entry {1}, but earlier that entry was {3}.";
}

/// The description of durability in a lab's table of properties.
pub const ABOUT: &str = msg!("A committed write is never lost. It stays on the disk of at least one server.");

/// A write, and the log index at which it was committed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Write {
    pub index: u64,
    pub origin: Option<RequestId>,
    pub op: Op,
}

/// Remembers the committed writes, including rivals for the same index. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub struct CommittedWrites {
    writes: SharedVec<Write>,
    /// How many of the writes [`CommittedWrites::check`] skips.
    settled: usize,
    /// Only the first loss is reported, so nothing is remembered after it.
    has_lost: bool,
}

impl CommittedWrites {
    /// Records that `op` is committed at `index`. Reads are ignored.
    pub fn add(&mut self, index: u64, origin: Option<RequestId>, op: &Op) {
        if self.has_lost || op.value.is_none() {
            return;
        }
        let write = Write { index, origin, op: op.clone() };
        if !self.writes.iter().rev().take_while(|other| other.index >= index).any(|other| *other == write) {
            self.writes.push(write);
        }
    }

    /// Stops looking for the oldest writes that normal operation can no longer discard.
    pub fn settle(&mut self, is_safe: impl Fn(&Write) -> bool) {
        while self.writes.get(self.settled).is_some_and(&is_safe) {
            self.settled += 1;
        }
    }

    /// Makes the next check look for every write again.
    pub fn unsettle(&mut self) {
        self.settled = 0;
    }

    /// Reports a violation if an event at `node` has destroyed the last copy of a write.
    pub fn check(
        &mut self,
        node: NodeId,
        has_copy: impl Fn(&Write) -> bool,
        property: usize,
        report: &mut PropertyReport,
    ) {
        let Some(lost) = self.writes.iter_from(self.settled).find(|write| !has_copy(write)) else { return };
        let line = LOST.fill_placeholders([lost.op.to_string().into(), lost.index.into()]);
        report.add_story_line(line.clone());
        report.add_violation(property, &[node], line);
        *self = CommittedWrites { has_lost: true, ..CommittedWrites::default() };
    }
}
