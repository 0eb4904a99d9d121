//! The status claims only what the faults on the stage and the clients' replies show.

use super::evidence::{Evidence, has_stale_reads};
use super::words::{self, Servers, servers_where};
use super::{World, faults};
use crate::cluster::Conditions;
use crate::{Operation, SECOND};
use netsplit_sim::{Micros, NodeSet, ServiceState, SideNote, Status, sentences};
use netsplit_text::t;

/// A node that takes longer than this to start is probably stuck.
const START_TIME: Micros = 3 * SECOND;

pub fn status(world: &World) -> Status {
    let is_calm = faults::conditions(world) == Conditions::Calm;
    let servers: Vec<_> =
        world.config.servers().map(|node| (node, Evidence::about(world, node, is_calm))).collect();
    let status = unavailable(world, &servers)
        .or_else(|| diverged(world, &servers, is_calm))
        .or_else(|| starting(world, &servers))
        .or_else(|| untested(world, &servers, is_calm))
        .unwrap_or_else(|| available(world, &servers, is_calm));
    let affected = servers.iter().filter_map(|(server, evidence)| match evidence {
        Evidence::Failing(operation) => Some(operation.client),
        Evidence::Behind(_) => Some(*server),
        _ => None,
    });
    Status {
        unserved: affected.chain(words::stranded_clients(world)).collect(),
        sides: world.sides().into_iter().filter_map(|side| side_note(world, side, &servers)).collect(),
        ..status
    }
}

fn any(servers: &Servers, is_wanted: impl Fn(Evidence) -> bool) -> bool {
    servers_where(servers, is_wanted).next().is_some()
}

/// Gives the `evidence`, because only running the program could show which fault matters.
fn outage(world: &World, state: ServiceState, headline: &str, evidence: String, hint: &str) -> Status {
    let status = Status::new(state, headline, sentences(&[&evidence, hint]));
    let remedy = faults::remedy(world);
    Status { evidence, remedy: remedy.inputs, instruction: remedy.text, ..status }
}

fn unavailable(world: &World, servers: &Servers) -> Option<Status> {
    let ledger = &world.monitors.ledger;
    let is_blocked = servers.iter().all(|(server, evidence)| match evidence {
        Evidence::Failing(late) if late.is_served() => false,
        // A node that refuses writes can still serve reads.
        Evidence::Failing(failure) => ledger
            .latest(*server, !failure.is_write())
            .is_none_or(|other| !other.is_served() || other.invoked < failure.invoked),
        other => matches!(other, Evidence::Unreachable),
    });
    let evidence = match words::failing(world, servers).or_else(|| words::stranded(world)) {
        Some(evidence) => evidence,
        None if is_blocked => String::new(),
        None => return None,
    };
    let note = if world.last_change_at.is_none() && !ledger.operations.iter().any(Operation::is_served) {
        let workload = world.config.options.workload;
        t!("Is your program meant for the {workload} workload?", workload)
    } else {
        String::new()
    };
    let state = if is_blocked { ServiceState::Blocked } else { ServiceState::Partial };
    let headline = if is_blocked { t!("Unavailable.") } else { t!("Partly available.") };
    Some(outage(world, state, headline, evidence, &note))
}

/// Nothing shows whether a node will catch up, so this never claims that the system is recovering.
fn diverged(world: &World, servers: &Servers, is_calm: bool) -> Option<Status> {
    let (headline, note) = if !is_calm {
        (t!("Available, but diverging."), "")
    } else if !world.monitors.awaits_convergence() {
        (t!("Not converged."), "")
    } else {
        (t!("Not converged yet."), t!("New writes wait until the nodes converge."))
    };
    Some(outage(world, ServiceState::Partial, headline, words::behind(world, servers)?, note))
}

fn starting(world: &World, servers: &Servers) -> Option<Status> {
    let evidence = words::starting(world, servers)?;
    if world.now < faults::changed_at(world) + START_TIME || world.network.held {
        return Some(Status::new(ServiceState::Recovering, t!("Starting."), evidence));
    }
    let is_partial = any(servers, |state| matches!(state, Evidence::Serving));
    let state = if is_partial { ServiceState::Partial } else { ServiceState::Blocked };
    let hint = t!("A node must reply, end the line and flush standard output.");
    let note = if world.last_change_at.is_none() { hint } else { "" };
    Some(outage(world, state, t!("Not started."), evidence, note))
}

fn untested(world: &World, servers: &Servers, is_calm: bool) -> Option<Status> {
    if let Some(evidence) = words::held_up(world, servers) {
        return Some(Status::new(ServiceState::Recovering, t!("Waiting."), evidence));
    }
    let is_serving = any(servers, |state| matches!(state, Evidence::Serving));
    // Without any fault, there is no reason to doubt the nodes that haven't had their turn.
    if !any(servers, |state| matches!(state, Evidence::Untested))
        || (is_serving && world.last_change_at.is_none())
    {
        return None;
    }
    if is_calm && world.last_change_at.is_none() {
        let detail = t!("Every node has started. No client has had a reply yet.");
        return Some(Status::new(ServiceState::Unknown, t!("Ready."), detail));
    }
    let outlook = if is_calm {
        t!("No fault remains. The next replies will show whether every node works.")
    } else {
        t!("The next replies will show what still works.")
    };
    let detail = words::cut_off(world).unwrap_or_else(|| outlook.to_owned());
    let evidence = t!("Too few replies have arrived since then to judge every node.").to_owned();
    Some(Status { evidence, ..Status::new(ServiceState::Unknown, t!("Not confirmed yet."), detail) })
}

fn available(world: &World, servers: &Servers, is_calm: bool) -> Status {
    let evidence = words::serving(world, servers).unwrap_or_default();
    let has_changed = world.last_change_at.is_some();
    let note = if has_changed && has_stale_reads(world) {
        t!("Some reads miss the latest write.")
    } else if has_changed && is_calm && world.config.options.workload.has_final_reads() {
        t!("No earlier write is missing.")
    } else {
        evidence.as_str()
    };
    let status = Status::new(ServiceState::Working, t!("Available."), note);
    Status { evidence, ..status }
}

fn side_note(world: &World, nodes: NodeSet, servers: &Servers) -> Option<SideNote> {
    let own: Vec<_> = servers.iter().copied().filter(|(server, _)| nodes.contains(*server)).collect();
    let (is_working, text) = if any(&own, |state| matches!(state, Evidence::Failing(_))) {
        (false, t!("requests stall or fail"))
    } else if any(&own, |state| matches!(state, Evidence::Behind(_))) {
        (false, t!("answers, but misses writes"))
    } else if any(&own, |state| matches!(state, Evidence::Serving)) {
        // It's too early to blame the partition for a lag, but the cards already show it.
        let mut reachable = servers_where(&own, |state| !matches!(state, Evidence::Unreachable));
        if reachable.any(|node| world.monitors.lags.contains_key(&node)) {
            return None;
        }
        (true, t!("serves requests"))
    } else if own.is_empty() || any(&own, |state| !matches!(state, Evidence::Unreachable)) {
        return None;
    } else {
        (false, t!("serves no client"))
    };
    Some(SideNote::new(nodes, is_working, text))
}
