//! The faults that are in place, and how to end them.

use super::World;
use crate::cluster::{Conditions, param};
use netsplit_kit::reach::{is_open, is_responsive};
use netsplit_kit::script::set;
use netsplit_kit::status_words::names;
use netsplit_sim::{Health, Input, MS, Micros, NodeId, Repair, network_param};
use netsplit_text::t;

/// Up to this delay, the network isn't to blame if a node misses a deadline.
const HARMLESS_DELAY: Micros = 100 * MS;

pub fn changed_at(world: &World) -> Micros {
    world.last_change_at.unwrap_or(0)
}

pub fn is_cut(world: &World, one: NodeId, other: NodeId) -> bool {
    !is_open(world.network, one, other) || !is_open(world.network, other, one)
}

pub fn are_servers_partitioned(world: &World) -> bool {
    world.config.servers().any(|server| is_cut_from_a_server(world, server))
}

fn is_cut_from_a_server(world: &World, node: NodeId) -> bool {
    world.config.servers().any(|server| is_cut(world, server, node))
}

fn is_slow(world: &World) -> bool {
    !world.network.rules.is_empty()
        || world.network.config.delay_max > HARMLESS_DELAY.max(2 * world.config.options.latency_us)
}

pub fn conditions(world: &World) -> Conditions {
    let cluster = world.config;
    let is_out = |node| !is_responsive(world, node);
    let is_client_out = |client| is_out(client) || is_cut(world, client, cluster.server_of(client));
    let services = cluster.used_services();
    if services.iter().any(|service| is_out(service) || is_cut_from_a_server(world, service)) {
        Conditions::ServiceFaults
    } else if cluster.clients().any(is_client_out) || world.network.config.loss > 0 || is_slow(world) {
        Conditions::OtherFaults
    } else if cluster.servers().any(is_out) || !world.network.cuts.is_empty() || cluster.links.peer_loss > 0 {
        Conditions::NodeFaults
    } else {
        Conditions::Calm
    }
}

/// Returns the nodes that are down, paused or stalled. A service that the program doesn't use doesn't count.
fn stopped(world: &World) -> Vec<NodeId> {
    let services = world.config.used_services();
    let all = world.config.servers().chain(services.iter()).chain(world.config.clients());
    all.filter(|node| !is_responsive(world, *node)).collect()
}

/// Ends every fault. Only running the program could show whether less is enough.
pub fn remedy(world: &World) -> Repair {
    let mut texts = Vec::new();
    let mut inputs = Vec::new();
    let stopped = stopped(world);
    if !world.network.cuts.is_empty() {
        texts.push(t!("Heal the network.").to_owned());
        inputs.push(Input::HealAll);
    }
    if world.network.config.loss + world.config.links.peer_loss > 0 {
        texts.push(t!("Set the loss to 0%.").to_owned());
        inputs.extend([set(network_param::loss.percent(0)), set(param::peer_loss.percent(0))]);
    }

    let list = |is_wanted: fn(Health, bool) -> bool| {
        let nodes = stopped.iter().copied();
        let nodes =
            nodes.filter(|node| is_wanted(world.nodes[node.index()].health, world.is_disk_stalled(*node)));
        Some(names(world, nodes)).filter(|names| !names.is_empty())
    };
    let stalled = list(|_, is_stalled| is_stalled);
    let crashed = list(|health, _| health == Health::Crashed);
    let paused = list(|health, is_stalled| health == Health::Paused && !is_stalled);
    texts.extend(stalled.map(|nodes| t!("End the disk stall on {nodes}.", nodes)));
    texts.extend(crashed.map(|nodes| t!("Restart {nodes}.", nodes)));
    texts.extend(paused.map(|nodes| t!("Resume {nodes}.", nodes)));
    inputs.extend(stopped.iter().flat_map(|node| world.inputs_that_revive(*node)));
    Repair { text: texts.join(" "), inputs }
}
