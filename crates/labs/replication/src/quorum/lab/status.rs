//! The store's status: which clients can read and write its keys, and whether reads can be stale.

use super::keys::{self, judged_keys};
use super::live::{World, clients, main_key};
use super::product::{self, cluster, is_cassandra, risks};
use super::reach::{Access, Reach};
use crate::observed::{are_links_even, impaired_if, needs_of, no_requests, users};
use crate::quorum::Quorum;
use crate::quorum::cassandra::OpKind;
use crate::quorum::versioning::reconciled;
use netsplit_kit::reach::{components, is_responsive};
use netsplit_kit::script::run_command;
use netsplit_kit::status_words::lost_replies;
use netsplit_sim::{
    Attempt, Description, Margin, Need, NodeId, NodeSet, Observation, Progress, Request, Service,
    ServiceState, SideNote, Timing,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<Quorum> = Service {
    progress,
    condition: |world| impaired_if(has_rival_quorums(world)),
    is_condition_fixed,
    restart_first,
    describe,
    cluster,
    risks,
    ..Service::new(needs, request, timing)
};

/// The parts are reads and writes of the first key, followed by those of the second, and so on.
const READ: u32 = 0;
const WRITE: u32 = 1;
const PARTS_PER_KEY: u32 = 2;

fn key_of(world: &World, part: u32) -> String {
    keys::name(world, part / PARTS_PER_KEY)
}

fn is_read(need: Need) -> bool {
    need.part % PARTS_PER_KEY == READ
}

fn needs(world: &World) -> Vec<Need> {
    let parts_of = |key: u32| [READ, WRITE].map(|part| key * PARTS_PER_KEY + part);
    needs_of(clients(world), &judged_keys(world).into_iter().flat_map(parts_of).collect::<Vec<_>>())
}

fn request(world: &World, need: Need) -> Request {
    let reach = Reach { world, key: &key_of(world, need.part) };
    let mut arguments = vec![("key", reach.key)];
    if !can_driver_choose(world) {
        arguments.insert(0, ("to", world.name(reach.access(need.user).coordinator)));
    }
    if is_read(need) {
        return run_command(need.user, "read", &arguments).into();
    }
    arguments.push(("value", "0"));
    run_command(need.user, "write", &arguments).into()
}

/// While every node is as good as any other, Cassandra's requests name no coordinator. If they did and that one
/// crashed, each of them would wait for a timeout of its own.
fn can_driver_choose(world: &World) -> bool {
    let network = world.network;
    is_cassandra(world)
        && network.cuts.is_empty()
        && network.rules.is_empty()
        && world.ids().all(|node| is_responsive(world, node))
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    let need = attempt.need;
    let key = key_of(world, need.part);
    let operations = world.operations().iter_from(attempt.first_operation);
    let own =
        operations.filter(|it| it.client == need.user && (it.f == "read") == is_read(need) && it.key == key);
    Progress::of(own.filter_map(|it| it.ended.as_ref().map(|(_, outcome)| outcome)))
}

/// Each phase takes four message delays. In a sloppy quorum, it can also wait for a stand-in to be asked.
fn timing(world: &World) -> Timing {
    let config = world.config;
    // A read, the merge that can follow it, and a write with its own read can all queue behind another write.
    let phases_per_key = if config.read_first || config.merge { 7 } else { 3 };
    let phases = phases_per_key * judged_keys(world).len() as u64;
    let stand_ins = if config.sloppy { phases * config.patience } else { 0 };
    let work = stand_ins + silent_coordinators(world) * config.client_timeout;
    Timing { hops: 4 * phases, work, timeout: config.client_timeout.max(config.detection_time()) }
}

/// It is better to bring back a replica that has every acknowledged write.
fn restart_first(world: &World) -> Vec<NodeId> {
    let reach = main_key(world);
    let is_fresh = |node: &NodeId| {
        let disk = world.node(*node).disk;
        world
            .monitors
            .acknowledged_writes(reach.key)
            .all(|dot| disk.copies(reach.key).any(|it| it.cover(dot)))
    };
    reach.voters().filter(|node| !world.is_up(*node)).filter(is_fresh).collect()
}

fn accesses(reach: &Reach) -> Vec<Access> {
    clients(reach.world).map(|client| reach.access(client)).collect()
}

/// Whether two clients have write quorums among servers that can't reach each other at all.
fn has_rival_quorums(world: &World) -> bool {
    if world.network.cuts.is_empty() {
        return false;
    }
    let reach = main_key(world);
    let writers: Vec<Access> = accesses(&reach).into_iter().filter(|it| it.write.are_enough()).collect();
    let groups = components(reach.servers().collect(), &|one, other| reach.answers(one, other));
    groups.iter().filter(|group| writers.iter().any(|it| group.contains(&it.coordinator))).count() > 1
}

/// Rival quorums depend only on the faults and on the key in use, which stays the same while no client is busy.
fn is_condition_fixed(world: &World) -> bool {
    let is_idle = |client: NodeId| match world.node(client).state {
        Some(Quorum::Client(it)) => it.requests.outstanding().is_none() && it.requests.queued() == 0,
        _ => false,
    };
    world.network.cuts.is_empty() || world.config.rate == 0 && clients(world).all(is_idle)
}

/// Returns how many coordinators a client might try in vain. The random workload picks them blindly.
fn silent_coordinators(world: &World) -> u64 {
    if world.config.rate == 0 {
        return 0;
    }
    let reach = main_key(world);
    let silent = |client| {
        world.config.coordinators_of(client).iter().filter(|server| !reach.answers(client, *server)).count()
            as u64
    };
    clients(world).map(silent).max().unwrap_or(0)
}

fn describe(world: &World, observation: &Observation) -> Description {
    // A key that fails is described in preference to one that doesn't.
    let first_part = observation.unmet.first().map_or(0, |need| need.part / PARTS_PER_KEY * PARTS_PER_KEY);
    let reach = Reach { world, key: &key_of(world, first_part) };
    let readers = users(&observation.met, first_part + READ);
    let writers = users(&observation.met, first_part + WRITE);
    let all = accesses(&reach);
    let sides = world.sides().into_iter().map(|side| side_note(&reach, &readers, &writers, side)).collect();
    let Some(worst) = all.iter().min_by_key(|it| it.reached) else {
        return Description { sides, ..no_requests() };
    };
    let is_served = |it: &Access| readers.contains(it.client) && writers.contains(it.client);
    let unserved: Vec<&Access> = all.iter().filter(|it| !is_served(it)).collect();
    let description = match observation.state {
        ServiceState::Working => available(&reach, worst),
        ServiceState::Recovering => Description::default(),
        _ if !unserved.is_empty() => impaired(&reach, observation, &unserved),
        _ => unreliable(&reach),
    };
    Description { evidence: evidence(&reach, worst), sides, ..description }
}

fn available(reach: &Reach, worst: &Access) -> Description {
    let world = reach.world;
    let config = world.config;
    let key = reach.key;
    let among: NodeSet = reach.voters().filter(|voter| reach.answers(worst.coordinator, *voter)).collect();
    let versions = reconciled(among.iter().flat_map(|node| world.node(node).disk.copies(key)), config);
    // The random workload has conflicts all the time, so the status would flicker.
    if config.rate == 0 && versions.len() > 1 {
        return Description::new(t!("Available."), t!("Concurrent writes have left siblings."));
    }
    let margin = margin(reach, worst, among);
    let reason = match &margin {
        Some(margin) if !is_cassandra(world) => strength(reach, margin),
        _ => caveat(world),
    };
    Description { margin, ..Description::new(t!("Available."), reason) }
}

/// With stand-ins, data centres, a second key or a partial partition, it matters which servers crash.
fn margin(reach: &Reach, access: &Access, among: NodeSet) -> Option<Margin> {
    let world = reach.world;
    let config = world.config;
    let is_even = |node| reach.voters().all(|voter| reach.answers(node, voter) == among.contains(voter));
    let has_one_key = config.rate == 0 && judged_keys(world).len() == 1;
    let can_use_any_node =
        clients(world).all(|client| config.coordinators_of(client).count() == config.nodes);
    let is_plain =
        can_use_any_node && !config.sloppy && !config.session && has_one_key && are_links_even(world);
    let is_clear = is_plain && !config.has_local_quorums() && among.iter().chain(clients(world)).all(is_even);
    let crashes = (among.len() as u64).checked_sub(access.read.needed.max(access.write.needed))?;
    is_clear.then_some(Margin { crashes, among })
}

fn strength(reach: &Reach, margin: &Margin) -> String {
    let config = reach.world.config;
    let key = reach.key;
    let is_reduced = margin.among.len() < reach.voters().count();
    match margin.crashes {
        0 => t!("The quorums for {key} have no replica to spare.", key),
        crashes if is_reduced && !config.do_quorums_overlap() => tn!(
            crashes,
            "It can survive {n} more crash, but reads might be stale.",
            "It can survive {n} more crashes, but reads might be stale."
        ),
        crashes if is_reduced => tn!(
            crashes,
            "The quorums for {key} can survive {n} more crash.",
            "The quorums for {key} can survive {n} more crashes.",
            key
        ),
        crashes if !config.do_quorums_overlap() => tn!(
            crashes,
            "It can survive {n} crash, but reads might be stale.",
            "It can survive {n} crashes, but reads might be stale."
        ),
        crashes => tn!(
            crashes,
            "The quorums for {key} can survive {n} crash.",
            "The quorums for {key} can survive {n} crashes.",
            key
        ),
    }
}

/// Says what can still go wrong while every client has a quorum.
fn caveat(world: &World) -> String {
    let config = world.config;
    let caveat = if config.has_local_quorums() && !config.do_quorums_overlap() {
        t!("A read can miss another data centre's write.")
    } else if is_cassandra(world) && !config.sloppy {
        return product::freshness(config);
    } else if !config.do_quorums_overlap() {
        t!("Reads might be stale because R + W ≤ N.")
    } else if config.sloppy {
        t!("Reads might be stale because quorums can include stand-ins.")
    } else {
        t!("R + W > N, so read and write quorums overlap.")
    };
    // Non-breaking spaces keep the formula on one line.
    ["R + W ≤ N", "R + W > N"]
        .iter()
        .fold(caveat.to_owned(), |text, formula| text.replace(formula, &formula.replace(' ', "\u{a0}")))
}

/// Every client can read and write, but not as usual.
fn unreliable(reach: &Reach) -> Description {
    let world = reach.world;
    if has_rival_quorums(world) {
        let risk = if is_cassandra(world) {
            product::rivalry(world.config)
        } else {
            t!("Each side has its own quorum for {key}.", key = reach.key)
        };
        Description::new(t!("Available, but replicas can diverge."), risk)
    } else if world.network.config.loss > 0 {
        Description::new(t!("Unreliable."), t!("One lost message can make a request time out."))
    } else {
        Description::default()
    }
}

/// At least one client can't read or can't write.
fn impaired(reach: &Reach, observation: &Observation, unserved: &[&Access]) -> Description {
    let Observation { met, unmet, .. } = observation;
    let can_only_read = met.iter().all(|need| is_read(*need)) && !unmet.iter().any(|need| is_read(*need));
    let headline = if can_only_read { t!("Read-only.") } else { "" };
    Description::new(headline, obstacle(reach, unserved).unwrap_or_default())
}

/// Says why the client that is worst off, and any others like it, aren't served.
fn obstacle(reach: &Reach, unserved: &[&Access]) -> Option<String> {
    let world = reach.world;
    let config = world.config;
    let key = reach.key;
    let worst = unserved.iter().min_by_key(|it| it.reached)?;
    let Access { read, write, .. } = **worst;
    let alike = unserved.iter().filter(|it| (it.read, it.write) == (read, write));
    if let Some(loss) = lost_replies(world, alike.clone().map(|it| it.client), reach.voters()) {
        return Some(loss);
    }
    let clients = world.in_words(alike.map(|it| it.client));
    let r = read.needed;
    let w = write.needed;
    let are_all_down = reach.voters().all(|voter| !world.is_up(voter));
    Some(match worst.reached {
        0 if are_all_down && judged_keys(world).len() > 1 => t!("Every replica of {key} is down.", key),
        0 if are_all_down || world.network.cuts.is_empty() => return None,
        _ if is_cassandra(world) && !write.are_enough() => {
            product::shortage(config, &clients, key, OpKind::Write, write)
        }
        _ if is_cassandra(world) && !read.are_enough() => {
            product::shortage(config, &clients, key, OpKind::Read, read)
        }
        0 => t!("{clients} can't reach any server for {key}.", clients, key),
        _ if !write.are_enough() => tn!(
            write.reached,
            "{clients} can reach only {n} server for {key}, but a write needs {w}.",
            "{clients} can reach only {n} servers for {key}, but a write needs {w}.",
            clients,
            key,
            w
        ),
        _ if !read.are_enough() => tn!(
            read.reached,
            "{clients} can reach only {n} server for {key}, but a read needs {r}.",
            "{clients} can reach only {n} servers for {key}, but a read needs {r}.",
            clients,
            key,
            r
        ),
        _ if config.session || world.network.config.loss > 0 => return None,
        _ => t!("Replies arrive too late.").to_owned(),
    })
}

fn evidence(reach: &Reach, access: &Access) -> String {
    // The count includes servers that a local quorum can't use.
    if reach.world.config.has_local_quorums() {
        return String::new();
    }
    t!(
        "{client} can reach {count} of the servers for {key}. A read needs {r}, and a write needs {w}.",
        client = reach.world.title(access.client),
        count = access.reached,
        key = reach.key,
        r = access.read.needed,
        w = access.write.needed
    )
}

fn side_note(reach: &Reach, readers: &NodeSet, writers: &NodeSet, nodes: NodeSet) -> SideNote {
    let key = reach.key;
    let Some(client) = clients(reach.world).find(|client| nodes.contains(*client)) else {
        // A side without clients can still be serving them across a partial partition.
        let serves = |client| reach.voters().any(|it| nodes.contains(it) && reach.answers(client, it));
        let is_working = writers.iter().any(serves);
        return SideNote::new(nodes, is_working, t!("no client running here"));
    };
    let can_read = readers.contains(client);
    let can_write = writers.contains(client);
    let text = match (can_read, can_write) {
        (true, true) => t!("can read and write {key}", key),
        (true, false) => t!("can only read {key}", key),
        (false, true) => t!("can only write {key}", key),
        (false, false) => t!("can't read or write {key}", key),
    };
    SideNote::new(nodes, can_read && can_write, text)
}
