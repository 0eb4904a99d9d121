//! The orders that keep the packers busy, and the changes that are worth trying.

use super::status::SERVICE;
use crate::messaging::{Deduplication, Kind, Messaging, QUEUE, SHOP, param};
use netsplit_kit::reach::{can_talk, is_responsive};
use netsplit_kit::script::run_command;
use netsplit_kit::shop::CUSTOMERS;
use netsplit_sim::{Ending, Input, Live, LiveContext, MS, Micros, NodeId, Resizing, Split, Work};
use netsplit_text::t;

const PACK1: NodeId = NodeId(2);

pub type World<'a> = LiveContext<'a, Messaging>;

/// This many waiting orders are enough to show a backlog.
const BACKLOG_MAX: usize = 3;

pub const LIVE: Live<Messaging> = Live {
    service: Some(SERVICE),
    work: |world| {
        let label = t!("Place order {serial}", serial = world.node(SHOP).disk.last_serial() + 1);
        world.is_up(SHOP).then(|| Work { label, input: next_order(world) })
    },
    endings: &[Ending::new(&["messaging.takes"], &["packed", "shipped", "set aside", "lost"]).naming(&[1])],
    // The packers are busy nine tenths of the time, so a crash usually interrupts an order.
    work_interval: |world| Some((handling_time(world) * 11 / 10 / world.config.packers).max(100 * MS)),
    ongoing_work,
    times_each_request: true,
    splits,
    resizing: |_| Some(Resizing::by_new_run(param::packers.key)),
    ..Live::NONE
};

pub fn packers(world: &World) -> impl Iterator<Item = NodeId> {
    world.ids().filter(|node| world.node(*node).kind == Kind::Packer)
}

pub fn database(world: &World) -> Option<NodeId> {
    (world.config.deduplication == Deduplication::Shared).then(|| world.config.database())
}

/// Returns the longest time from a delivery to its acknowledgement if nothing fails, in µs.
fn handling_time(world: &World) -> Micros {
    let messages = if database(world).is_some() { 4 } else { 2 };
    world.config.work + messages * world.network.config.delay_max
}

pub fn next_order(world: &World) -> Input {
    orders(CUSTOMERS[world.node(SHOP).disk.last_serial() as usize % CUSTOMERS.len()])
}

fn ongoing_work(world: &World) -> Vec<Input> {
    let shop = world.node(SHOP).disk;
    let mut backlog = shop.last_serial().saturating_sub(shop.acknowledged) as usize;
    if can_talk(world, SHOP, QUEUE) {
        backlog += world.node(QUEUE).disk.jobs.iter().filter(|(_, job)| job.packer.is_none()).count();
    }
    let is_due = world.config.rate == 0 && is_responsive(world, SHOP) && backlog < BACKLOG_MAX;
    (is_due && !would_overbook(world)).then(|| next_order(world)).into_iter().collect()
}

/// A request for work can cross a delivery. The queue then takes a busy packer for idle, and a second order might
/// time out behind the first although nothing has failed.
fn would_overbook(world: &World) -> bool {
    let Some(Messaging::Queue(queue)) = world.node(QUEUE).state else { return false };
    let is_busy = |packer| matches!(world.node(packer).state, Some(Messaging::Packer(it)) if !it.deliveries.is_empty() && !it.committing);
    world.config.patience <= 2 * handling_time(world)
        && world.running(Kind::Packer).any(|packer| queue.ready.contains(&packer) && is_busy(packer))
}

fn splits(world: &World) -> Vec<Split> {
    let busy = world.node(QUEUE).disk.jobs.iter().filter_map(|(_, job)| job.packer).min();
    let mut splits =
        vec![world.isolation_of(busy.unwrap_or(PACK1)), Split::new(t!("Cut off the producer"), [SHOP])];
    if world.config.packers > 1 {
        splits.push(Split::new(t!("Cut off all consumers"), packers(world).chain(database(world))));
    }
    splits
}

fn orders(customer: &str) -> Input {
    run_command(SHOP, "order", &[("customer", customer)])
}
