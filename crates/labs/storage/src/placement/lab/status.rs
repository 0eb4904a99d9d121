//! The cluster's status: how many keys can be read, how many replicas they have left, and whether keys are moving.

use super::live::World;
use super::picture::{map, storage_nodes};
use crate::coverage::{Coverage, brief_cause, has_faults, needs_of, parts_of};
use crate::placement::{Config, KEEPER, Kind, Map, Placement, key_name, owners};
use netsplit_kit::reach::can_talk;
use netsplit_kit::script::run_command;
use netsplit_kit::status_words::names;
use netsplit_sim::{
    Attempt, Description, Need, NodeId, NodeSet, Observation, Operation, Outcome, Progress, Request, Service,
    ServiceState, SortedMap, Timing,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<Placement> = Service {
    progress,
    are_parts_exclusive: true,
    reliance,
    describe,
    is_replicated: |kind| kind == Kind::Keeper,
    shortfall: unreadable_keys,
    ..Service::new(needs, request, timing)
};

fn reliance(kind: Kind, config: &Config) -> Option<&'static str> {
    match kind {
        Kind::Node if config.replicas == 1 => Some(t!("Keys aren't replicated.")),
        Kind::Node => Some(t!("No replica answers.")),
        Kind::Keeper | Kind::Client => None,
    }
}

/// Groups the keys that have the same holders, and the same owners in every map, because one read shows how all
/// of them fare. Returns the first key and the size of each group.
fn key_groups(world: &World) -> Vec<(u32, usize)> {
    let maps: SortedMap<u32, &Map> =
        world.nodes.iter().map(|node| (node.disk.map.epoch, &*node.disk.map)).collect();
    let mut groups: SortedMap<Vec<NodeSet>, (u32, usize)> = SortedMap::default();
    for key in map(world).keys().rev() {
        let mut places: Vec<NodeSet> =
            maps.iter().map(|(_, map)| owners(key, map, world.config).into_iter().collect()).collect();
        places.push(holders(world, key).collect());
        let (last_key, count) = groups.get_or_insert_default(places);
        *last_key = key.into();
        *count += 1;
    }
    groups.iter().map(|(_, group)| *group).collect()
}

fn holders(world: &World, key: u16) -> impl Iterator<Item = NodeId> {
    storage_nodes(world.config).filter(move |node| world.node(*node).disk.keys.contains(&key))
}

/// A client writes only when it gets a new map, so it keeps reading with a stalled disk.
fn clients(world: &World) -> impl Iterator<Item = NodeId> {
    world.running(Kind::Client)
}

fn needs(world: &World) -> Vec<Need> {
    needs_of(clients(world), &key_groups(world).into_iter().map(|(key, _)| key).collect::<Vec<_>>())
}

fn request(_: &World, need: Need) -> Request {
    run_command(need.user, "read", &[("key", &key_name(need.part as u16))]).into()
}

/// A repeated request abandons the previous read, so only a success tells anything.
fn progress(world: &World, attempt: &Attempt) -> Progress {
    let key = key_name(attempt.need.part as u16);
    let is_answer = |read: &Operation| {
        read.client == attempt.need.user && read.key == key && matches!(read.ended, Some((_, Outcome::Ok(_))))
    };
    Progress::served_if(world.operations().iter_from(attempt.first_operation).any(is_answer))
}

/// A read can wait for a key to move, and for each replica that is out of reach.
fn timing(world: &World) -> Timing {
    Timing { hops: 8, work: (world.config.replicas + 1) * world.config.look, timeout: world.config.look }
}

fn coverage(world: &World, observation: &Observation) -> Coverage {
    let groups = key_groups(world);
    let size = |part: u32| groups.iter().find(|(key, _)| *key == part).map_or(0, |(_, size)| *size);
    Coverage::new(observation, map(world).keys().len(), &size)
}

fn unreadable_keys(world: &World, observation: &Observation) -> u64 {
    let coverage = coverage(world, observation);
    coverage.worst().map_or(0, |(_, readable)| (coverage.all - readable) as u64)
}

fn describe(world: &World, observation: &Observation) -> Description {
    let coverage = coverage(world, observation);
    let description = if observation.state == ServiceState::Working {
        Description::new("", availability(world))
    } else {
        let headline = shortfall(world, observation, &coverage);
        headline.map_or_default(|headline| Description::new(headline, brief_cause(observation)))
    };
    let sides = coverage.side_notes(world.sides(), &|client, count| readable(world, client, count), unused);
    Description { sides, ..description }
}

fn readable(world: &World, client: NodeId, count: usize) -> String {
    tn!(count as u64, "{client} can read {n} key", "{client} can read {n} keys", client = world.title(client))
}

fn unused(side: &NodeSet) -> &'static str {
    if side.contains(KEEPER) && side.len() == 1 {
        t!("can't update the map")
    } else {
        t!("no reads get here")
    }
}

fn replicas_in_reach(world: &World, client: NodeId, key: u16) -> usize {
    holders(world, key).filter(|node| world.are_connected(client, *node)).count()
}

/// Counts the keys that the worst-served clients can't read, if all their replicas are out of reach.
fn shortfall(world: &World, observation: &Observation, coverage: &Coverage) -> Option<String> {
    let (worst, readable) = coverage.worst().filter(|(_, readable)| *readable > 0)?;
    let clients = names(world, coverage.clients_with(readable).iter());
    let all = coverage.all;
    let count = all - readable;
    let is_out_of_reach = |key: &u32| replicas_in_reach(world, worst, *key as u16) == 0;
    let are_out_of_reach = parts_of(&observation.unmet, worst).iter().all(is_out_of_reach);
    are_out_of_reach.then(|| t!("{clients} can't read {count} of {all} keys.", clients, count, all))
}

fn availability(world: &World) -> String {
    let is_rebalancing = |node: NodeId| {
        let disk = world.node(node).disk;
        disk.map.epoch < world.node(KEEPER).disk.map.epoch || !disk.transfers.is_empty()
    };
    let fewest_for = |client| map(world).keys().map(|key| replicas_in_reach(world, client, key)).min();
    if !storage_nodes(world.config).any(|node| can_talk(world, KEEPER, node)) {
        t!("Clients can still locate keys on their own, but no node can join or leave.").to_owned()
    } else if !has_faults(world) && storage_nodes(world.config).any(is_rebalancing) {
        t!("The cluster map has changed, and the nodes are rebalancing their keys.").to_owned()
    } else if world.config.replicas == 1 {
        t!("Every key can be read, but each is stored on only one node.").to_owned()
    } else {
        tn!(
            clients(world).filter_map(fewest_for).min().unwrap_or(0) as u64,
            "Every key can be read, but some have only {n} reachable replica.",
            "Every key has at least {n} reachable replicas."
        )
    }
}
