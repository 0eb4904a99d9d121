//! Whose calls return, and what the call semantics make of those that don't.

use super::live::{World, caller, customers};
use crate::rpc::{PAYMENT, Rpc, Semantics};
use netsplit_kit::forecast::later;
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::{can_talk, delivers, is_responsive};
use netsplit_kit::status_words::{names, outages, sentences};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{FormattedMs, Micros, NodeId, NodeSet, SideNote, Status};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let outlook = outlook_of(world);
    let status = match impatience(world) {
        Some(status) => status,
        None if outlook.state() == Working => connected(world),
        None => outlook.complete(outage(world, &outlook), world, world.ids(), &outlook_of),
    };
    let sides = world.sides().into_iter().filter_map(|side| side_note(world, side, &status)).collect();
    Status { sides, ..status }
}

fn outlook_of(world: &World) -> Outlook {
    Outlook::new(customers(world), |customer| can_talk(world, customer, PAYMENT))
}

/// Returns how long a call takes if each message takes `delay` µs.
pub fn reply_time(world: &World, delay: Micros) -> Micros {
    2 * delay + world.config.queueing + world.config.work
}

/// Returns the time after which a caller gives up, if it ever does.
fn time_limit(world: &World) -> Option<Micros> {
    let config = world.config;
    let retries_end = match config.semantics {
        Semantics::Maybe => Some(config.patience),
        Semantics::AtMostOnce => Some(config.patience * (config.tries + 1)),
        Semantics::AtLeastOnce | Semantics::ByKey => None,
    };
    retries_end.into_iter().chain((config.deadline > 0).then_some(config.deadline)).min()
}

/// Returns the status if callers give up before even the fastest reply can arrive.
fn impatience(world: &World) -> Option<Status> {
    let config = world.config;
    let delay = world.network.config.delay_min;
    let needed = reply_time(world, delay);
    let limit = time_limit(world).filter(|limit| *limit <= needed)?;
    // A new call with the same key gets the stored result without queueing, provided that one call has run.
    let is_dropped = config.propagate && config.queueing >= limit;
    if config.semantics == Semantics::ByKey && config.again && !is_dropped && 2 * delay < limit {
        return None;
    }
    let why = t!(
        "Callers wait {limit}, but a reply takes at least {needed}. Let them wait longer.",
        limit = FormattedMs(limit),
        needed = FormattedMs(needed)
    );
    let detail = sentences(&[&outages(world, world.ids()), &why]);
    Some(Status {
        unserved: customers(world).collect(),
        ..Status::new(Blocked, t!("Every call times out."), detail)
    })
}

fn outage(world: &World, outlook: &Outlook) -> Status {
    let down = outages(world, world.ids());
    if customers(world).next().is_none() {
        return Status::new(Blocked, t!("No customer is online."), down);
    }
    let cut_off: Vec<_> = outlook.unserved.iter().filter(|node| is_responsive(world, *node)).collect();
    let count = cut_off.len() as u64;
    let nodes = names(world, cut_off.clone());
    let why = if count == 0 || !is_responsive(world, PAYMENT) {
        String::new()
    } else if cut_off.iter().all(|node| delivers(world, *node, PAYMENT)) {
        t!("Calls arrive, but the replies to {nodes} are lost.", nodes)
    } else {
        tn!(count, "{nodes} is cut off from the server.", "{nodes} are cut off from the server.", nodes)
    };
    let fate = match time_limit(world) {
        Some(_) => t!("A call that times out has an unknown outcome."),
        None => t!("Unanswered calls are retried for ever."),
    };
    let headline =
        if outlook.served.is_empty() { t!("No call returns.") } else { t!("Only some calls return.") };
    let detail = sentences(&[&down, &why, if down.is_empty() || why.is_empty() { fate } else { "" }]);
    let evidence = t!("A caller can't tell a lost call from a lost reply or a crashed server.").to_owned();
    Status { evidence, ..Status::new(outlook.state(), headline, detail) }
}

/// Returns the status when every running customer can reach the server.
fn connected(world: &World) -> Status {
    let network = &world.network.config;
    let slowest = reply_time(world, network.delay_max);
    let (state, headline, why) = if network.loss > 0 {
        (
            Partial,
            t!("Some calls and replies are lost."),
            sentences(&[guarantee(world), t!("Set the loss to 0%.")]),
        )
    } else if slowest >= world.config.patience.min(time_limit(world).unwrap_or(Micros::MAX)) {
        (Partial, t!("Replies can arrive after the timeout."), guarantee(world).to_owned())
    } else if let Some(why) = stale_binding(world).or_else(|| missing_reply(world, slowest)) {
        (Recovering, t!("Recovering."), why)
    } else if world.network.cuts.is_empty() {
        (Working, t!("Calls return."), guarantee(world).to_owned())
    } else {
        (Working, t!("Calls return."), t!("All active customers can still reach the server.").to_owned())
    };
    Status::new(state, headline, sentences(&[&outages(world, world.ids()), &why]))
}

fn guarantee(world: &World) -> &'static str {
    let config = world.config;
    match config.semantics {
        Semantics::Maybe => t!("Calls aren't retransmitted, so a lost message leaves the outcome unknown."),
        Semantics::AtMostOnce if config.remember && config.epoch => {
            t!("The server recognises retries, so each call runs at most once.")
        }
        Semantics::ByKey if config.together => t!("Idempotency keys make retries safe, even after a crash."),
        Semantics::AtMostOnce if config.remember => t!("After a server crash, a retry can charge twice."),
        Semantics::ByKey => t!("A crash before the key is stored can lead to a double charge."),
        Semantics::AtLeastOnce | Semantics::AtMostOnce => {
            t!("The server executes every retry, so a lost reply means paying twice.")
        }
    }
}

fn stale_binding(world: &World) -> Option<String> {
    let Rpc::Callee(server) = world.node(PAYMENT).state? else { return None };
    let is_stale = |node: &NodeId| {
        caller(world, *node).and_then(|it| it.export).is_some_and(|export| export != server.export)
    };
    let nodes = names(world, customers(world).filter(is_stale));
    (world.config.semantics == Semantics::AtMostOnce && !nodes.is_empty()).then(|| {
        t!("The restarted server refuses calls over old bindings, so {nodes} must bind again.", nodes)
    })
}

/// Names the customers whose call has been retried, or won't return in the usual time.
fn missing_reply(world: &World, usual: Micros) -> Option<String> {
    let future = later(world, usual + 1);
    let is_overdue = |node: &NodeId| {
        caller(world, *node).and_then(|it| it.pending).is_some_and(|call| {
            let then = caller(&future.live_context(), *node).and_then(|it| it.pending);
            call.tries > 1 || call.attempt > 1 || then.is_some_and(|then| then.operation == call.operation)
        })
    };
    let nodes = names(world, customers(world).filter(is_overdue));
    (!nodes.is_empty())
        .then(|| t!("The server is reachable, but no reply has got through to {nodes} yet.", nodes))
}

/// Captions only the sides with running customers. It speaks of new calls, as the diagram shows old ones too.
fn side_note(world: &World, side: NodeSet, status: &Status) -> Option<SideNote> {
    let customer = customers(world).find(|node| side.contains(*node))?;
    let is_served = !status.unserved.contains(customer);
    let text = if is_served { t!("server reachable") } else { t!("new calls get no reply") };
    Some(SideNote::new(side, is_served, text))
}
