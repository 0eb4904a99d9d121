//! Which servers can act as the primary, given the faults that are in place.

use super::live::World;
use super::picture::server;
use crate::primary_backup::Role;
use netsplit_kit::reach::is_responsive;
use netsplit_sim::{NodeId, NodeSet};

pub fn servers(world: &World) -> impl Iterator<Item = NodeId> + use<> {
    (0..world.config.servers as usize).map(NodeId::from)
}

/// Returns the servers that `node` can exchange messages with, and that can write to their disks.
pub fn reached_by(world: &World, node: NodeId) -> NodeSet {
    servers(world)
        .filter(|other| world.are_connected(node, *other) && !world.is_disk_stalled(*other))
        .collect()
}

/// Returns the fewest servers with which a primary eventually acknowledges a write.
pub fn copies_needed(world: &World) -> u64 {
    if world.config.copies_first && world.config.fallback == 0 { world.config.copies() } else { 1 }
}

pub fn has_enough_backups(world: &World, node: NodeId) -> bool {
    reached_by(world, node).len() as u64 >= copies_needed(world)
}

pub fn can_take_over(world: &World, backup: NodeId) -> bool {
    is_responsive(world, backup) && reached_by(world, backup).len() as u64 >= world.config.take_over_quorum()
}

fn is_primary(world: &World, node: NodeId) -> bool {
    world.is_up(node) && server(world, node).is_some_and(|it| matches!(it.role, Role::Primary(_)))
}

pub fn newest_primary(world: &World, those: impl Iterator<Item = NodeId>) -> Option<NodeId> {
    those.filter(|node| is_primary(world, *node)).max_by_key(|node| world.node(*node).disk.view)
}

/// Whether a server is a primary that has enough backups, and isn't about to learn of a newer view.
pub fn can_acknowledge(world: &World, node: NodeId) -> bool {
    let view = |node| world.node(node).disk.view;
    is_primary(world, node)
        && has_enough_backups(world, node)
        && (!world.config.fence || reached_by(world, node).iter().all(|peer| view(peer) <= view(node)))
}

pub fn working_primary(world: &World) -> Option<NodeId> {
    newest_primary(world, servers(world).filter(|node| can_acknowledge(world, *node)))
}
