//! Keeps a player within about 300 MB, which a phone can spare.
//!
//! The trace takes up to a third of that (`retention.rs`). The rest is for copies of the world: the head, the
//! world at the playhead, snapshots, the undo history and the other branches. Most worlds take a few
//! kilobytes, but a swarm takes 5 MB, and a run with very slow messages ten times as much.

use super::branch::Branch;
use netsplit_sim::{NodeId, Sim, Trace};
use std::rc::Rc;

/// The bytes for all copies of the world.
const WORLDS_BYTES: usize = 200_000_000;
/// The bytes for the worlds of the branches that aren't shown.
pub(super) const INACTIVE_BRANCHES_BYTES: usize = WORLDS_BYTES / 4;
/// The copies that can't be given up: the head, the world at the playhead, and one that is being replaced.
const WORKING_COPIES: usize = 3;
/// Typical sizes in bytes. The simulator can't see what a protocol allocates.
const NODE_BYTES: usize = 500;
const MESSAGE_BYTES: usize = 150;
const INPUT_BYTES: usize = 300;

/// Estimates the size of `world` in bytes.
pub(super) fn bytes_of(world: &dyn Sim) -> usize {
    // About every second message has a vector clock of its own, with four bytes per node.
    let message = MESSAGE_BYTES + 2 * world.vector_clock(NodeId(0)).len();
    world.node_names().len() * NODE_BYTES + world.flight_count() * message
}

/// Returns the bytes that remain for saved copies of `world`.
fn spare_bytes(world: &dyn Sim) -> usize {
    WORLDS_BYTES.saturating_sub(WORKING_COPIES * bytes_of(world))
}

/// Returns how many copies of `world` and of its `inputs` the undo history can hold.
pub(super) fn undo_steps_max(world: &dyn Sim, inputs: usize) -> usize {
    (spare_bytes(world) / 4 / (bytes_of(world) + inputs * INPUT_BYTES)).max(1)
}

impl Branch {
    fn snapshot_bytes(&self) -> usize {
        self.snapshots.iter().map(|snapshot| bytes_of(&*snapshot.world)).sum()
    }

    /// Returns whether the snapshots exceed their share. One besides the start of the run is always allowed.
    pub(super) fn are_snapshots_too_large(&self) -> bool {
        self.snapshots.len() > 2 && self.snapshot_bytes() > spare_bytes(&*self.head) / 2
    }

    /// Estimates how much of a module's memo this branch needs and `other` doesn't. A module counts the bytes of its
    /// memo as [steps](Sim::steps_taken).
    pub(super) fn memo_bytes_beyond(&self, other: &Branch) -> usize {
        let is_shared = |world| other.snapshots.iter().any(|snapshot| Rc::ptr_eq(&snapshot.world, world));
        let Some(all) = self.setup.lab.module().and(self.head.steps_taken()) else { return 0 };
        let shared = self.snapshots.iter().rfind(|&snapshot| is_shared(&snapshot.world));
        (all - shared.and_then(|snapshot| snapshot.world.steps_taken()).unwrap_or(0)) as usize
    }

    /// Frees the worlds of an inactive branch, unless they fit into `room` bytes. Returns the remaining room.
    pub(super) fn free_worlds_beyond(&mut self, room: usize, memo_bytes: usize) -> usize {
        if let Some(left) = room.checked_sub(bytes_of(&*self.head) + self.snapshot_bytes() + memo_bytes) {
            return left;
        }
        // A program's worlds are small, and slow to compute again.
        if !self.is_freed()
            && !self.has_slow_replays()
            && let Ok(placeholder) = self.setup.lab.build(&[], 0)
        {
            self.head = placeholder;
            self.snapshots = Vec::new();
            self.recorded = Trace::default();
        }
        room
    }

    /// Whether the branch has kept only its inputs, and must be [restarted](Branch::restart) before use.
    pub(super) fn is_freed(&self) -> bool {
        self.snapshots.is_empty()
    }
}
