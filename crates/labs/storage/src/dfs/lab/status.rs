//! The file system's status: who can append, and how many replicas the worst-off chunks have left.

use super::inputs::append;
use super::live::World;
use super::replicas::{fewest_replicas, replica_counts, stranded_replicas};
use crate::dfs::{Config, Files, Kind, MASTER};
use netsplit_kit::reach::{can_talk, is_responsive};
use netsplit_kit::status_words::{names, outages};
use netsplit_sim::ServiceState::{Partial, Recovering, Unknown, Working};
use netsplit_sim::{
    Condition, Description, Need, NodeId, NodeSet, Observation, Progress, Service, SideNote, Timing,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<Files> = Service {
    progress: |world, attempt| Progress::of(world.outcomes_in(attempt, Some("append"))),
    forecasts_work: has_hidden_fault,
    condition,
    reliance,
    describe,
    ..Service::new(needs, |_, need| append(need.user).into(), timing)
};

fn reliance(kind: Kind, config: &Config) -> Option<&'static str> {
    match kind {
        Kind::Master if config.is_nfs() => Some(t!("Only the server stores the file.")),
        Kind::Master => Some(t!("Only the master grants leases.")),
        Kind::ChunkServer => config.all.then(|| t!("An append must reach every replica.")),
        Kind::Client => None,
    }
}

/// Whether a link has a fault that the master doesn't avoid when it places a chunk. Who can append then changes from
/// one chunk to the next, so a forecast has to fill the current one.
fn has_hidden_fault(world: &World) -> bool {
    let in_use = |kind| world.running(kind).filter(|node| world.are_connected(*node, MASTER));
    let is_cut_off = |client| in_use(Kind::ChunkServer).any(|server| !world.are_connected(client, server));
    // Under settings that come with a warning, the ongoing work's own luck would decide the forecast.
    let is_sound = world.config.warnings(&world.network.config).is_empty();
    is_sound
        && !world.config.is_nfs()
        && (!world.network.rules.is_empty() || in_use(Kind::Client).any(is_cut_off))
}

fn needs(world: &World) -> Vec<Need> {
    world.running(Kind::Client).filter(|client| is_responsive(world, *client)).map(Need::of).collect()
}

/// An append can wait behind another, and both can find their chunk full and start again.
fn timing(world: &World) -> Timing {
    let config = world.config;
    let failover = if config.is_nfs() { 0 } else { config.lease.max(3 * config.every) };
    // A client gives up on a link this slow, and its retries would use up a forecast before 36 such hops had passed.
    let outlasts_timeout = !world.network.rules.is_empty() && world.slowest_delay() > config.patience;
    let hops = match (config.is_nfs(), outlasts_timeout) {
        (true, _) => 8,
        (false, true) => 18,
        (false, false) => 36,
    };
    Timing { hops, work: 0, timeout: failover + config.patience }
}

fn condition(world: &World) -> Condition {
    if hidden_cut(world).is_some() || waits_for_a_write(world) {
        Condition::Unpredictable
    } else if fewest_replicas(world) < world.config.copies {
        Condition::Impaired
    } else if !world.config.repair && !unnoticed_failures(world).is_empty() {
        Condition::Unpredictable
    } else if !silent_servers(world).is_empty() {
        Condition::Impaired
    } else {
        Condition::Normal
    }
}

/// Returns a node and a chunkserver that both reach the master, but not each other. Whether an append needs that link
/// depends on which client happens to start each chunk.
fn hidden_cut(world: &World) -> Option<(NodeId, NodeId)> {
    if world.config.is_nfs() || world.network.cuts.is_empty() {
        return None;
    }
    let is_in_use = |node: &NodeId| world.are_connected(*node, MASTER);
    world.ids().filter(is_in_use).find_map(|node| {
        let mut servers = world.running(Kind::ChunkServer).filter(is_in_use);
        let server = servers.find(|server| *server != node && !world.are_connected(node, *server))?;
        Some(if world.network.blocks(node, server) { (node, server) } else { (server, node) })
    })
}

/// Whether replicas are missing, and a stalled server that the next append doesn't write to still sends heartbeats.
/// It falls silent only if a later chunk happens to be placed on it.
fn waits_for_a_write(world: &World) -> bool {
    let current = world.node(MASTER).disk.chunks.last();
    let is_spared = |server| current.is_some_and(|chunk| !chunk.members.contains(&server));
    world.config.repair
        && (1..world.config.copies).contains(&fewest_replicas(world))
        && world.running(Kind::ChunkServer).any(|it| world.is_disk_stalled(it) && is_spared(it))
}

/// Returns the chunkservers on which the master would place a chunk.
fn presumed_alive(world: &World) -> Vec<NodeId> {
    let Some(Files::Master(master)) = world.node(MASTER).state else { return Vec::new() };
    master.alive.iter().map(|(server, _)| *server).collect()
}

fn unnoticed_failures(world: &World) -> Vec<NodeId> {
    presumed_alive(world).into_iter().filter(|it| !is_responsive(world, *it)).collect()
}

/// Returns the chunkservers that the master is about to declare dead. Until then, a new chunk can wait for them.
fn silent_servers(world: &World) -> Vec<NodeId> {
    let is_silent = |server: &NodeId| !world.is_up(*server) || world.network.blocks(*server, MASTER);
    presumed_alive(world).into_iter().filter(is_silent).collect()
}

fn counts_on(world: &World, servers: Vec<NodeId>) -> String {
    t!("{master} still counts on {servers}.", master = the_master(), servers = names(world, servers))
}

