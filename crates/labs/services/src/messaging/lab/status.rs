//! Whether orders get from the shop to a packer, and where they wait if they don't.

use super::deliveries::{abandoned_order, able_packers, can_finish_orders, coming_duplicate, time_per_order};
use super::live::{World, database, next_order, packers};
use crate::messaging::packer::IDLE;
use crate::messaging::properties::forgotten;
use crate::messaging::{Config, Kind, Messaging, QUEUE, SHOP};
use netsplit_kit::reach::is_open;
use netsplit_kit::status_words::outages;
use netsplit_kit::users::needs_of;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering};
use netsplit_sim::{
    Attempt, Condition, Description, Need, NodeSet, Observation, Progress, Request, Service, SideNote, Timing,
};
use netsplit_text::t;

pub const SERVICE: Service<Messaging> =
    Service { progress, condition, reliance, describe, ..Service::new(needs, request, timing) };

fn reliance(kind: Kind, _: &Config) -> Option<&'static str> {
    matches!(kind, Kind::Queue).then(|| t!("The shop resends until the queue acknowledges."))
}

/// A headline and its reason.
type Words = (String, String);

fn needs(world: &World) -> Vec<Need> {
    needs_of(world, world.running(Kind::Shop))
}

/// Returns how many orders the queue has acknowledged, and how many have been packed.
fn totals(world: &World) -> (u32, u32) {
    (world.node(SHOP).disk.acknowledged, world.monitors.packed.len() as u32)
}

/// The mark holds both totals. Of two orders in a row, at most one is a poison message, unless all are.
fn request(world: &World, _: Need) -> Request {
    let (acknowledged, packed) = totals(world);
    let count = if world.config.broken > 0 { 2 } else { 1 };
    Request {
        inputs: vec![next_order(world); count],
        mark: (u64::from(acknowledged) << 32) | u64::from(packed),
    }
}

/// Orders flow if the queue takes one more and a packer packs one more. A backlog can delay an order without limit.
fn progress(world: &World, attempt: &Attempt) -> Progress {
    let (acknowledged, packed) = totals(world);
    Progress::served_if(u64::from(acknowledged) > attempt.mark >> 32 && packed > attempt.mark as u32)
}

fn timing(world: &World) -> Timing {
    let config = world.config;
    let poison = if config.broken > 0 { config.tries } else { 0 };
    Timing { hops: 8, work: (2 + poison) * config.work, timeout: config.patience.max(config.resend) }
}

fn condition(world: &World) -> Condition {
    if trouble(world).is_some() { Condition::Impaired } else { Condition::Normal }
}

fn trouble(world: &World) -> Option<Words> {
    lasting_trouble(world).or_else(|| troubled_order(world)).or_else(|| reduced_capacity(world))
}

fn describe(world: &World, observation: &Observation) -> Description {
    let (headline, why) = match observation.state {
        Blocked => outage(world, observation),
        // No remedy helps a single order, so such an order can't be the headline.
        Partial => lasting_trouble(world).or_else(|| reduced_capacity(world)).unwrap_or_default(),
        Recovering => troubled_order(world).unwrap_or_default(),
        _ => words(t!("Orders are flowing."), guarantee(world)),
    };
    Description {
        evidence: evidence(world),
        sides: world.sides().into_iter().map(|side| side_note(world, side)).collect(),
        ..Description::new(headline, why)
    }
}

fn words(headline: &str, why: &str) -> Words {
    (headline.to_owned(), why.to_owned())
}

fn evidence(world: &World) -> String {
    if world.is_up(SHOP) && !world.are_connected(SHOP, QUEUE) {
        return t!("The shop keeps orders on disk and resends them.").to_owned();
    }
    let able = able_packers(world).count() as u64;
    if !world.is_up(QUEUE) || able == world.config.packers {
        return String::new();
    }
    t!("{able} of {all} packers can take and finish orders.", able, all = world.config.packers)
}

