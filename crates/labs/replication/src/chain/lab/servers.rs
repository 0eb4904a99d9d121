//! Which servers form the chain, and which of them are leaving or joining it.

use super::live::World;
use crate::chain::{ChainReplication, Kind, Server, master};
use crate::observed::is_in_reach;
use netsplit_kit::reach::delivers;
use netsplit_sim::{NodeId, NodeSet};

pub fn servers(world: &World) -> impl Iterator<Item = NodeId> + use<> {
    (0..world.config.servers as usize).map(NodeId::from)
}

pub fn server<'a>(world: &World<'a>, node: NodeId) -> Option<&'a Server> {
    match world.node(node).state {
        Some(ChainReplication::Server(server)) => Some(server),
        _ => None,
    }
}

pub fn has_master(world: &World, node: NodeId) -> bool {
    let is_stalled = world.node(node).kind == Kind::Server && world.is_disk_stalled(node);
    world.config.master && !is_stalled && is_in_reach(world, node, master(world.config))
}

pub fn needs_lease(world: &World) -> bool {
    world.config.leased && world.config.master
}

/// Returns the servers that a write passes through, according to their own links.
fn path_from(world: &World, head: NodeId) -> Vec<NodeId> {
    let path = std::iter::successors(Some(head), |node| server(world, *node)?.successor.node);
    path.take(world.config.servers as usize).collect()
}

/// Returns the chain from head to tail. The master's configuration only counts if some server can learn of it.
pub fn members(world: &World) -> Vec<NodeId> {
    let heads = world
        .running(Kind::Server)
        .filter_map(|node| Some((node, server(world, node).filter(|it| it.is_head())?.link)));
    match heads.max_by_key(|(_, link)| *link) {
        Some((head, _)) if !servers(world).any(|node| has_master(world, node)) => path_from(world, head),
        _ => world.node(master(world.config)).disk.chain.members.iter().map(|member| member.node).collect(),
    }
}

pub fn broken_link(world: &World, chain: &[NodeId]) -> Option<(NodeId, NodeId)> {
    chain.windows(2).map(|pair| (pair[0], pair[1])).find(|(from, to)| world.network.blocks(*from, *to))
}

/// Whether a server is the head of an unbroken chain.
pub fn can_commit(world: &World, head: NodeId) -> bool {
    let path = path_from(world, head);
    server(world, head).is_some_and(Server::is_head)
        && path.iter().all(|node| world.is_up(*node))
        && broken_link(world, &path).is_none()
}

/// Whether a client's read would find a tail that has a lease and can renew it, if it needs one.
pub fn can_read(world: &World, client: NodeId) -> bool {
    let Some(&tail) = members(world).last() else { return false };
    let Some(ChainReplication::Client(state)) = world.node(client).state else { return false };
    let last_server = NodeId(world.config.servers as u16 - 1);
    let finds_tail = has_master(world, client) || state.memory.tail.unwrap_or(last_server) == tail;
    let arrival = world.now + world.slowest_delay();
    let has_lease = server(world, tail).is_some_and(|it| world.true_time(tail, it.lease_end) > arrival);
    finds_tail
        && is_in_reach(world, client, tail)
        && (!needs_lease(world) || has_lease && has_master(world, tail))
}

/// Returns the members whose heartbeats don't reach the master, provided that another one with all the data remains.
pub fn leaving(world: &World) -> NodeSet {
    let master = master(world.config);
    let members = &world.node(master).disk.chain.members;
    let is_heard = |node| world.config.master && delivers(world, node, master);
    let has_heir = members.iter().any(|member| member.current && is_heard(member.node));
    members.iter().map(|member| member.node).filter(|node| has_heir && !is_heard(*node)).collect()
}

/// Returns the members that have all the data, as far as the master knows.
pub fn current_members(world: &World) -> NodeSet {
    let members = world.node(master(world.config)).disk.chain.members.iter();
    members.filter(|member| member.current).map(|member| member.node).collect()
}

/// Returns a server that is in touch with the master, but doesn't have its place in the chain yet. Servers join one
/// at a time, so the one that has been admitted comes first.
pub fn joining(world: &World) -> Option<NodeId> {
    let members = &world.node(master(world.config)).disk.chain.members;
    let current = current_members(world);
    let is_in_place = |node| current.contains(node) && server(world, node).is_some_and(|it| it.current);
    let mut in_turn = members.iter().map(|member| member.node).chain(servers(world));
    in_turn.find(|node| has_master(world, *node) && !is_in_place(*node))
}

pub fn has_lease(world: &World, node: NodeId) -> bool {
    server(world, node).is_some_and(|it| world.true_time(node, it.lease_end) > world.now)
}

/// Returns the tail if a recent fault has left it without a lease.
pub fn tail_without_lease(world: &World) -> Option<NodeId> {
    let tail = *members(world).last()?;
    let is_recent = world.last_change_at.is_some_and(|at| world.now < at + world.config.patience);
    let has_expired = server(world, tail).is_some() && !has_lease(world, tail);
    (needs_lease(world) && is_recent && has_expired).then_some(tail)
}

/// Returns a server that has been removed from the chain, and has no lease that would stop it answering reads.
pub fn stale_tail(world: &World) -> Option<NodeId> {
    if needs_lease(world) {
        return None;
    }
    let chain = members(world);
    world
        .running(Kind::Server)
        .find(|node| !chain.contains(node) && server(world, *node).is_some_and(Server::is_tail))
}
