//! The generals' status: whether the loyal lieutenants will act as one, and whether that is guaranteed.

use super::live::{World, ongoing_work};
use crate::generals::parameters::Order;
use crate::generals::{COMMANDER, General};
use netsplit_kit::status_words::names;
use netsplit_sim::ServiceState::{Blocked, Recovering, Working};
use netsplit_sim::{
    Attempt, Condition, Description, Fault, Need, NodeId, NodeSet, Observation, Progress, Request, Service,
    SideNote, Timing, sentences,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<General> = Service {
    progress,
    condition,
    restart_first: |world| world.ids().filter(|general| !is_traitor(world, *general)).collect(),
    describe,
    ..Service::new(needs, request, timing)
};

fn is_traitor(world: &World, general: NodeId) -> bool {
    world.node(general).fault.is_some()
}

fn loyal_lieutenants(world: &World) -> impl Iterator<Item = NodeId> {
    world.config.lieutenants().filter(|node| world.is_up(*node) && !is_traitor(world, *node))
}

fn needs(world: &World) -> Vec<Need> {
    loyal_lieutenants(world).map(Need::of).collect()
}

/// Orders come by themselves. The mark is the day of the lieutenant's next decision.
fn request(world: &World, need: Need) -> Request {
    let inputs = ongoing_work(world);
    let mark = match world.node(need.user).state {
        Some(general) if inputs.is_empty() => general.day + u64::from(general.round == 0),
        _ => 1,
    };
    Request { inputs, mark }
}

/// A lieutenant is served if it obeys a loyal commander (IC2), or agrees with the others under a traitor (IC1).
fn progress(world: &World, attempt: &Attempt) -> Progress {
    let decision = |general| world.monitors.has_attacked(general, attempt.mark);
    let Some(attacks) = decision(attempt.need.user) else { return Progress::Waiting };
    let is_right = if is_traitor(world, COMMANDER) {
        let others: Option<Vec<bool>> = loyal_lieutenants(world).map(decision).collect();
        let Some(others) = others else { return Progress::Waiting };
        others.iter().all(|other| *other == attacks)
    } else {
        attacks == (world.config.order == Order::Attack)
    };
    if is_right && world.is_up(COMMANDER) { Progress::Served } else { Progress::Failed }
}

/// The rounds are timed, so delays don't make a day longer. A slow clock does.
fn timing(world: &World) -> Timing {
    let config = world.config;
    Timing { hops: 0, work: (config.pause + (config.traitors + 2) * config.round) * 9 / 8, timeout: 0 }
}

/// Beyond what the army tolerates, an order is obeyed only by luck: silence happens to mean retreat.
fn condition(world: &World) -> Condition {
    if has_lost_contact(world) || has_too_many_faults(world) {
        Condition::Impaired
    } else {
        Condition::Normal
    }
}

fn loyal_generals(world: &World) -> impl Iterator<Item = NodeId> {
    world.ids().filter(|node| world.is_up(*node) && !is_traitor(world, *node))
}

fn has_lost_contact(world: &World) -> bool {
    loyal_generals(world).any(|from| loyal_generals(world).any(|to| world.network.blocks(from, to)))
}

fn has_too_many_faults(world: &World) -> bool {
    faulty_count(world) > tolerated(world)
}

fn faulty_count(world: &World) -> u64 {
    world.config.generals - loyal_generals(world).count() as u64
}

fn describe(world: &World, observation: &Observation) -> Description {
    let description = if world.is_up(COMMANDER) {
        Description::new(headline(world, observation), reason(world, observation))
    } else if world.config.lieutenants().any(|node| !world.is_up(node)) {
        Description::new(t!("No order can be carried out."), t!("The commander is down."))
    } else {
        let reason = t!("Without orders, the lieutenants retreat.");
        Description::new(t!("The commander is down."), reason)
    };
    Description {
        evidence: evidence(world),
        sides: world.sides().into_iter().map(|side| side_note(world, side)).collect(),
        ..description
    }
}

fn headline(world: &World, observation: &Observation) -> String {
    let unserved = observation.unserved();
    let is_guaranteed = weakness(world).is_none() && world.network.config.loss == 0;
    let text = match (observation.state, is_traitor(world, COMMANDER), world.config.order) {
        (Working, ..) if !is_guaranteed => t!("Agreement holds, but isn't guaranteed."),
        (Working, true, _) => t!("The loyal lieutenants agree."),
        (Working, false, Order::Attack) => t!("Loyal lieutenants will attack, as ordered."),
        (Working, false, Order::Retreat) => t!("Loyal lieutenants will retreat, as ordered."),
        (Recovering, ..) => t!("The army will agree again tomorrow."),
        _ if needs(world).is_empty() => t!("No loyal lieutenant is left."),
        (_, false, Order::Retreat) if unserved.is_empty() => t!("An order to attack might fail."),
        _ if unserved.is_empty() => t!("Agreement isn't guaranteed."),
        (_, true, _) => t!("The loyal lieutenants will disagree."),
        (Blocked, ..) => t!("No loyal lieutenant will obey."),
        _ => return t!("{nodes} won't obey.", nodes = names(world, unserved.iter())),
    };
    text.to_owned()
}

/// An outage that the theorems don't explain, as with a wrong clock, is left to the general sentence.
fn reason(world: &World, observation: &Observation) -> String {
    match (missing_rule(world), weakness(world)) {
        (Some(rule), _) if matches!(observation.causes[..], [Fault::Setting { .. }]) => rule.to_owned(),
        (_, Some(weakness)) => weakness,
        _ if observation.state != Working || world.network.config.loss > 0 => String::new(),
        _ => census(world),
    }
}

fn evidence(world: &World) -> String {
    let config = world.config;
    let is_voting = config.compare && !config.signed && config.traitors > 0;
    let is_whole = world.network.cuts.is_empty() && world.ids().all(|node| world.is_up(node));
    let default = if is_voting && !is_whole {
        t!("A missing message counts as a vote to retreat, and a lie counts like any other vote.")
    } else {
        ""
    };
    sentences(&[default, &weakness(world).unwrap_or_else(|| census(world))])
}

/// Says why the paper's theorems don't apply, if they don't.
fn weakness(world: &World) -> Option<String> {
    let config = world.config;
    let network = &world.network.config;
    let reason = if has_lost_contact(world) {
        t!("The partition blocks messages between loyal generals.")
    } else if has_too_many_faults(world) {
        return Some(census(world));
    } else if world.slowest_delay() >= config.round {
        t!("Messages can arrive after their round has ended.")
    } else if world.monitors.lag >= network.delay_min.clamp(1, config.round - network.delay_max) {
        t!("The generals are out of step.")
    } else {
        missing_rule(world)?
    };
    Some(reason.to_owned())
}

fn missing_rule(world: &World) -> Option<&'static str> {
    if !world.config.compare {
        return Some(t!("Lieutenants don't compare orders."));
    }
    (world.config.signed && !world.config.signatures).then_some(t!("Signatures can be forged."))
}

