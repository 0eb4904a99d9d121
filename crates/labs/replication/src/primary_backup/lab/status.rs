//! The status: who can write, and how many backups protect those writes.

use super::live::World;
use super::replicas::{
    can_acknowledge, can_take_over, copies_needed, deaf_server, duelling_servers, has_enough_backups,
    newest_primary, reached_by, servers, working_primary,
};
use crate::log_clients::{ReplicatedLog, write};
use crate::log_status::{available, side_notes};
use crate::observed::{impaired_if, no_requests};
use crate::primary_backup::{Config, Kind, PrimaryBackup};
use netsplit_kit::reach::delivers;
use netsplit_kit::status_words::{lost_replies, names};
use netsplit_sim::{
    Condition, Description, MS, Margin, Micros, Need, NodeId, NodeSet, Observation, Progress, Request,
    Service, ServiceState, Timing,
};
use netsplit_text::t;

pub const SERVICE: Service<PrimaryBackup> = Service {
    progress: |world, attempt| Progress::of(world.outcomes_in(attempt, Some("write"))),
    condition,
    reliance,
    describe,
    ..Service::new(needs, request, timing)
};

fn reliance(kind: Kind, _: &Config) -> Option<&'static str> {
    matches!(kind, Kind::Server).then(|| t!("Every write goes through the primary."))
}

/// From this timeout on, a partition may well heal before any backup acts.
const LONG_TIMEOUT: Micros = 1_000 * MS;

impl ReplicatedLog for PrimaryBackup {
    fn is_waiting(&self) -> bool {
        matches!(self, PrimaryBackup::Client(client, _) if client.requests.outstanding().is_some())
    }
}

fn needs(world: &World) -> Vec<Need> {
    world.running(Kind::Client).map(Need::of).collect()
}

fn request(world: &World, need: Need) -> Request {
    write(world, need.user).input.into()
}

/// A write can be redirected, and queue behind the client's previous request and those of all other clients.
fn timing(world: &World) -> Timing {
    let config = world.config;
    let processing = config.query_time + config.update_time + config.apply_time;
    Timing {
        hops: 10,
        work: 2 * config.clients * processing,
        timeout: config.client_timeout.max(config.failover_timeout(config.servers - 1)).max(config.fallback),
    }
}

fn condition(world: &World) -> Condition {
    let is_sound =
        working_primary(world).is_some_and(|it| !is_alone(world, it) && rival(world, it).is_none());
    impaired_if(!is_sound || duelling_servers(world).is_some())
}

fn is_alone(world: &World, primary: NodeId) -> bool {
    reached_by(world, primary).len() <= 1
}

/// Returns another primary that acknowledges some client's writes.
fn rival(world: &World, primary: NodeId) -> Option<NodeId> {
    let has_clients = |server| world.running(Kind::Client).any(|client| world.are_connected(client, server));
    servers(world).find(|old| *old != primary && can_acknowledge(world, *old) && has_clients(*old))
}

fn describe(world: &World, observation: &Observation) -> Description {
    let unserved = observation.unserved();
    let description = match observation.state {
        _ if world.running(Kind::Client).next().is_none() => Some(no_requests()),
        ServiceState::Working => working_primary(world).map(|primary| serving(world, primary)),
        ServiceState::Recovering => failover(world).or_else(|| resuming(world, observation)),
        ServiceState::Blocked => {
            let reason = shortage(world).or_else(|| out_of_reach(world)).or_else(|| disruption(world));
            Some(Description::new(t!("No writes."), reason.unwrap_or_default()))
        }
        _ if !unserved.is_empty() => stale_primary(world, &unserved),
        _ if let Some(reason) = disruption(world) => {
            Some(Description::new(t!("The primary keeps changing."), reason))
        }
        _ if !observation.poorly_served.is_empty() => None,
        _ => split_brain(world).or_else(|| failover(world)).or_else(|| unreplicated(world)),
    };
    let served = observation.served();
    let sides = side_notes(world, world.config.servers, Kind::Client, &served, can_acknowledge, can_recover);
    Description { evidence: evidence(world, &unserved), sides, ..description.unwrap_or_default() }
}

/// Explains why one view change follows another, if that is so.
fn disruption(world: &World) -> Option<String> {
    if let Some(pair) = duelling_servers(world) {
        return Some(t!("{servers} can't hear each other's heartbeats.", servers = names(world, pair)));
    }
    let server = world.title(deaf_server(world)?);
    Some(t!("{server} gets no heartbeats, so it keeps starting view changes.", server))
}

fn can_recover(world: &World, server: NodeId) -> bool {
    can_take_over(world, server) && has_enough_backups(world, server)
}

/// Explains why no server can acknowledge a write, if too few of them can reach each other.
fn shortage(world: &World) -> Option<String> {
    let count = servers(world).map(|server| reached_by(world, server).len() as u64).max().unwrap_or(0);
    let needed = world.config.take_over_quorum();
    let all = world.config.servers;
    if count == 0 || working_primary(world).is_some() {
        return None;
    }
    Some(if count < needed && newest_primary(world, servers(world)).is_none() {
        t!("A new primary needs logs from {needed} servers but can get only {count}.", needed, count)
    } else if count >= copies_needed(world) {
        return None;
    } else if copies_needed(world) > 2 {
        t!("Synchronous replication needs all {all} servers, but can reach only {count}.", all, count)
    } else {
        t!("Each write needs a backup, and no backup can be reached.").to_owned()
    })
}

