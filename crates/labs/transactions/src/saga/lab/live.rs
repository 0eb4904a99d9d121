//! The orders that keep the shop busy, and the changes that are worth trying on it.

use super::progress::{World, can_order, is_abandoned, longest_order, open_sagas, pending_order, services};
use super::status::SERVICE;
use crate::saga::{Account, Kind, ORDER_SERVICE, Shop, Step};
use netsplit_kit::reach::is_responsive;
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, Live, MS, NodeId, Resizing, Split, Work};
use netsplit_text::t;

const SHIPPING: NodeId = NodeId(3);

const ORDERS_PER_REFUSAL: u32 = 3;

pub const LIVE: Live<Shop> = Live {
    service: Some(SERVICE),
    work: |world| {
        let customer = customer_being_served(world)
            .or_else(|| next_idle_customer(world))
            .or_else(|| world.running(Kind::Customer).next())?;
        Some(Work { label: t!("Order a lamp").to_owned(), input: buys(customer) })
    },
    work_interval: |world| Some((5 * world.network.config.delay_max).max(50 * MS)),
    ongoing_work: |world| {
        if is_busy(world) { Vec::new() } else { [refills(world), next_order(world)].concat() }
    },
    times_each_request: true,
    splits: |world| {
        vec![
            world.isolation_of(Step::Shipping.service()),
            Split::new(t!("Cut off all three steps"), Step::ALL.map(Step::service)),
        ]
    },
    resizing: |_| Some(Resizing::by_new_run("customers")),
    ..Live::NONE
};

/// The picture follows the oldest open saga. The reader's order queues behind it, or else it would run out of sight.
fn customer_being_served(world: &World) -> Option<NodeId> {
    world
        .running(Kind::Customer)
        .find(|node| pending_order(world, *node).is_some() && can_order(world, *node))
}

fn next_idle_customer(world: &World) -> Option<NodeId> {
    world.next_in_turn(world.running(Kind::Customer).filter(|node| pending_order(world, *node).is_none()))
}

/// The picture follows one saga, so the next order waits until that saga's outcome has been seen.
fn is_busy(world: &World) -> bool {
    let is_fresh = |customer| {
        let ended = world.latest_operation(customer).and_then(|order| order.ended.as_ref());
        pending_order(world, customer).is_some()
            || ended.is_some_and(|(at, _)| world.now < at + world.network.config.delay_max)
    };
    open_sagas(world).any(|saga| !is_abandoned(world, saga))
        || services().any(|node| world.node(node).disk.outbox.len() > 1)
        || world.running(Kind::Customer).any(|customer| can_order(world, customer) && is_fresh(customer))
}

fn refills(world: &World) -> Vec<Input> {
    let has_run_out = |(account, amount): (Account, i64)| {
        let needed = if account == Account::Shelf { 1 } else { world.config.price as i64 };
        amount < needed && needed <= account.opening_balance(world.config)
    };
    services()
        .filter(|node| is_responsive(world, *node) && world.node(*node).disk.books.iter().any(has_run_out))
        .map(|node| run_command(node, "refill", &[]))
        .collect()
}

fn next_order(world: &World) -> Vec<Input> {
    let Some(customer) = next_idle_customer(world).filter(|_| world.config.rate == 0) else {
        return Vec::new();
    };
    // Refusals show compensation at work, but after a fault they would be mistaken for its effect.
    let is_refused = world.last_change_at.is_none()
        && world.now > longest_order(world)
        && world.node(ORDER_SERVICE).disk.begun.is_multiple_of(ORDERS_PER_REFUSAL);
    is_refused.then(refuse_next_parcel).into_iter().chain([buys(customer)]).collect()
}

pub fn buys(customer: NodeId) -> Input {
    run_command(customer, "buy", &[])
}

/// Makes the shipping service refuse the next parcel.
fn refuse_next_parcel() -> Input {
    run_command(SHIPPING, "refuse", &[])
}
