//! Which requests succeed, and what retries do to the service's load.

use super::contention;
use super::live::{World, orders};
use super::overload::{
    CAPACITY, backlog, can_reply_be_late, do_bursts_time_out, has_recent_retries, is_behind, is_unsettled,
    load, reply_time,
};
use super::picture::caller;
use crate::disruption::{SAMPLE, progress_of_stream};
use crate::retries::{Caller, Circuit, Config, Kind, Retries, last_service, param};
use netsplit_kit::script::set;
use netsplit_kit::users::{needs_of, notes_on_users};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering};
use netsplit_sim::{
    Attempt, Condition, Description, Need, NodeId, Observation, Progress, Repair, Request, Service, Timing,
};
use netsplit_text::{t, tn};

/// At a moderate load, a call hardly ever finds this many others in the queue.
const LONGEST_QUEUE: u64 = 8;

/// The node that the clients call: the first layer, or else the only server.
const FRONT: NodeId = NodeId(0);

pub const SERVICE: Service<Retries> = Service {
    progress,
    condition,
    repairs,
    reliance,
    describe,
    gateway: Some(FRONT),
    ..Service::new(needs, request, timing)
};

fn reliance(kind: Kind, config: &Config) -> Option<&'static str> {
    let is_called = matches!(kind, Kind::Service | Kind::Layer);
    (is_called && config.tries > 1).then(|| t!("Retries mask only brief faults."))
}

fn needs(world: &World) -> Vec<Need> {
    needs_of(world, world.running(if world.config.contend { Kind::Contender } else { Kind::Crowd }))
}

fn request(world: &World, need: Need) -> Request {
    Request::from(if world.config.contend { contention::update(need.user) } else { orders(need.user) })
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    if world.config.contend {
        return Progress::served_if(contention::has_written(world, attempt.need.user));
    }
    progress_of_stream(world, attempt, SAMPLE)
}

fn timing(world: &World) -> Timing {
    let config = world.config;
    if config.contend {
        return Timing { hops: 4, work: 0, timeout: 0 };
    }
    let rest = if config.breaker > 0 { config.rest } else { 0 };
    // A backlog drains only as fast as the load allows, so the forecast has to look further than its length.
    let timeout = config.tries * config.patience + rest + backlog(world) / 4;
    Timing { hops: 2 * config.layers, work: LONGEST_QUEUE * config.work, timeout }
}

fn condition(world: &World) -> Condition {
    if world.config.contend {
        contention::condition(world)
    } else if is_degraded(world) || recovery(world).is_some() {
        Condition::Impaired
    } else {
        Condition::Normal
    }
}

/// Whether some calls go on timing out, even once a backlog is gone.
fn is_degraded(world: &World) -> bool {
    do_bursts_time_out(world) || world.network.config.loss > 0 || can_reply_be_late(world)
}

fn repairs(world: &World) -> Vec<Repair> {
    if world.config.contend {
        return Vec::new();
    }
    let enough = (3 * reply_time(world, world.network.config.delay_max)).clamp(10_000, 60_000_000);
    let repairs = [
        (t!("Turn on load shedding."), param::skip.on(), !world.config.skip),
        (t!("Set the breaker threshold to 5."), param::breaker.is(5), world.config.breaker == 0),
        (t!("Raise the timeout."), param::patience.micros(enough), enough > world.config.patience),
    ];
    let new = repairs.into_iter().filter(|(_, _, is_new)| *is_new);
    new.map(|(text, setting, _)| Repair { text: text.to_owned(), inputs: vec![set(setting)] }).collect()
}

