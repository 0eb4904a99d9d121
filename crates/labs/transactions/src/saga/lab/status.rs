//! The status of the shop: whether sagas can finish, and what a fault leaves half done or locked.

use super::live::buys;
use super::progress::{
    HOPS_MAX, World, abandoned_saga, broken_hop, can_trade, gives_up_early, lock_holder, longest_order,
    open_sagas, pending_order, services,
};
use crate::saga::{
    Account, Config, Coordination, Event, Kind, ORDER_SERVICE, Purpose, Saga, Shop, Signal, Step,
};
use crate::status::{is_held_up, separate_needs};
use netsplit_kit::reach::{can_talk, is_responsive};
use netsplit_kit::script::run_command;
use netsplit_sim::ServiceState::{Blocked, Recovering, Working};
use netsplit_sim::{
    Attempt, Condition, Description, MS, Micros, Need, NodeSet, Observation, Progress, Request, Service,
    SideNote, Timing,
};
use netsplit_text::t;

/// The most retries that a look ahead sits out.
const RETRIES_MAX: u64 = 20;
/// A customer repeats an order after two of these, in µs.
const TIMEOUT_MIN: Micros = 500 * MS;

pub const SERVICE: Service<Shop> = Service {
    progress,
    are_parts_exclusive: true,
    condition,
    reliance,
    describe,
    ..Service::new(|world| separate_needs(world, world.running(Kind::Customer)), request, timing)
};

fn reliance(kind: Kind, config: &Config) -> Option<&'static str> {
    Some(match (kind, config.way) {
        (Kind::Orders, Coordination::Orchestration) => t!("The orchestrator directs every step."),
        (Kind::Orders, Coordination::Choreography) => t!("Every saga starts at the order service."),
        (Kind::Orders, Coordination::TwoPhaseCommit) => t!("The order service coordinates every commit."),
        (Kind::Service(_), Coordination::TwoPhaseCommit) => t!("A commit needs every service's vote."),
        (Kind::Service(_), _) => t!("A saga can't skip a step."),
        (Kind::Customer, _) => return None,
    })
}

/// Ongoing work refills whatever runs out, but a copy of the world doesn't get that work.
fn request(_: &World, need: Need) -> Request {
    let refills = [Step::Payment, Step::Inventory].map(|step| run_command(step.service(), "refill", &[]));
    Request { inputs: refills.into_iter().chain([buys(need.user)]).collect(), mark: 0 }
}

/// If another order has just taken the last lamp, a refusal is the right answer.
fn progress(world: &World, attempt: &Attempt) -> Progress {
    let is_sold_out = world.node(Step::Inventory.service()).disk.books.get(Account::Shelf) == 0;
    match Progress::of(world.outcomes_in(attempt, None)) {
        Progress::Failed if is_sold_out && can_trade(world) && broken_hop(world).is_none() => {
            Progress::Served
        }
        progress => progress,
    }
}

/// An order can wait behind another one that is refused and compensated.
fn timing(world: &World) -> Timing {
    Timing { hops: 2 * HOPS_MAX, work: 0, timeout: (3 * world.config.retry).max(TIMEOUT_MIN) }
}

fn condition(world: &World) -> Condition {
    let customers = world.running(Kind::Customer).filter(|customer| is_responsive(world, *customer));
    let mut orders = customers.filter_map(|customer| pending_order(world, customer));
    let is_late = orders.any(|order| is_held_up(world, order.invoked, HOPS_MAX * world.slowest_delay()));
    if is_late { Condition::Impaired } else { Condition::Normal }
}

fn describe(world: &World, observation: &Observation) -> Description {
    let description = match observation.state {
        Working if is_atomic(world) => Description::new(t!("Transactions can commit."), principle(world)),
        Working => Description::new(t!("Sagas can finish."), principle(world)),
        Recovering => Description::new("", t!("Delayed orders will finish, after a retry if necessary.")),
        // Without customers, the cause given is their outage, which doesn't explain a problem in the shop.
        Blocked if observation.unmet.is_empty() => Description::default(),
        Blocked if broken_hop(world).is_some() && !observation.is_network_to_blame() => interrupted(world),
        _ => Description::new("", obstacle(world, observation).unwrap_or_default()),
    };
    let sides = world.sides().into_iter().map(|side| side_note(observation, side)).collect();
    Description { sides, ..description }
}

