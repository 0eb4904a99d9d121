//! Which requests succeed, and what retries do to the service's load.

use super::live::World;
use super::overload::{
    CAPACITY, has_recent_retries, is_behind, is_collapsing, is_unsettled, load, reply_time,
    would_shedding_help,
};
use super::picture::caller;
use crate::disruption::if_room;
use crate::retries::{Caller, Circuit, Kind, last_service, param};
use netsplit_kit::forecast::later;
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::{can_talk, is_responsive};
use netsplit_kit::remedy::{Remedy, after};
use netsplit_kit::script::set;
use netsplit_kit::status_words::{names, outages, sentences};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{MS, NodeId, NodeSet, ServiceState, SideNote, Status};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let outlook = outlook_of(world);
    let status = if reply_time(world, world.network.config.delay_min) >= world.config.patience {
        impatience(world, &outlook)
    } else if outlook.served.is_empty() {
        outage(world, &outlook)
    } else if let Some(status) = collapse(world) {
        Status { unserved: crowds(world).collect(), ..status }
    } else if outlook.unserved.is_empty() {
        degradation(world).or_else(|| recovery(world)).unwrap_or_else(|| healthy(world))
    } else {
        outage(world, &outlook)
    };
    let sides = world.sides().into_iter().filter_map(|side| side_note(world, side, &status)).collect();
    Status { sides, ..status }
}

/// Only a side with running clients gets a caption. The cards explain the others.
fn side_note(world: &World, side: NodeSet, status: &Status) -> Option<SideNote> {
    let crowd = crowds(world).find(|crowd| side.contains(*crowd))?;
    if status.unserved.contains(crowd) {
        return Some(SideNote::new(side, false, t!("calls fail")));
    }
    (!is_behind(world)).then(|| SideNote::new(side, true, t!("calls get through")))
}

fn crowds(world: &World) -> impl Iterator<Item = NodeId> {
    world.running(Kind::Crowd)
}

/// Returns the first service in the chain that its upstream service can't call.
fn broken_link(world: &World) -> Option<u16> {
    (1..=last_service(world.config).0).find(|next| !can_talk(world, NodeId(next - 1), NodeId(*next)))
}

fn outlook_of(world: &World) -> Outlook {
    Outlook::new(crowds(world), |crowd| can_talk(world, crowd, NodeId(0)) && broken_link(world).is_none())
}

/// Names the `callers` that only the network keeps from `callee`.
pub fn cut_off(world: &World, callers: impl Iterator<Item = NodeId>, callee: NodeId) -> String {
    let nodes: Vec<_> =
        callers.filter(|node| is_responsive(world, *node) && !can_talk(world, *node, callee)).collect();
    if nodes.is_empty() || !is_responsive(world, callee) {
        return String::new();
    }
    let count = nodes.len() as u64;
    let nodes = names(world, nodes);
    let other = world.title(callee);
    tn!(count, "{nodes} is cut off from {other}.", "{nodes} are cut off from {other}.", nodes, other)
}

/// Returns a status whose detail begins with the nodes that are down or cut off.
fn report(world: &World, state: ServiceState, headline: &str, why: &str) -> Status {
    let cut = match broken_link(world) {
        Some(next) => cut_off(world, std::iter::once(NodeId(next - 1)), NodeId(next)),
        None => cut_off(world, crowds(world), NodeId(0)),
    };
    Status::new(state, headline, sentences(&[&outages(world, world.ids()), &cut, why]))
}

fn outage(world: &World, outlook: &Outlook) -> Status {
    let (headline, why) = match (outlook.served.is_empty(), outlook.unserved.is_empty()) {
        (true, true) => (t!("No client is running."), String::new()),
        (true, false) => (t!("All new requests fail."), amplification(world)),
        (false, _) => (t!("Half of the requests fail."), amplification(world)),
    };
    let mut status = outlook.complete(
        report(world, outlook.state(), headline, if_room(world, &why)),
        world,
        world.ids(),
        &outlook_of,
    );
    if is_collapsing(&after(world, &status.remedy).live_context()) {
        relief(world).add_to(&mut status);
    }
    status
}

/// Returns the status when the timeout is shorter than the fastest reply.
fn impatience(world: &World, outlook: &Outlook) -> Status {
    let mut status = if outlook.served.is_empty() {
        outage(world, outlook)
    } else {
        report(world, Blocked, t!("All requests fail."), t!("Even an idle service can't reply in time."))
    };
    let enough = 3 * reply_time(world, world.network.config.delay_max) / MS;
    let inputs = vec![set(param::patience.ms(enough.clamp(10, 60_000)))];
    Remedy { text: t!("Raise the timeout.").to_owned(), inputs }.add_to(&mut status);
    Status { unserved: crowds(world).collect(), ..status }
}

