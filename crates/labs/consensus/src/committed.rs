//! Durability for the labs with a replicated log.
//!
//! A write must survive on a disk from the moment it is committed, even if no client ever hears of that.

use netsplit_kit::durability::{DurabilityMonitor, Durable, Loss};
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::{NodeId, StoryLine, Value, sentence};
use netsplit_text::msg;

netsplit_sim::story! {
    all STORY;
    LOST "committed.lost" "{0} was committed as entry {1} of the log, but that entry has been lost from every disk.";
    CONTRADICTS_ITSELF "committed.contradicts-itself" "{0} contradicts itself: it treats {2} as committed entry {1}, but earlier that entry was {3}.";
    OTHER_REQUEST "committed.other-request" "{0} contradicts itself: it now treats {2} as committed entry {1}, but that entry used to hold a different request for the same operation.";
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

impl Durable for Write {
    fn loss(&self, node: NodeId) -> Loss {
        Loss { nodes: vec![node], line: sentence!(LOST, self.op.to_string(), self.index) }
    }
}

/// Records that `op` is committed at `index`, even if it has a rival there. Reads and repetitions are ignored.
pub fn watch(writes: &mut DurabilityMonitor<Write>, index: u64, origin: Option<RequestId>, op: &Op) {
    if writes.has_lost() || op.value.is_none() {
        return;
    }
    let write = Write { index, origin, op: op.clone() };
    if !writes.items().rev().take_while(|other| other.index >= index).any(|other| *other == write) {
        writes.watch(write);
    }
}

/// Describes a node that has committed two entries at one index. Different requests can look alike.
pub fn contradiction([node, index, new, old]: [Value; 4]) -> StoryLine {
    if new == old {
        sentence!(OTHER_REQUEST, node, index, new)
    } else {
        sentence!(CONTRADICTS_ITSELF, node, index, new, old)
    }
}
