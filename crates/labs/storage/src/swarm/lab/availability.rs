//! Which pieces of the newest file each peer has, and which peers upload them.

use super::live::World;
use crate::swarm::SEED;
use netsplit_sim::NodeId;

/// A set of pieces, with one bit for each.
pub type Bitfield = u128;

pub fn running(world: &World) -> impl Iterator<Item = NodeId> {
    world.running(())
}

pub fn whole_file(world: &World) -> Bitfield {
    (1 << world.config.pieces) - 1
}

/// Whether a node has yet to hear of the newest file.
pub fn is_unaware(world: &World, node: NodeId) -> bool {
    world.node(node).disk.torrent.id < world.node(SEED).disk.torrent.id
}

pub fn stored(world: &World, node: NodeId) -> Bitfield {
    if is_unaware(world, node) {
        return 0;
    }
    world.node(node).disk.pieces.iter().fold(0, |all, (piece, _)| all | 1 << piece)
}

pub fn is_complete(world: &World, node: NodeId) -> bool {
    stored(world, node) == whole_file(world)
}

/// Whether a node uploads pieces that the others accept.
pub fn is_uploader(world: &World, node: NodeId) -> bool {
    let config = world.config;
    let is_rejected = config.check && world.nodes[node.index()].fault != 0;
    node == SEED || config.together && !config.is_free_rider(node) && !is_rejected
}
