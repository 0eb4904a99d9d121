//! The store's status: which shards each client can use, and whether the hand-overs will finish.

use super::live::{World, awaited_key};
use crate::coverage::{Coverage, catching_up, faults, settled};
use crate::shards::map::{Key, Range, SHARDS_MAX};
use crate::shards::{CONTROLLER, Disk, Kind, Node};
use netsplit_kit::reach::can_talk;
use netsplit_kit::status_words::{names, sentences};
use netsplit_sim::{Micros, NodeId, ServiceState, Status, names_in_words};
use netsplit_text::{t, tn};

const NAMED_SHARDS_MAX: usize = 3;

pub fn status(world: &World) -> Status {
    let coverage = coverage(world);

    let status = match coverage.worst() {
        _ if coverage.clients.is_empty() => {
            coverage.impaired(world, t!("No client is running."), self::coverage)
        }
        Some((worst, _)) => {
            let evidence = obstacle(world, worst);
            let status = coverage.impaired(world, &sentences(&[&faults(world), &evidence]), self::coverage);
            Status { evidence, ..status }
        }
        None => catching_up(world, waiting_since).unwrap_or_else(|| available(world, coverage.all)),
    };
    let sides = coverage.side_notes(
        world.sides(),
        &|client, count| {
            if count == coverage.all {
                t!("all shards are usable").to_owned()
            } else {
                tn!(
                    count as u64,
                    "{client} can use {n} shard",
                    "{client} can use {n} shards",
                    client = world.title(client)
                )
            }
        },
        &|side| {
            if side.contains(CONTROLLER) && side.len() == 1 {
                t!("can't move shards")
            } else {
                t!("no requests get here")
            }
        },
    );
    Status { sides, ..status }
}

fn waiting_since(world: &World, client: NodeId) -> Option<Micros> {
    awaited_key(world, client).and(world.latest_operation(client)).map(|request| request.invoked)
}

/// Returns how many configurations the slowest group has yet to finish.
fn backlog(world: &World) -> u32 {
    let latest = world.node(CONTROLLER).disk.configuration().number;
    let behind = world.nodes.iter().map(|node| match &node.disk {
        Disk::Group(group) => {
            latest.saturating_sub(group.configuration.number) + u32::from(group.is_migrating())
        }
        _ => 0,
    });
    behind.max().unwrap_or(0)
}

pub fn is_settled(world: &World) -> bool {
    backlog(world) == 0
}

fn after_hand_overs(world: &World) -> netsplit_sim::World<Node> {
    // Random requests can make hot shards split in the meantime.
    let spare = if world.config.rate > 0 { SHARDS_MAX as u64 / 2 } else { 1 };
    let round = world.config.timeout + 4 * world.network.config.delay_max;
    settled(world, (u64::from(backlog(world)) + spare) * round, is_settled)
}

fn serves(world: &World, group: NodeId, key: Key) -> bool {
    matches!(world.node(group).disk, Disk::Group(group) if group.serves(key, world.config.freeze))
}

/// Whether the client's cached map, or else the controller's, leads it to a group that serves the key.
pub fn can_use(world: &World, client: NodeId, key: Key) -> bool {
    [client, CONTROLLER].into_iter().any(|source| {
        let owner = world.node(source).disk.configuration().shard_of(key).owner;
        can_talk(world, client, source) && can_talk(world, client, owner) && serves(world, owner, key)
    })
}

/// Returns the present shards that a client won't be able to use `then`.
fn missing(world: &World, then: &World, client: NodeId) -> Vec<Range> {
    let ranges = world.node(CONTROLLER).disk.configuration().shards.iter().map(|shard| shard.range);
    ranges.filter(|range| !can_use(then, client, range.first)).collect()
}

fn coverage(world: &World) -> Coverage {
    let future = after_hand_overs(world);
    let all = world.node(CONTROLLER).disk.configuration().shards.len();
    let usable = |client| (client, all - missing(world, &future.live_context(), client).len());
    Coverage { all, clients: world.running(Kind::Client).map(usable).collect() }
}

fn obstacle(world: &World, client: NodeId) -> String {
    let future = after_hand_overs(world);
    let map = world.node(CONTROLLER).disk.configuration();
    let then = future.live_context();
    let ranges = missing(world, &then, client);
    let affected = || world.running(Kind::Client).filter(|other| !missing(world, &then, *other).is_empty());
    let clients = names(world, affected());
    let count = ranges.len() as u64;
    let shards = names_in_words(&ranges.iter().map(Range::to_string).collect::<Vec<_>>());
    let mut owners = ranges.iter().map(|range| (map.shard_of(range.first).owner, range.first));
    let reason = if owners.clone().any(|(owner, key)| !serves(&then, owner, key)) {
        t!("A hand-over is stuck.")
    } else if owners.any(|(owner, _)| can_talk(world, client, owner)) {
        t!("Stale maps can't be refreshed.")
    } else {
        ""
    };

    let loss = if affected().any(|other| missing(world, &then, other) != ranges) {
        t!("{clients} can't reach some shards.", clients)
    } else if ranges.len() == map.shards.len() {
        t!("{clients} can't use any shard.", clients)
    } else if ranges.len() > NAMED_SHARDS_MAX {
        t!(
            "{clients} can use only {count} of the {all} shards.",
            clients,
            count = map.shards.len() - ranges.len(),
            all = map.shards.len()
        )
    } else {
        tn!(
            count,
            "{clients} can't use shard {shards}.",
            "{clients} can't use shards {shards}.",
            clients,
            shards
        )
    };
    sentences(&[&loss, reason])
}

fn available(world: &World, all: usize) -> Status {
    let detail = if !world.config.group_ids().any(|group| can_talk(world, CONTROLLER, group)) {
        t!("Clients find every shard with cached maps, but no move can start.")
    } else if !is_settled(&after_hand_overs(world).live_context()) {
        t!("Every shard is available, but a group can't apply the latest configuration.")
    } else if world.config.freeze {
        &t!("Clients can use all {all} shards, except for a short freeze during a hand-over.", all)
    } else {
        t!("Shards move without being frozen, so a write during a hand-over can be lost.")
    };
    Status::new(ServiceState::Working, t!("Available."), sentences(&[&faults(world), detail]))
}
