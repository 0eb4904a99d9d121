//! Decides which states keep a snapshot of their process. They are dense where the reader is, and sparse further back.

use super::memo::State;
use netsplit_sim::NodeId;
use netsplit_wasi::{Process, Snapshot};
use std::rc::{Rc, Weak};

/// The memory for all snapshots: a fixed part, and a part for each node.
const SHARED_BYTES: u64 = 12 << 20;
const NODE_BYTES: u64 = 6 << 20;
/// Copying a larger process would take longer than a time slice.
const PROCESS_BYTES_MAX: u64 = 48 << 20;
const CHECKPOINTS_PER_NODE_MAX: usize = 16;
/// A node's latest checkpoints go last. The player records ahead, so the very latest is often beyond the playhead.
const TRAILING: usize = 3;

/// The work that it takes to save or load a checkpoint.
pub fn work(state: &State) -> u64 {
    (state.usage().memory_bytes / 2).max(1_000_000)
}

pub fn can_save(state: &State) -> bool {
    state.usage().memory_bytes <= PROCESS_BYTES_MAX && !state.has_checkpoint()
}

#[derive(Default)]
pub struct Checkpoints {
    /// For each node, the least recently used come first.
    nodes: Vec<Vec<Entry>>,
}

struct Entry {
    state: Weak<State>,
    /// The checkpoint that would be used without this one, and the work from there.
    fallback: Weak<State>,
    work_saved: u64,
}

impl Entry {
    fn snapshot(&self) -> Option<Rc<dyn Snapshot>> {
        self.state.upgrade()?.checkpoint.borrow().clone()
    }
}

impl Checkpoints {
    pub fn load(&mut self, state: &Rc<State>) -> Option<Rc<dyn Snapshot>> {
        for entries in &mut self.nodes {
            if let Some(index) = entries.iter().position(|entry| entry.state.as_ptr() == Rc::as_ptr(state)) {
                entries[index..].rotate_left(1);
            }
        }
        state.checkpoint.borrow().clone()
    }

    pub fn save(&mut self, node: NodeId, state: &Rc<State>, process: &mut dyn Process) {
        let fallback = state.lineage().find(|earlier| earlier.has_checkpoint());
        let similar = match fallback {
            Some(earlier) => earlier.checkpoint.borrow().clone(),
            // All processes have at least the program's constants in common.
            None => self.snapshots().next(),
        };
        state.checkpoint.replace(Some(process.snapshot(similar.as_deref())));
        drop(similar);
        self.nodes.resize_with(self.nodes.len().max(node.index() + 1), Vec::new);
        self.nodes[node.index()].push(Entry {
            state: Rc::downgrade(state),
            fallback: fallback.map_or_default(Rc::downgrade),
            work_saved: state.work_since(fallback),
        });
        for entries in &mut self.nodes {
            entries.retain(|entry| entry.state.strong_count() > 0);
        }
        while self.is_over_budget()
            && let Some((node, index)) = self.least_useful()
        {
            evict(&mut self.nodes[node], index);
        }
    }

    fn snapshots(&self) -> impl Iterator<Item = Rc<dyn Snapshot>> {
        self.nodes.iter().flatten().filter_map(Entry::snapshot)
    }

    fn is_over_budget(&self) -> bool {
        let bytes: u64 = self.snapshots().map(|snapshot| snapshot.bytes()).sum();
        bytes > SHARED_BYTES + NODE_BYTES * self.nodes.len() as u64
            || self.snapshots().count() > CHECKPOINTS_PER_NODE_MAX * self.nodes.len()
    }

    /// Finds the checkpoint that saves the least work for its age, which leaves gaps that grow exponentially.
    fn least_useful(&self) -> Option<(usize, usize)> {
        let mut candidates = Vec::new();
        for (node, entries) in self.nodes.iter().enumerate() {
            let mut age = 1;
            for (rank, (index, entry)) in entries.iter().enumerate().rev().enumerate() {
                candidates.push((TRAILING.saturating_sub(rank), 1_000 * entry.work_saved / age, node, index));
                age += entry.work_saved;
            }
        }
        candidates.into_iter().min().map(|(.., node, index)| (node, index))
    }
}

fn evict(entries: &mut Vec<Entry>, index: usize) {
    let evicted = entries.remove(index);
    for entry in entries.iter_mut().filter(|entry| entry.fallback.ptr_eq(&evicted.state)) {
        entry.fallback.clone_from(&evicted.fallback);
        entry.work_saved += evicted.work_saved;
    }
    if let Some(state) = evicted.state.upgrade() {
        state.checkpoint.take();
    }
}