fn principle(world: &World) -> &'static str {
    match world.config.way {
        Coordination::Orchestration => {
            t!("If a step fails, the orchestrator compensates for the earlier ones.")
        }
        Coordination::Choreography => {
            t!("Each service triggers the next step, or the previous step's compensation.")
        }
        Coordination::TwoPhaseCommit => t!("Each service holds its lock until it learns the decision."),
    }
}

/// Says why a customer gets no lamp although the services are connected.
fn obstacle(world: &World, observation: &Observation) -> Option<String> {
    Some(if world.config.lamps == 0 {
        t!("The shop is out of stock.").to_owned()
    } else if !can_trade(world) {
        t!("The customers can't afford a lamp.").to_owned()
    } else if gives_up_early(world, world.network.config.delay_max) {
        t!("The order service doesn't wait long enough for replies.").to_owned()
    } else {
        let saga = observation.unmet.iter().find_map(|need| abandoned_saga(world, need.user))?;
        t!("Without an outbox, a crash lost the next message for {saga}.", saga)
    })
}

fn is_atomic(world: &World) -> bool {
    world.config.way == Coordination::TwoPhaseCommit
}

fn interrupted(world: &World) -> Description {
    let headline = if is_atomic(world) { t!("New orders can't commit.") } else { t!("Sagas can't finish.") };
    let evidence = match open_sagas(world).find_map(|saga| awaited_undo(world, saga)) {
        Some(service) => t!(
            "{service} might have executed its step, so compensation can't continue until that step is \
             cancelled.",
            service
        ),
        None => t!("An order needs all four services.").to_owned(),
    };
    Description { evidence, ..Description::new(left_behind(world).as_deref().unwrap_or(headline), "") }
}

/// Names the unreachable service whose compensation the orchestrator is waiting for.
fn awaited_undo(world: &World, saga: Saga) -> Option<String> {
    let mut outbox = world.node(ORDER_SERVICE).disk.outbox.iter();
    let service = outbox.find(|entry| entry.saga == saga && entry.signal == Signal::Undo)?.to;
    (!is_atomic(world) && world.is_up(ORDER_SERVICE) && !can_talk(world, ORDER_SERVICE, service))
        .then(|| world.title(service))
}

/// Returns a headline about a lock or a payment that stays in place until the fault ends.
fn left_behind(world: &World) -> Option<String> {
    let retries = world.config.retry * (world.config.tries.min(RETRIES_MAX) + 2);
    let future = world.after(retries + longest_order(world));
    let end = future.live_context();
    if is_atomic(world) {
        let stays_locked =
            |node| lock_holder(world, node).is_some_and(|saga| lock_holder(&end, node) == Some(saga));
        let service = world.title(services().find(|node| world.is_up(*node) && stays_locked(*node))?);
        return Some(t!("{service} stays locked, in doubt.", service));
    }
    let is_paid = |world: &World, saga: Saga| {
        world.node(Step::Payment.service()).disk.latest(saga) == Some(Event::Done(Step::Payment))
    };
    let saga = open_sagas(&end).filter(|saga| is_paid(world, *saga) && is_paid(&end, *saga)).last()?;
    let Purpose::Buy { customer, .. } = saga.purpose else { return None };
    let name = world.title(customer);
    Some(if world.node(ORDER_SERVICE).disk.is_aborted(saga) {
        t!("{name}'s refund has to wait.", name)
    } else {
        t!("{name}'s paid order is stuck.", name)
    })
}

fn side_note(observation: &Observation, nodes: NodeSet) -> SideNote {
    let is_working = observation.met.iter().any(|need| nodes.contains(need.user));
    let renamed = ORDER_SERVICE.given_name().map(|name| t!("cut off from {nodes}", nodes = name));
    let text = match services().filter(|service| nodes.contains(*service)).count() {
        _ if is_working => t!("can complete orders"),
        0 => t!("can't order"),
        4 if !observation.unmet.iter().any(|need| nodes.contains(need.user)) => t!("reaches no clients"),
        _ if nodes.contains(ORDER_SERVICE) => t!("can't fill orders"),
        _ => renamed.as_deref().unwrap_or(t!("cut off from Orders")),
    };
    SideNote::new(nodes, is_working, text)
}
