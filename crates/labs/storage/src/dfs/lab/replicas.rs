//! How many replicas of each chunk are left.

use super::live::World;
use crate::dfs::{Chunk, Files, Kind, MASTER, Replica, servers};
use netsplit_kit::reach::can_talk;
use netsplit_sim::{NodeId, PictureContext};

/// Returns the chunkservers that the master can use.
fn reachable_servers(world: &World) -> impl Iterator<Item = NodeId> {
    world.running(Kind::ChunkServer).filter(|server| can_talk(world, MASTER, *server))
}

/// Returns the number of reachable, up-to-date replicas of each chunk that is in use.
pub fn replica_counts(world: &World) -> Vec<u64> {
    let servers: Vec<NodeId> = reachable_servers(world).collect();
    let count = |(chunk, known): (u32, &Chunk)| {
        servers.iter().filter(|server| has_replica(world, **server, chunk, known)).count() as u64
    };
    (0..)
        .zip(&world.node(MASTER).disk.chunks)
        .filter(|(_, known)| known.expires.is_some())
        .map(count)
        .collect()
}

/// Whether a server has an up-to-date replica of a chunk.
pub fn has_replica(world: &PictureContext<Files>, server: NodeId, chunk: u32, known: &Chunk) -> bool {
    let disk = world.node(server).disk;
    let is_current =
        |replica: &Replica| replica.version >= known.confirmed || known.up_to_date.contains(&server);
    // The empty replicas of a new chunk appear one after another, which is no reason for alarm.
    let is_being_created = || known.version == 1 && known.missing().contains(&server) && disk.serial == 0;
    disk.replicas.get(&chunk).map_or_else(is_being_created, is_current)
}

/// Returns a chunk with the fewest replicas, and the servers out of reach that have a current one.
pub fn stranded_replicas(world: &World) -> Option<(u32, Vec<NodeId>)> {
    let in_use = (0..).zip(&world.node(MASTER).disk.chunks).filter(|(_, known)| known.expires.is_some());
    let ((chunk, known), _) = in_use.zip(replica_counts(world)).min_by_key(|(_, count)| *count)?;
    let is_stranded =
        |server: &NodeId| !can_talk(world, MASTER, *server) && has_replica(world, *server, chunk, known);
    let holders: Vec<NodeId> = servers(world.config).filter(is_stranded).collect();
    (!holders.is_empty()).then_some((chunk, holders))
}

pub fn fewest_replicas(world: &World) -> u64 {
    replica_counts(world).into_iter().min().unwrap_or(world.config.copies)
}