/// Says what might go wrong with the next chunks.
fn risk(world: &World) -> Description {
    let (headline, why) = match hidden_cut(world) {
        Some((one, other)) => (
            t!("Appends might get stuck."),
            t!(
                "{master} doesn't know that {one} can't reach {other}.",
                master = the_master(),
                one = world.title(one),
                other = world.title(other)
            ),
        ),
        None if waits_for_a_write(world) => (
            t!("Missing replicas might not be replaced."),
            t!("{master} hasn't noticed a stalled disk.", master = the_master()),
        ),
        None => (t!("A new chunk might get too few replicas."), counts_on(world, unnoticed_failures(world))),
    };
    Description::new(headline, why)
}

fn describe(world: &World, observation: &Observation) -> Description {
    let description = match observation.state {
        Working => Description::new(t!("The file is available."), replication(world)),
        Unknown => risk(world),
        _ if !observation.unmet.is_empty() => failing(world, observation),
        _ if condition(world) == Condition::Normal => Description::default(),
        Recovering if fewest_replicas(world) >= world.config.copies => {
            Description::new(t!("Appends might have to wait."), counts_on(world, silent_servers(world)))
        }
        Recovering => Description::new(replication(world), t!("Missing replicas will be replaced.")),
        Partial if !world.config.repair => {
            Description::new(replication(world), t!("Appends still work, but re-replication is off."))
        }
        Partial if observation.delayed.is_empty() => {
            Description::new(replication(world), t!("Appends still work."))
        }
        Partial => Description::new(replication(world), t!("Appends can take longer than usual.")),
        _ => Description::default(),
    };
    let sides = world.sides().into_iter().map(|side| side_note(world, observation, side)).collect();
    Description { evidence: whereabouts(world), sides, ..description }
}

/// Whether a client's appends are held up, for instance until the lease of a primary beyond a cut has expired.
fn has_to_wait(world: &World, observation: &Observation, client: NodeId) -> bool {
    let current = world.node(MASTER).disk.chunks.last();
    let primary =
        current.filter(|chunk| chunk.is_leased_at(world.now)).and_then(|chunk| chunk.members.first());
    observation.delayed.contains(client) || primary.is_some_and(|primary| !can_talk(world, client, *primary))
}

fn failing(world: &World, observation: &Observation) -> Description {
    let unserved = observation.unserved();
    let headline = if observation.met.is_empty() {
        t!("New appends can't finish.").to_owned()
    } else {
        t!("{clients} can't append.", clients = names(world, unserved.iter()))
    };
    let why = if !is_responsive(world, MASTER) {
        outages(world, [MASTER])
    } else if world.config.is_nfs() {
        String::new()
    } else if unserved.iter().all(|client| !world.are_connected(client, MASTER)) {
        t!("{master}, which locates the chunks, is out of reach.", master = the_master())
    } else if fewest_replicas(world) == 0 && !observation.is_network_to_blame() {
        replication(world)
    } else {
        String::new()
    };
    Description::new(headline, why)
}

fn whereabouts(world: &World) -> String {
    let stranded = stranded_replicas(world).filter(|_| is_responsive(world, MASTER));
    let Some((chunk, holders)) = stranded else { return String::new() };
    t!(
        "{master} can't reach chunk {chunk} on {servers}.",
        master = the_master(),
        chunk = chunk + 1,
        servers = world.in_words(holders)
    )
}

/// Says how many replicas the worst-off chunks have on the master's side of any partition.
fn replication(world: &World) -> String {
    let counts = replica_counts(world);
    let count = fewest_replicas(world);
    let all = world.config.copies;
    let worst: Vec<usize> = (1..=counts.len()).filter(|chunk| counts[chunk - 1] == count).collect();
    match worst[..] {
        _ if world.config.is_nfs() => t!("Only one server stores the file.").to_owned(),
        [] => t!("The file is still empty.").to_owned(),
        _ if count >= all => tn!(count, "Every chunk has {n} replica.", "Every chunk has {n} replicas."),
        [chunk] if count == 0 => {
            t!("{master} reaches no up-to-date replica of chunk {chunk}.", master = the_master(), chunk)
        }
        _ if count == 0 => {
            t!(
                "{master} reaches no up-to-date replica for {chunks} chunks.",
                master = the_master(),
                chunks = worst.len()
            )
        }
        [chunk] => t!("Chunk {chunk} is down to {count} of {all} replicas.", chunk, count, all),
        _ => t!("Some chunks have {count} of {all} replicas.", count, all),
    }
}

fn side_note(world: &World, observation: &Observation, side: NodeSet) -> SideNote {
    let has = |clients: &NodeSet| clients.iter().any(|client| side.contains(client));
    let served = observation.served();
    let is_waiting = |client| side.contains(client) && has_to_wait(world, observation, client);
    let (is_working, text) = if served.iter().any(is_waiting) {
        (true, t!("appends are delayed"))
    } else if has(&served) {
        (true, t!("can append"))
    } else if has(&observation.unserved()) {
        (false, t!("can't append"))
    } else if world.config.is_nfs() || side.iter().any(|node| can_talk(world, node, MASTER)) {
        (false, t!("gets no requests"))
    } else {
        (false, t!("out of service"))
    };
    SideNote::new(side, is_working, text)
}

/// Returns the master as the subject of a sentence.
fn the_master() -> String {
    MASTER.given_name_or(t!("The master"))
}