/// Explains why no write is acknowledged, if the clients are on the wrong side of a partition.
fn out_of_reach(world: &World) -> Option<String> {
    let count = world.running(Kind::Client).map(|client| reached_by(world, client).len() as u64).max()?;
    let needed = copies_needed(world);
    let all = world.config.servers;
    (!world.network.cuts.is_empty() && (1..needed).contains(&count)).then(|| {
        lost_replies(world, world.running(Kind::Client), servers(world)).unwrap_or_else(|| {
            t!(
                "Clients can reach only {count} of the {all} servers, but a write needs {needed}.",
                count,
                all,
                needed
            )
        })
    })
}

/// Describes a primary that works, although some clients have yet to find it.
fn resuming(world: &World, observation: &Observation) -> Option<Description> {
    let name = world.title(working_primary(world).filter(|_| !observation.delayed.is_empty())?);
    let reason = t!("Clients might need a retry to find the primary, {name}.", name);
    Some(Description::new(t!("Writes are resuming."), reason))
}

/// Describes the change of primary that is due, in a system that is going to serve all its clients.
fn failover(world: &World) -> Option<Description> {
    let Some(old) = newest_primary(world, servers(world)) else {
        let reason = t!("Writes wait until a backup has taken over.");
        return Some(Description::new(t!("Failing over."), reason));
    };
    let primary = world.title(old);
    let is_newer = |peer| world.node(peer).disk.view > world.node(old).disk.view;
    if !servers(world).any(|backup| !delivers(world, old, backup) && can_take_over(world, backup)) {
        return None;
    }
    let timeout = world.config.failover_timeout(1);
    Some(if timeout >= LONG_TIMEOUT && !servers(world).any(is_newer) {
        let reason =
            t!("Backups take over only after {seconds} s of silence.", seconds = timeout / (1_000 * MS));
        Description::new(t!("Waiting for the primary."), reason)
    } else {
        let reason =
            t!("{primary}'s heartbeats aren't getting through, so a backup will take over.", primary);
        Description::new(t!("Failing over."), reason)
    })
}

/// Describes clients that are left with a primary that has no backups, while other clients can write.
fn stale_primary(world: &World, unserved: &NodeSet) -> Option<Description> {
    // The old primary isn't stale, and no client can write, until a backup has taken over.
    working_primary(world)?;
    let near =
        servers(world).filter(|server| unserved.iter().all(|client| world.are_connected(client, *server)));
    let old =
        newest_primary(world, near).filter(|it| is_alone(world, *it) && !has_enough_backups(world, *it))?;
    let headline = t!("{clients} can't write.", clients = names(world, unserved.iter()));
    Some(Description::new(headline, t!("{old} is a stale primary with no backups.", old = world.title(old))))
}

fn split_brain(world: &World) -> Option<Description> {
    let primary = working_primary(world)?;
    let old = world.title(rival(world, primary)?);
    let name = world.title(primary);
    let reason = t!("{name} has replaced {old}, whose new writes will be lost.", old, name);
    Some(Description::new(t!("Split brain."), reason))
}

fn unreplicated(world: &World) -> Option<Description> {
    let name = world.title(working_primary(world).filter(|primary| is_alone(world, *primary))?);
    let reason = t!("{name} acknowledges writes that no backup has.", name);
    Some(Description::new(t!("Not replicated."), reason))
}

fn serving(world: &World, primary: NodeId) -> Description {
    if let Some(risk) = risk(world, primary) {
        return Description::new(t!("Available."), risk);
    }
    let among = reached_by(world, primary);
    let needed = copies_needed(world).max(world.config.take_over_quorum());
    let crashes = (among.len() as u64).saturating_sub(needed);
    // A backup can take over only if the other servers' logs arrive before it times out again.
    let can_fail_over = 2 * world.slowest_delay() < world.config.failover_timeout(1);
    available(world, can_fail_over.then_some(Margin { crashes, among }), world.config.servers)
}

/// Says what can go wrong although every write succeeds.
fn risk(world: &World, primary: NodeId) -> Option<String> {
    if !world.config.copies_first {
        return Some(t!("The primary doesn't wait for backups, so a failover can lose writes.").to_owned());
    }
    // Even a healthy backup is often one write behind.
    let lags =
        |backup: &NodeId| world.node(*backup).disk.log.last_index() + 1 < world.node(primary).disk.committed;
    let backup = world.running(Kind::Server).find(lags)?;
    Some(t!("{backup} lags behind, so its data is stale.", backup = world.title(backup)))
}

fn evidence(world: &World, unserved: &NodeSet) -> String {
    // A count of the servers in reach would suggest that all is well.
    if disruption(world).is_some() {
        return String::new();
    }
    if newest_primary(world, servers(world)).is_none() {
        return t!(
            "No primary is running. To take over, a backup needs logs from {needed} of the {all} servers.",
            needed = world.config.take_over_quorum(),
            all = world.config.servers
        );
    }
    let Some(node) = unserved.iter().next().or_else(|| working_primary(world)) else { return String::new() };
    let count = reached_by(world, node).len();
    let node = world.title(node);
    t!(
        "{node} can reach {count} of the {all} servers. It takes {needed} to commit a write.",
        node,
        count,
        all = world.config.servers,
        needed = copies_needed(world)
    )
}