fn describe(world: &World, observation: &Observation) -> Description {
    if world.config.contend {
        return contention::describe(world, observation);
    }
    let is_anyone_unserved = !observation.unmet.is_empty();
    let (headline, why) = match observation.state {
        Blocked if !is_anyone_unserved => ("", ""),
        Blocked if let Some(storm) = storm(world, observation) => return storm,
        Partial if is_anyone_unserved && is_behind(world) => (t!("At least half of the requests fail."), ""),
        Partial if is_anyone_unserved => (t!("Half of the requests fail."), ""),
        _ if is_anyone_unserved => (t!("All new requests fail."), ""),
        Partial => (t!("Some calls time out."), ""),
        Recovering => ("", recovery(world).unwrap_or_default()),
        _ => (t!("The service is keeping up."), protection(world)),
    };
    Description {
        evidence: amplification(world),
        sides: notes_on_users(world, observation, t!("service reachable"), t!("calls fail")),
        ..Description::new(headline, why)
    }
}

/// Describes an outage in which the service can be reached in time, but retries give it more than it can handle.
fn storm(world: &World, observation: &Observation) -> Option<Description> {
    let is_reachable = observation.unserved().iter().any(|crowd| world.are_connected(crowd, NodeId(0)));
    if !is_reachable
        || broken_link(world).is_some()
        || can_reply_be_late(world)
        || load(world, true) < CAPACITY
    {
        return None;
    }
    let headline = if load(world, false) < CAPACITY { t!("Retry storm.") } else { t!("Overloaded.") };
    let why = t!("With retries, the load rises above the capacity. The goodput collapses.");
    let evidence = t!("Callers time out while their calls are still waiting in the queue.").to_owned();
    Some(Description { evidence, ..Description::new(headline, why) })
}

/// Returns the first service in the chain that its upstream service can't call.
fn broken_link(world: &World) -> Option<u16> {
    (1..=last_service(world.config).0).find(|next| !world.are_connected(NodeId(next - 1), NodeId(*next)))
}

/// Says what the callers do about a service that they can't reach.
fn amplification(world: &World) -> String {
    if broken_link(world).is_none() && world.running(Kind::Crowd).all(|it| world.are_connected(it, NodeId(0)))
    {
        return String::new();
    }
    if world.config.breaker > 0 {
        return t!("An open breaker makes calls fail fast.").to_owned();
    }
    if world.config.budget {
        return t!("The retry budget limits the retries.").to_owned();
    }
    let layers = broken_link(world).filter(|_| world.is_up(NodeId(0))).unwrap_or(0) + 1;
    tn!(
        world.config.tries.pow(layers.into()),
        "A failing request causes {n} call.",
        "A failing request causes up to {n} calls."
    )
}

/// Returns what is left of a fault, if anything is.
fn recovery(world: &World) -> Option<&'static str> {
    let any_caller = |is_wanted: fn(&Caller) -> bool| {
        world.ids().filter(|node| world.is_up(*node)).filter_map(|node| caller(world, node)).any(is_wanted)
    };
    if any_caller(|it| it.breaker.circuit != Circuit::Closed) {
        Some(t!("A circuit breaker blocks calls until one of its probes succeeds."))
    } else if world.config.skip && is_behind(world) {
        Some(t!("The service now drops stale calls, so goodput will recover."))
    } else if is_behind(world) {
        Some(t!("Replies will arrive too late until the service has cleared its backlog."))
    } else {
        let is_retrying = is_unsettled(world)
            && any_caller(|it| it.open.iter().any(|(_, call)| call.attempt > 1 || call.slept > 0));
        (is_retrying || has_recent_retries(world))
            .then(|| t!("The service is reachable, but recent calls have needed retries."))
    }
}

fn protection(world: &World) -> &'static str {
    let config = world.config;
    if config.breaker > 0 {
        t!("Circuit breakers guard against a retry storm.")
    } else if config.skip {
        t!("Load shedding guards against a retry storm.")
    } else if config.budget {
        t!("Retry budgets guard against a retry storm.")
    } else if load(world, true) >= CAPACITY {
        t!("A short stall could start a retry storm.")
    } else {
        t!("The load is too low for a retry storm.")
    }
}
