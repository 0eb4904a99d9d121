//! The status: who can write, and how many backups protect those writes.

use super::live::{World, request_time_max};
use super::replicas::{
    can_acknowledge, copies_needed, has_enough_backups, is_primary, newest_primary, reached_by, servers,
    working_primary,
};
use crate::log_clients::{waiting_time, write};
use crate::log_forecast::{Access, completing, settled};
use crate::log_status::{
    append, available, mention_stopped, side_notes, split_brain, timing_out, with_last_resort,
    without_clients,
};
use crate::primary_backup::{Kind, PrimaryBackup, param};
use netsplit_kit::client::ClientBehaviour;
use netsplit_kit::outlook::Outlook;
use netsplit_kit::remedy::find_remedy;
use netsplit_kit::status_words::names;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering};
use netsplit_sim::{MS, Margin, NodeId, NodeSet, Status};
use netsplit_text::{t, tn};

/// A client tries servers at random, so it can take many timeouts to find one that it can reach.
const TIMEOUTS_PER_SERVER: u64 = 8;

/// From this timeout on, a partition may well heal before any backup acts.
const LONG_TIMEOUT: u64 = 1_000 * MS;

pub fn status(world: &World) -> Status {
    let (outlook, future) = forecast(world);
    let later = future.live_context();
    let sides = side_notes([world, &later], world.config.servers, Kind::Client, can_acknowledge);
    if world.running(Kind::Client).next().is_none() {
        return Status { sides, ..without_clients(world, Kind::Client) };
    }
    let next = working_primary(&later);
    let primary = working_primary(world).filter(|primary| next.is_none_or(|next| next == *primary));
    let mut status = match (outlook.state(), primary) {
        (Blocked, _) => Status::new(Blocked, t!("No writes."), obstacle(world, next, &outlook.unserved)),
        (_, None) => failover(world, &outlook.unserved),
        (Partial, Some(primary)) => partial(world, primary, &outlook),
        (_, Some(primary)) => serving(world, primary),
    };
    mention_stopped(&mut status, world, |kind| kind == Kind::Client);
    let status = Status { sides, evidence: evidence(world, &outlook.unserved), ..status };
    with_last_resort(outlook.complete(status, world, servers(world), &|after| forecast(after).0))
}

fn forecast(world: &World) -> (Outlook, netsplit_sim::World<PrimaryBackup>) {
    let config = world.config;
    let mut future = settled(world, param::rate.per_second(0), (2 + config.servers / 2) * config.patience);
    let has_hope =
        |client: &NodeId| reached_by(world, *client).iter().any(|server| has_enough_backups(world, server));
    let hopeful = world.running(Kind::Client).filter(has_hope);
    let requests: Vec<_> = hopeful.map(|client| write(world, client).input).collect();
    let timeout = config.client_timeout.max(config.patience).max(request_time_max(world));
    let horizon = TIMEOUTS_PER_SERVER * config.servers * timeout + config.fallback;
    let served = completing(&mut future, Access::Write, &requests, horizon);
    (Outlook::new(world.running(Kind::Client), |client| served.contains(client)), future)
}

/// Explains why `clients` can't write. `next` is the primary after any failover that is due.
fn obstacle(world: &World, next: Option<NodeId>, clients: &NodeSet) -> String {
    let count = servers(world).map(|server| reached_by(world, server).len() as u64).max().unwrap_or(0);
    let needed = world.config.take_over_quorum();
    match next {
        Some(next) if clients.iter().all(|client| !world.are_connected(client, next)) => {
            let clients = names(world, clients.iter());
            let primary = world.title(next);
            if is_primary(world, next) {
                t!("{clients} can't reach the primary, {primary}.", clients, primary)
            } else {
                t!("{clients} can't reach {primary}, which is going to take over.", clients, primary)
            }
        }
        _ if count == 0 => t!("No server is working.").to_owned(),
        None if count < needed && newest_primary(world, servers(world)).is_none() => {
            t!("A new primary needs logs from {needed} servers but can get only {count}.", needed, count)
        }
        None if count < copies_needed(world) && copies_needed(world) > 2 => {
            t!(
                "Synchronous replication waits for all {all} servers, but a write can reach only {count}.",
                all = world.config.servers,
                count
            )
        }
        None if count < copies_needed(world) => {
            t!("A write isn't acknowledged until a backup has it, and no backup can be reached.").to_owned()
        }
        _ => timing_out(world, clients),
    }
}