fn outage(world: &World, observation: &Observation) -> Words {
    let stop = t!("New orders aren't packed.");
    if let Some(serial) = forgotten(world.nodes) {
        words(stop, &t!("The queue has forgotten order {serial}, which blocks all later ones.", serial))
    } else if observation.unmet.is_empty() {
        words(t!("No new orders."), "")
    } else if !world.is_up(QUEUE) {
        words(t!("Orders wait at the shop."), &outages(world, [QUEUE]))
    } else if !world.are_connected(SHOP, QUEUE) {
        words(t!("Orders wait at the shop."), t!("A partition separates it from the queue."))
    } else if able_packers(world).next().is_none() {
        words(t!("Orders wait in the queue."), "")
    } else {
        words(stop, "")
    }
}

/// Describes trouble that affects one order after another.
fn lasting_trouble(world: &World) -> Option<Words> {
    let config = world.config;
    let network = world.network;
    let asks_in_vain = |packer| is_open(network, packer, QUEUE) && !is_open(network, QUEUE, packer);
    let times = || able_packers(world).map(|packer| time_per_order(world, packer).max(1));
    // Like the rate, this is in hundredths of an order per second. An idle packer keeps asking, so delays overlap.
    let capacity: u64 = times().map(|time| 100_000_000 / time.min(config.work + IDLE / 2)).sum();
    if network.config.loss > 0 || world.running(Kind::Packer).any(asks_in_vain) {
        Some(words(t!("Some deliveries are lost."), ""))
    } else if times().any(|time| time >= config.patience) && !config.before && config.again {
        Some(words(t!("Orders can time out while being packed."), ""))
    } else {
        (config.rate > capacity).then(|| {
            words(t!("The backlog is growing."), t!("There are too few packers for this many orders."))
        })
    }
}

fn troubled_order(world: &World) -> Option<Words> {
    if let Some(serial) = coming_duplicate(world) {
        let why = t!("The acknowledgement is missing, and packers don't detect duplicates.");
        return Some(words(&t!("Order {serial} will be packed again.", serial), why));
    }
    let job = abandoned_order(world)?;
    let fate = if !world.config.again {
        t!("Without redelivery, the order is stuck.")
    } else if u64::from(job.tries) >= world.config.tries {
        t!("After the visibility timeout, the order goes to the dead-letter queue.")
    } else {
        t!("The queue redelivers the order after its visibility timeout.")
    };
    Some(words(&t!("Order {serial} is unacknowledged.", serial = job.order.serial), fate))
}

fn reduced_capacity(world: &World) -> Option<Words> {
    let why = abandoned_order(world).and_then(|job| {
        let packer = world.title(job.packer.filter(|packer| !can_finish_orders(world, *packer))?);
        Some(t!("{packer} can't finish order {serial}.", packer, serial = job.order.serial))
    });
    (able_packers(world).count() < packers(world).count())
        .then(|| words(t!("Reduced capacity."), &why.unwrap_or_default()))
}

fn guarantee(world: &World) -> &'static str {
    let config = world.config;
    if config.before {
        t!("Delivery is at most once: if a packer crashes, its order is lost.")
    } else if !config.again {
        t!("Without redelivery, an order is stuck if its packer crashes.")
    } else if config.broken > 0 {
        t!("Poison messages end up in the dead-letter queue.")
    } else if !config.stable {
        t!("If the queue crashes, it can forget an order that it has acknowledged.")
    } else if database(world).is_some() && config.atomic {
        t!("An order can be delivered twice, but the database ships it only once.")
    } else {
        t!("Each order is delivered at least once.")
    }
}

fn side_note(world: &World, side: NodeSet) -> SideNote {
    let packs = packers(world).any(|packer| side.contains(packer) && can_finish_orders(world, packer));
    let text = match (packs, world.are_connected(SHOP, QUEUE)) {
        (true, true) => t!("orders get packed"),
        (true, false) => t!("packs only queued orders"),
        _ if side.contains(QUEUE) && able_packers(world).next().is_none() => t!("no order is completed"),
        (_, false) if side.contains(SHOP) => t!("can't reach the queue"),
        _ if side.contains(QUEUE) || side.contains(SHOP) => t!("still takes orders"),
        _ => t!("gets no new orders"),
    };
    SideNote::new(side, packs, text)
}
