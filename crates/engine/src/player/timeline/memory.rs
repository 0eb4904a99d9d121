//! Keeps a player within about 300 MB, which a phone can spare.
//!
//! The trace takes up to a third of that (`retention.rs`). The rest is for copies of the world: the head, the
//! world at the playhead, snapshots, the undo history and the other branches. Most worlds take a few
//! kilobytes, but a swarm takes 5 MB, and a run with very slow messages ten times as much.

use netsplit_sim::{NodeId, Sim};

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

pub fn bytes_of(world: &dyn Sim) -> usize {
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

/// Returns the bytes that the snapshots of `world` can take.
pub(super) fn snapshot_bytes_max(world: &dyn Sim) -> usize {
    spare_bytes(world) / 2
}