fn failover(world: &World, unserved: &NodeSet) -> Status {
    let is_outdated = |old| {
        reached_by(world, old).iter().any(|peer| world.node(peer).disk.view > world.node(old).disk.view)
    };
    let is_unchallenged =
        |old| servers(world).all(|peer| world.node(peer).disk.view <= world.node(old).disk.view);
    let timeout = world.config.failover_timeout(1);
    let mut headline = t!("Failing over.");
    let detail = match newest_primary(world, servers(world)) {
        Some(old) if is_outdated(old) => {
            t!(
                "Another server has started a newer view, so {primary} has to step down.",
                primary = world.title(old)
            )
        }
        Some(old) if timeout >= LONG_TIMEOUT && is_unchallenged(old) => {
            headline = t!("Waiting for the primary.");
            t!(
                "A backup takes over only if it hears nothing from {primary} for at least {seconds} s.",
                primary = world.title(old),
                seconds = timeout / (1_000 * MS)
            )
        }
        Some(old) => t!(
            "{primary}'s heartbeats aren't getting through, so a backup will take over.",
            primary = world.title(old)
        ),
        None => t!("There is no primary, so writes wait until a backup has taken over.").to_owned(),
    };
    let mut status = Status::new(Recovering, headline, detail);
    if !unserved.is_empty() {
        append(&mut status, &t!("{clients} can't write.", clients = names(world, unserved.iter())));
    }
    status
}

fn partial(world: &World, primary: NodeId, Outlook { served, unserved }: &Outlook) -> Status {
    let near =
        servers(world).filter(|server| unserved.iter().all(|client| world.are_connected(client, *server)));
    let reason = match newest_primary(world, near).filter(|old| !has_enough_backups(world, *old)) {
        Some(old) => t!(
            "{clients} can't write: {old} is a stale primary with no backups.",
            clients = names(world, unserved.iter()),
            old = world.title(old)
        ),
        None => obstacle(world, Some(primary), unserved),
    };
    let served = t!("{served} can write.", served = names(world, served.iter()));
    Status::new(Partial, t!("Partly available."), format!("{served} {reason}"))
}

fn serving(world: &World, primary: NodeId) -> Status {
    let config = world.config;
    let group = reached_by(world, primary);
    let name = world.title(primary);
    let has_clients = |server| world.running(Kind::Client).any(|client| world.are_connected(client, server));
    if let Some(old) =
        servers(world).find(|old| *old != primary && can_acknowledge(world, *old) && has_clients(*old))
    {
        let detail = t!(
            "{old} and {name} both acknowledge writes. Writes to {old} will be lost.",
            old = world.title(old),
            name
        );
        return split_brain(world, t!("Split brain."), detail);
    }
    if group.len() <= 1 {
        let detail = t!("{name} acknowledges writes that no backup has. A failover can lose them.", name);
        let mut status = Status::new(Partial, t!("Not replicated."), detail);
        find_remedy(world, servers(world), &|after| reached_by(after, primary).len() > 1).add_to(&mut status);
        return status;
    }
    let summary = tn!(
        config.servers - 1,
        "{name} is the primary and can reach {count} of {n} backup.",
        "{name} is the primary and can reach {count} of {n} backups.",
        name,
        count = group.len() - 1
    );
    let late: NodeSet = world.running(Kind::Client).filter(|client| is_held_up(world, *client)).collect();
    if let Some(risk) = risk(world, primary).filter(|_| late.is_empty()) {
        return available(world, format!("{summary} {risk}"), &late, None);
    }
    let crashes = (group.len() as u64).saturating_sub(copies_needed(world).max(config.take_over_quorum()));
    available(
        world,
        summary,
        &late,
        world.network.cuts.is_empty().then_some(Margin { crashes, among: group }),
    )
}

/// Says what can go wrong although every write succeeds.
fn risk(world: &World, primary: NodeId) -> Option<String> {
    if !world.config.copies_first {
        return Some(t!("It doesn't wait for backups, so a failover can lose writes.").to_owned());
    }
    // Even a healthy backup is often one write behind.
    let lags =
        |backup: &NodeId| world.node(*backup).disk.log.last_index() + 1 < world.node(primary).disk.committed;
    let backup = world.running(Kind::Server).find(lags)?;
    Some(t!("{backup} lags behind, so its data is stale.", backup = world.title(backup)))
}

/// Whether a client's request is overdue, or it has yet to find out that its server is out of reach.
fn is_held_up(world: &World, client: NodeId) -> bool {
    let Some(PrimaryBackup::Client(state, _)) = world.node(client).state else { return false };
    let waited = waiting_time(world, client);
    let server = if waited.is_some() { state.asked } else { PrimaryBackup::prefers(state) };
    waited > Some(request_time_max(world))
        || server.is_some_and(|server| !world.are_connected(client, server))
}

fn evidence(world: &World, unserved: &NodeSet) -> String {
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