/// OM(m) withstands k ≤ m traitors among more than 2k + m generals (Lemma 1 and Theorem 1).
fn tolerated(world: &World) -> u64 {
    let generals = world.config.generals;
    let m = world.config.traitors;
    if world.config.signed { m } else { m.min((generals - m - 1) / 2) }
}

/// Compares the number of faulty generals with the number that is tolerated.
fn census(world: &World) -> String {
    let limit = tolerated(world);
    match faulty_count(world) {
        0 => tn!(limit, "The army tolerates {n} traitor.", "The army tolerates {n} traitors."),
        count => tn!(
            count,
            "{n} general is faulty, and the army tolerates {limit}.",
            "{n} generals are faulty, and the army tolerates {limit}.",
            limit
        ),
    }
}

fn side_note(world: &World, nodes: NodeSet) -> SideNote {
    let hears = |node| node != COMMANDER && world.is_up(node) && !world.network.blocks(COMMANDER, node);
    let gets_order = world.is_up(COMMANDER) && nodes.iter().any(hears);
    let text = if gets_order {
        t!("this side gets orders")
    } else if nodes.contains(COMMANDER) && world.is_up(COMMANDER) {
        t!("commander is alone")
    } else {
        t!("this side gets no orders")
    };
    SideNote::new(nodes, gets_order, text)
}