/// Says what the callers do about a fault.
fn amplification(world: &World) -> String {
    if world.config.breaker > 0 {
        return t!("An open breaker makes calls fail fast.").to_owned();
    }
    if world.config.budget {
        return t!("The retry budget limits the retries.").to_owned();
    }
    let layers = broken_link(world).filter(|_| is_responsive(world, NodeId(0))).unwrap_or(0) + 1;
    tn!(
        world.config.tries.pow(layers.into()),
        "A failing request causes {n} call.",
        "A failing request causes up to {n} calls."
    )
}

fn relief(world: &World) -> Remedy {
    let (text, setting) = if would_shedding_help(world) {
        (t!("Turn on load shedding."), param::skip.on())
    } else {
        (t!("Set the breaker threshold to 5."), param::breaker.is(5))
    };
    Remedy { text: text.to_owned(), inputs: vec![set(setting)] }
}

/// Returns the status if the service can be reached, but none of its replies is going to be in time.
fn collapse(world: &World) -> Option<Status> {
    if !is_collapsing(world) {
        return None;
    }
    let headline = if load(world, false) < CAPACITY { t!("Retry storm.") } else { t!("Overloaded.") };
    let why = t!(
        "With retries, the load rises to {load}% of capacity, and the goodput collapses.",
        load = load(world, true) / 100
    );
    let mut status = report(world, Blocked, headline, &why);
    t!("Callers time out while their calls are still waiting in the queue.").clone_into(&mut status.evidence);
    relief(world).add_to(&mut status);
    Some(status)
}

fn degradation(world: &World) -> Option<Status> {
    let network = &world.network.config;
    let load = load(world, false);
    let why = if load >= CAPACITY {
        t!("New requests alone need {load}% of capacity. Lower the load.", load = load / 100)
    } else if network.loss > 0 {
        sentences(&[t!("Some calls and replies are lost."), t!("Set the loss to 0%.")])
    } else if reply_time(world, network.delay_max) >= world.config.patience {
        t!("Replies can arrive too late. Raise the timeout.").to_owned()
    } else {
        return None;
    };
    Some(report(world, Partial, t!("Some calls time out."), &why))
}

fn recovery(world: &World) -> Option<Status> {
    let any_caller = |is_wanted: fn(&Caller) -> bool| {
        world.ids().filter(|node| world.is_up(*node)).filter_map(|node| caller(world, node)).any(is_wanted)
    };
    // A service that has just resumed hasn't queued the calls from its pause yet.
    let is_late = is_behind(world) || is_unsettled(world) && is_behind(&later(world, 1).live_context());
    let why = if any_caller(|it| it.breaker.circuit != Circuit::Closed) {
        t!("A circuit breaker blocks calls until one of its probes succeeds.")
    } else if world.config.skip && (is_late || is_unsettled(world) && world.monitors.traffic.is_wasting()) {
        t!("The service now drops stale calls, so goodput will recover.")
    } else if is_late {
        t!("Replies will arrive too late until the service has cleared its backlog.")
    } else if has_recent_retries(world)
        || is_unsettled(world)
            && any_caller(|it| it.open.iter().any(|(_, call)| call.attempt > 1 || call.slept > 0))
    {
        t!("The service is reachable, but recent calls have needed retries.")
    } else {
        return None;
    };
    Some(report(world, Recovering, t!("Recovering."), why))
}

fn healthy(world: &World) -> Status {
    let config = world.config;
    let protection = if !world.network.cuts.is_empty() {
        t!("The partition doesn't affect any calls.")
    } else if config.breaker > 0 {
        t!("Circuit breakers guard against a retry storm.")
    } else if config.skip {
        t!("Load shedding guards against a retry storm.")
    } else if config.budget {
        t!("Retry budgets guard against a retry storm.")
    } else if load(world, true) >= CAPACITY {
        t!("A short stall could start a retry storm.")
    } else {
        t!("The load is too low for a retry storm.")
    };
    let load = (config.load > 0 && world.network.cuts.is_empty())
        .then(|| t!("The load averages {load}%, with random bursts.", load = load(world, false) / 100));
    report(
        world,
        Working,
        t!("The service is keeping up."),
        &sentences(&[&load.unwrap_or_default(), protection]),
    )
}
