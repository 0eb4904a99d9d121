//! The store's status: which shards each client can use, and whether the hand-overs can finish.

use super::inputs::write;
use super::live::{World, awaited_key};
use crate::coverage::{Coverage, brief_cause, needs_of, parts_of};
use crate::shards::map::{Key, Shard};
use crate::shards::{CONTROLLER, Config, Disk, Kind, Node};
use netsplit_kit::reach::{can_talk, delivers, is_responsive};
use netsplit_kit::status_words::names;
use netsplit_sim::{
    Attempt, Description, Input, Need, NodeId, NodeSet, Observation, Progress, Request, Service,
    ServiceState, Timing, names_in_words,
};
use netsplit_text::{t, tn};

const NAMED_SHARDS_MAX: usize = 2;

pub const SERVICE: Service<Node> = Service {
    progress,
    are_parts_exclusive: true,
    reliance,
    describe,
    ..Service::new(needs, request, timing)
};

fn reliance(kind: Kind, _: &Config) -> Option<&'static str> {
    matches!(kind, Kind::Group).then(|| t!("Each shard has one owner."))
}

/// Every client wants every shard. A part is a shard's first key.
fn needs(world: &World) -> Vec<Need> {
    let shards = &world.node(CONTROLLER).disk.configuration().shards;
    let keys: Vec<u32> = shards.iter().map(|shard| shard.range.first.0.into()).collect();
    needs_of(world.running(Kind::Client).filter(|client| is_responsive(world, *client)), &keys)
}

fn shard(world: &World, part: u32) -> Shard {
    world.node(CONTROLLER).disk.configuration().shard_of(Key(part as u8))
}

/// Returns the serial number of the latest request that a client is no longer waiting for.
fn answered(world: &World, client: NodeId) -> u64 {
    let Disk::Client(disk) = world.node(client).disk else { return 0 };
    u64::from(disk.serial) - u64::from(awaited_key(world, client).is_some())
}

/// The request is a write, because a group with a stalled disk can still read. A client that is waiting for another
/// shard starts afresh, because it never abandons a request.
fn request(world: &World, Need { user, part }: Need) -> Request {
    let write = write(user, &Key(part as u8).to_string(), "1");
    let (inputs, requests) = match awaited_key(world, user) {
        None => (vec![write], 1),
        Some(key) if shard(world, part).range.contains(key) => (Vec::new(), 1),
        Some(_) => (vec![Input::Crash(user), Input::Restart(user), write], 2),
    };
    Request { inputs, mark: answered(world, user) + requests }
}

/// A stale map can lead to a shard's old owner while its new one can't serve. That doesn't last if a request for
/// another shard is going to refresh the map.
fn progress(world: &World, &Attempt { need: Need { user, part }, mark, .. }: &Attempt) -> Progress {
    let is_dead_end =
        |shard: &Shard| !serves(world, shard.owner, shard.range.first) || !can_talk(world, user, shard.owner);
    let map = world.node(user).disk.configuration();
    let will_refresh = map.number < world.node(CONTROLLER).disk.configuration().number
        && can_talk(world, user, CONTROLLER)
        && map.shards.iter().any(is_dead_end);
    let is_stopgap = will_refresh && is_dead_end(&shard(world, part));
    Progress::served_if(answered(world, user) >= mark && !is_stopgap)
}

/// A request can meet a stale map and then a frozen shard, which costs it a timeout.
fn timing(world: &World) -> Timing {
    Timing { hops: 8, work: world.config.timeout, timeout: world.config.timeout }
}

fn describe(world: &World, observation: &Observation) -> Description {
    let all = world.node(CONTROLLER).disk.configuration().shards.len();
    let description = match observation.state {
        ServiceState::Working => Description::new("", availability(world, all)),
        _ => obstacle(world, observation).unwrap_or_default(),
    };
    let coverage = Coverage::new(observation, all, &|_| 1);
    let sides =
        coverage.side_notes(world.sides(), &|client, count| reachable(world, client, count, all), unused);
    Description { sides, ..description }
}

/// A shard that is reachable can still be frozen for a moment.
fn reachable(world: &World, client: NodeId, count: usize, all: usize) -> String {
    if count == all {
        return t!("all shards are reachable").to_owned();
    }
    tn!(
        count as u64,
        "{client} can reach {n} shard",
        "{client} can reach {n} shards",
        client = world.title(client)
    )
}

fn unused(side: &NodeSet) -> &'static str {
    if side.contains(CONTROLLER) && side.len() == 1 {
        t!("can't move shards")
    } else {
        t!("no client gets through")
    }
}

pub fn serves(world: &World, group: NodeId, key: Key) -> bool {
    matches!(world.node(group).disk, Disk::Group(group) if group.serves(key, world.config.freeze))
}

/// Whether a group can't get the next configuration, or can't hand a shard over.
fn is_a_group_stuck(world: &World) -> bool {
    let latest = world.node(CONTROLLER).disk.configuration().number;
    world.config.group_ids().any(|id| {
        let Disk::Group(group) = world.node(id).disk else { return false };
        group.configuration.number < latest && !delivers(world, CONTROLLER, id)
            || group.outgoing.iter().any(|shard| !can_talk(world, id, shard.to))
    })
}

/// Whether a client could reach a shard's owner, if only it could get the latest map.
fn is_misled(world: &World, Need { user, part }: Need) -> bool {
    let Shard { range, owner } = shard(world, part);
    world.node(user).disk.configuration().shard_of(range.first).owner != owner
        && world.are_connected(user, owner)
        && !world.are_connected(user, CONTROLLER)
}

/// Names the shards that are missing, if they are few and the same for all affected clients.
fn obstacle(world: &World, observation: &Observation) -> Option<Description> {
    let affected = observation.unserved();
    let client = affected.iter().next()?;
    let parts = parts_of(&observation.unmet, client);
    let clients = names(world, affected.iter());
    let has_stale_map = observation.unmet.iter().any(|need| is_misled(world, *need));
    let why =
        if has_stale_map { t!("The controller can't refresh stale maps.") } else { brief_cause(observation) };
    if parts.len() > NAMED_SHARDS_MAX || affected.iter().any(|it| parts_of(&observation.unmet, it) != parts) {
        let loss = t!("{clients} can't use some shards.", clients);
        return (!observation.met.is_empty()).then(|| Description::new(loss, why));
    }
    let missing: Vec<Shard> = parts.into_iter().map(|part| shard(world, part)).collect();
    let is_in_transit = |shard: &Shard| !serves(world, shard.owner, shard.range.first);
    let cause = if missing.iter().any(is_in_transit) && (is_a_group_stuck(world) || !world.config.resend) {
        t!("A hand-over is stuck.")
    } else {
        why
    };
    let shards = names_in_words(&missing.iter().map(|shard| shard.range.to_string()).collect::<Vec<_>>());
    let count = missing.len() as u64;
    let loss = tn!(
        count,
        "{clients} can't use shard {shards}.",
        "{clients} can't use shards {shards}.",
        clients,
        shards
    );
    Some(Description::new(loss, cause))
}

fn availability(world: &World, all: usize) -> String {
    if !world.config.group_ids().any(|group| delivers(world, CONTROLLER, group)) {
        t!("Clients find every shard with cached maps, but no move can start.").to_owned()
    } else if is_a_group_stuck(world) {
        t!("Every shard is reachable, but a group can't apply the latest configuration.").to_owned()
    } else if world.config.freeze {
        t!("Clients can use all {all} shards, except for a short freeze during a hand-over.", all)
    } else {
        t!("Shards move without being frozen, so a write during a hand-over can be lost.").to_owned()
    }
}
