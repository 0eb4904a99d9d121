//! The event queue. Its entries don't depend on message types, so it is compiled once for all protocols.

use super::ids::{Micros, NodeId};
use std::cmp::{Ordering, Reverse};
use std::collections::BinaryHeap;

/// The event that a queue entry refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QueuedEvent {
    /// The in-flight message in this slot arrives.
    Flight(u32),
    /// The timer at this index in the node's timer table fires.
    Timer(NodeId, u16),
    /// The node boots.
    Start(NodeId),
    /// The first node learns that its stream to the second has broken.
    Disconnect(NodeId, NodeId),
}

/// An event and its due time. `seq` is used to break ties and to detect stale entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QueueEntry {
    /// The due time, in simulated µs.
    pub at: Micros,
    /// A sequence number that increases in order of creation.
    pub seq: u64,
    pub due: QueuedEvent,
}

/// Orders entries by time and then by `seq`, which no two events share.
impl Ord for QueueEntry {
    fn cmp(&self, other: &Self) -> Ordering {
        // One wide comparison needs no branch, and a processor can't predict the branches in a heap.
        let key = |entry: &Self| u128::from(entry.at) << 64 | u128::from(entry.seq);
        key(self).cmp(&key(other))
    }
}

impl PartialOrd for QueueEntry {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// A priority queue of events, ordered by due time.
#[derive(Clone, Debug, Default)]
pub struct Queue {
    heap: BinaryHeap<Reverse<QueueEntry>>,
    seq: u64,
}

impl Queue {
    /// Allocates a new sequence number.
    pub fn next_seq(&mut self) -> u64 {
        self.seq += 1;
        self.seq
    }

    /// Returns the most recently allocated sequence number.
    pub fn last_seq(&self) -> u64 {
        self.seq
    }

    pub fn push(&mut self, at: Micros, seq: u64, due: QueuedEvent) {
        self.heap.push(Reverse(QueueEntry { at, seq, due }));
    }

    pub fn peek(&self) -> Option<QueueEntry> {
        self.heap.peek().map(|key| key.0)
    }

    pub fn pop(&mut self) -> Option<QueueEntry> {
        self.heap.pop().map(|key| key.0)
    }
}
