//! The facts behind the status: how many replicas are left, and which clients will be able to append.

use super::inputs::append;
use super::live::World;
use super::picture::is_new;
use crate::dfs::{Chunk, Files, Kind, MASTER, Replica, param, servers};
use netsplit_kit::forecast::{eventually, later};
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::can_talk;
use netsplit_kit::remedy::after;
use netsplit_kit::script::set;
use netsplit_sim::{Input, NodeId, Outcome};

/// Returns the chunkservers that the master can use.
pub fn reachable_servers(world: &World) -> impl Iterator<Item = NodeId> {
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

fn has_replica(world: &World, server: NodeId, chunk: u32, known: &Chunk) -> bool {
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

/// Returns a new chunk whose replicas take longer to appear than they do without faults.
pub fn delayed_chunk(world: &World) -> Option<usize> {
    let chunk = world.node(MASTER).disk.chunks.iter().position(is_new)?;
    let future = later(world, 6 * world.network.config.delay_max);
    future.nodes()[MASTER.index()].disk.chunks.get(chunk).is_some_and(is_new).then_some(chunk)
}

pub fn fewest_replicas(world: &World) -> u64 {
    replica_counts(world).into_iter().min().unwrap_or(world.config.copies)
}

/// Whether every chunk is going to have more than `count` replicas.
pub fn will_exceed(world: &World, count: u64) -> bool {
    let is_done = |future: &World| fewest_replicas(future) > count;
    reachable_servers(world).count() as u64 > count
        && is_done(&forecast(world, Vec::new(), &is_done).live_context())
}

pub fn outlook(world: &World) -> Outlook {
    let hopeful: Vec<NodeId> =
        world.running(Kind::Client).filter(|client| can_talk(world, *client, MASTER)).collect();
    let has_appended = |future: &World, client: NodeId| {
        let mut new = future.operations().iter_from(world.operations().len());
        new.any(|it| it.client == client && it.f == "append" && matches!(it.ended, Some((_, Outcome::Ok(_)))))
    };
    let requests = hopeful.iter().copied().map(append).collect();
    let future =
        forecast(world, requests, &|future| hopeful.iter().all(|client| has_appended(future, *client)));
    Outlook::new(world.running(Kind::Client), |client| has_appended(&future.live_context(), client))
}

/// Runs a copy of the world for as long as a failover can take. Random loss is left out, because it would make
/// the status flicker.
fn forecast(
    world: &World,
    mut inputs: Vec<Input>,
    is_done: &dyn Fn(&World) -> bool,
) -> netsplit_sim::World<Files> {
    let config = world.config;
    inputs.insert(0, set(param::loss.percent(0)));
    let mut future = after(world, &inputs);
    let horizon = 6 * config.every + config.lease + 3 * config.patience;
    eventually(&mut future, horizon, |future| is_done(&future.live_context()));
    future
}
