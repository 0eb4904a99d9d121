//! The writes that keep Raft busy, and the changes that are worth trying on it.

use super::status::{Cluster, newest_leader, servers, status};
use crate::raft::{NodeKind, Raft};
use netsplit_kit::script::run_command;
use netsplit_sim::{Health, Input, Live, LiveContext, MS, NodeId, Resizing, Split, Work};
use netsplit_text::t;

pub type World<'a> = LiveContext<'a, Raft>;

pub const LIVE: Live<Raft> = Live {
    status: |world| Some(status(world)),
    work: |world| Some(write(world, idle_client(world).or_else(|| clients(world).next())?)),
    // A write takes four message delays, so each one is over well before the next begins.
    work_interval: |world| Some((10 * world.network.config.delay_max).max(200 * MS)),
    ongoing_work,
    times_each_request: true,
    splits,
    resizing: |world| Some(resizing(world)),
};

/// Returns the clients that are running.
pub fn clients(world: &World) -> impl Iterator<Item = NodeId> {
    world.running(NodeKind::Client)
}

fn is_idle(world: &World, client: NodeId) -> bool {
    matches!(world.node(client).state, Some(Raft::Client(it)) if it.requests.outstanding().is_none())
}

/// Returns the client that has been without a request for longest.
fn idle_client(world: &World) -> Option<NodeId> {
    world.next_in_turn(clients(world).filter(|client| is_idle(world, *client)))
}

pub fn write(world: &World, client: NodeId) -> Work {
    let value = (world.commands_given + 1).to_string();
    let mut arguments = vec![("key", "x"), ("value", value.as_str())];
    arguments.extend(substitute_server(world, client).map(|server| ("to", world.name(server))));
    Work { input: run_command(client, "write", &arguments), label: t!("Write x←{value}", value) }
}

/// Returns a running server for an idle client that might otherwise try a crashed one. A real client's connection
/// would be refused. That tells it nothing about partitions or the leader, so neither affects the choice.
fn substitute_server(world: &World, client: NodeId) -> Option<NodeId> {
    let Raft::Client(client) = world.node(client).state? else { return None };
    let has_crashed = |server: NodeId| world.nodes[server.index()].health == Health::Crashed;
    let is_needed = client.requests.outstanding().is_none()
        && client.memory.0.map_or_else(|| servers(world).any(has_crashed), has_crashed);
    servers(world).find(|server| is_needed && !has_crashed(*server))
}

fn ongoing_work(world: &World) -> Vec<Input> {
    // One waiting client is enough to show an outage. The others stay free to show its end without a timeout.
    let is_shown =
        Cluster::of(world).leader.is_none() && clients(world).any(|client| !is_idle(world, client));
    let client = idle_client(world).filter(|_| world.config.rate == 0 && !is_shown);
    client.map(|client| write(world, client).input).into_iter().collect()
}

fn splits(world: &World) -> Vec<Split> {
    let Cluster { members, leader, .. } = Cluster::of(world);
    let members: Vec<NodeId> = members.all_members().iter().collect();
    // A suggestion replaces the present partition, so a leader that is cut off still counts.
    let leader = leader.or_else(|| newest_leader(world, members.iter().copied()));
    if members.len() < 3 {
        return Vec::new();
    }
    // Each minority stays within one column of the picture, so that one line cuts it off.
    let (left, right) = members.split_at(members.len() / 2);
    let is_on_the_left = leader.is_none_or(|leader| left.contains(&leader));
    let (near, far) = if is_on_the_left { (left, right) } else { (right, left) };
    let size = (members.len() - 1) / 2;
    let minority = near.windows(size).rfind(|nodes| leader.is_none_or(|leader| nodes.contains(&leader)));
    let client = clients(world).nth(usize::from(is_on_the_left));
    let with_client = minority.into_iter().flatten().copied().chain(leader).chain(client);
    let Some(leader) = leader else {
        return vec![Split::new(t!("Cut off a minority and a client"), with_client)];
    };
    vec![
        Split::new(t!("Leave the leader in the minority"), with_client),
        Split::new(t!("Isolate the leader"), [leader]),
        Split::new(t!("Cut off a minority of followers"), far[..size].iter().copied()),
    ]
}

/// Only a spare can join a running cluster, because the number of nodes in a run is fixed.
fn resizing(world: &World) -> Resizing {
    let Cluster { members, leader, .. } = Cluster::of(world);
    let change = |command, server: Option<NodeId>| {
        Some(run_command(leader?, command, &[("server", world.name(server?))]))
    };
    let spare =
        world.ids().find(|node| world.node(*node).kind == NodeKind::Server && !members.contains(*node));
    let follower = members.all_members().iter().filter(|member| Some(*member) != leader).last();
    Resizing {
        setting: "servers",
        join: change("add-server", spare),
        leave: change("remove-server", follower),
    }
}
