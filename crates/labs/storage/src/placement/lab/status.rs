//! The cluster's status: how many keys can be read, how many replicas they have left, and whether keys are moving.

use super::live::{World, waiting_since};
use super::picture::storage_nodes;
use crate::coverage::{Coverage, catching_up, faults, settled};
use crate::placement::{KEEPER, KEYS, Kind, Map, Placement, owners};
use netsplit_kit::reach::can_talk;
use netsplit_kit::status_words::{names, sentences};
use netsplit_sim::{NodeId, ServiceState, Status};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let coverage = coverage(world);
    let status = match coverage.worst() {
        _ if coverage.clients.is_empty() => {
            coverage.impaired(world, t!("No client is running."), self::coverage)
        }
        Some(worst) => impaired(world, &coverage, worst),
        None => catching_up(world, waiting_since).unwrap_or_else(|| available(world)),
    };
    let sides = coverage.side_notes(
        world.sides(),
        &|client, count| {
            tn!(
                count as u64,
                "{client} can read {n} key",
                "{client} can read {n} keys",
                client = world.title(client)
            )
        },
        &|side| {
            if side.contains(KEEPER) && side.len() == 1 {
                t!("can't update the map")
            } else {
                t!("no reads get here")
            }
        },
    );
    Status { sides, ..status }
}

/// Whether every node that has a part to play has the newest map, and no keys to send.
fn is_balanced(world: &World) -> bool {
    let map = &world.node(KEEPER).disk.map;
    storage_nodes(world.config).all(|node| {
        let disk = world.node(node).disk;
        let is_disk_known = disk.serial == 0 || map.new_disks.contains(&(node, disk.serial));
        let has_left = map.weight(node) == 0 && (disk.keys.is_empty() || !world.is_up(node));
        has_left || disk.map.epoch == map.epoch && disk.transfers.is_empty() && is_disk_known
    })
}

fn rebalanced(world: &World) -> netsplit_sim::World<Placement> {
    settled(world, 3 * world.config.look + 8 * world.network.config.delay_max, is_balanced)
}

fn coverage(world: &World) -> Coverage {
    let future = rebalanced(world);
    let then = future.live_context();
    let readable =
        |client| (1..=KEYS).filter(|key| can_read(&then, client, *key, &then.node(client).disk.map)).count();
    Coverage {
        all: KEYS.into(),
        clients: world.running(Kind::Client).map(|client| (client, readable(client))).collect(),
    }
}

/// Follows a read from replica to replica, and through the newer maps that the client gets on the way.
fn can_read(world: &World, client: NodeId, key: u16, map: &Map) -> bool {
    let newest = &world.node(KEEPER).disk.map;
    for node in owners(key, map, world.config) {
        let disk = world.node(node).disk;
        if can_talk(world, client, node) && disk.map.epoch >= map.epoch {
            if disk.map.epoch > map.epoch && !owners(key, &disk.map, world.config).contains(&node) {
                return can_read(world, client, key, &disk.map);
            }
            if disk.keys.contains(&key) {
                return true;
            }
        }
        if newest.epoch > map.epoch && can_talk(world, client, KEEPER) {
            return can_read(world, client, key, newest);
        }
    }
    false
}

fn replicas_in_reach(world: &World, client: NodeId, key: u16) -> usize {
    storage_nodes(world.config)
        .filter(|node| world.node(*node).disk.keys.contains(&key) && can_talk(world, client, *node))
        .count()
}

fn impaired(world: &World, coverage: &Coverage, (worst, readable): (NodeId, usize)) -> Status {
    let clients = names(world, coverage.those(|count| count == readable).iter());
    let count = coverage.all - readable;
    let out_of_reach = (1..=KEYS).filter(|key| replicas_in_reach(world, worst, *key) == 0).count();
    let evidence = match readable {
        0 => t!("{clients} can't read any key.", clients),
        _ if out_of_reach == count && world.config.replicas == 1 => {
            t!("{clients} can't reach {count} of the {all} unreplicated keys.", clients, count, all = KEYS)
        }
        _ if out_of_reach == count => {
            t!(
                "For {count} of the {all} keys, {clients} can't reach any replica.",
                clients,
                count,
                all = KEYS
            )
        }
        _ if is_balanced(world) => t!(
            "With a stale map, {clients} can't read {count} of the {all} keys.",
            clients,
            count,
            all = KEYS
        ),
        _ => t!(
            "Rebalancing is unfinished, and {clients} can't read {count} of the {all} keys.",
            clients,
            count,
            all = KEYS
        ),
    };
    let status = coverage.impaired(world, &sentences(&[&faults(world), &evidence]), self::coverage);
    Status { evidence, ..status }
}

fn available(world: &World) -> Status {
    let detail = if !storage_nodes(world.config).any(|node| can_talk(world, KEEPER, node)) {
        t!("Clients can still locate keys on their own, but no node can join or leave.")
    } else if is_balanced(world) {
        &redundancy(world)
    } else if is_balanced(&rebalanced(world).live_context()) {
        t!("The cluster map has changed, and the nodes are rebalancing their keys.")
    } else {
        t!("Every key can be read, but rebalancing can't finish.")
    };
    Status::new(ServiceState::Working, t!("Available."), sentences(&[&faults(world), detail]))
}

fn redundancy(world: &World) -> String {
    let fewest_for = |client| (1..=KEYS).map(|key| replicas_in_reach(world, client, key)).min();
    let fewest = world.running(Kind::Client).filter_map(fewest_for).min().unwrap_or(0) as u64;
    if world.config.replicas == 1 {
        return t!("Every key can be read, but each is stored on only one node.").to_owned();
    }
    tn!(
        fewest,
        "Every key can be read, but some have only {n} reachable replica.",
        "Every key has at least {n} reachable replicas."
    )
}
