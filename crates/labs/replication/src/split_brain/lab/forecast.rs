//! Finds out on a copy of the world which workers can still make deposits.

use super::access::{
    World, always_needs_stonith, can_get_lease, lacks_stonith, next_in_turn, reaches_bank, rivals,
    turn_interval, workers,
};
use super::inputs::ask;
use crate::split_brain::{Disk, StorageOperation, Verdict};
use netsplit_kit::forecast::{eventually, later};
use netsplit_kit::reach::loses_everything;
use netsplit_kit::remedy::after;
use netsplit_kit::script::set;
use netsplit_sim::{Micros, NodeId, NodeSet, network_param};

/// A worker can lose a turn to a rival, to a rejected token, or to a reboot.
const TURNS_PER_WORKER: u64 = 5;
/// Only leases with a great many deposits take more events than this.
const EVENTS_MAX: u64 = 10_000;

/// Returns the workers that can get a new lease and make a deposit under it.
pub fn served(world: &World) -> NodeSet {
    let config = world.config;
    let hopeful: NodeSet =
        workers(world).filter(|node| can_get_lease(world, *node) && reaches_bank(world, *node)).collect();
    // Rivals can outbid each other's tokens, so whose deposits succeed is a matter of luck.
    if rivals(world).is_some() {
        return hopeful;
    }
    // Random losses would change the answer from one moment to the next.
    let calm = (!loses_everything(world.network)).then(|| set(network_param::loss.percent(0)));
    let mut future = after(world, calm.as_slice());
    let round = config.workers * (config.lease + config.patience + turn_interval(world));
    // Without the power switch, deposits go on only until a lease isn't released cleanly.
    let is_fragile = hopeful.iter().any(|node| lacks_stonith(world, node));
    // Taking turns gives the answer sooner, but without the switch, the order of the requests can change it.
    let takes_turns = !(is_fragile && config.asks);
    let since = world.now + if is_fragile { 2 * round } else { 0 };
    let ticks = (since - world.now + config.reboot + TURNS_PER_WORKER * round) / turn_interval(world);
    let mut served = NodeSet::default();
    let last_event = future.when().events + EVENTS_MAX;
    for _ in 0..ticks {
        if served == hopeful || future.when().events > last_event {
            return hopeful;
        }
        if let Some(worker) = next_in_turn(&future.live_context()).filter(|_| takes_turns) {
            future.apply_input(&ask(worker), None).expect("a lab accepts its own requests");
        }
        eventually(&mut future, turn_interval(world), |_| false);
        let then = future.live_context();
        served = hopeful
            .iter()
            .filter(|node| served.contains(*node) || has_deposited(&then, *node, since))
            .collect();
    }
    served
}

/// Whether a worker got its latest lease after `since`, and has made a deposit under it.
fn has_deposited(world: &World, worker: NodeId, since: Micros) -> bool {
    let Disk::Storage(account) = world.node(world.config.storage()).disk else { return false };
    let lease = world.monitors.leases.iter().rfind(|held| held.right.holder == worker);
    lease.filter(|held| held.at >= since).is_some_and(|held| {
        let mut done = account.entries.iter().filter(|entry| entry.verdict == Verdict::Done);
        done.any(|entry| entry.right == held.right && matches!(entry.ask, StorageOperation::Write { .. }))
    })
}

/// Whether a running worker is going to make another deposit, if only under a lease that it already has.
pub fn is_deposit_coming(world: &World) -> bool {
    let bank = world.config.storage();
    let Disk::Storage(before) = world.node(bank).disk else { return false };
    eventually(&mut world.future(), 2 * world.config.lease, |future| {
        let then = future.live_context();
        let Disk::Storage(account) = then.node(bank).disk else { return false };
        account.entries.iter().rev().take((account.requests - before.requests) as usize).any(|entry| {
            let is_write = matches!(entry.ask, StorageOperation::Write { .. });
            is_write && entry.verdict == Verdict::Done && world.is_up(entry.right.holder)
        })
    })
}

/// Whether workers that wait in vain for the power switch might get going again, however long a forecast stalls.
///
/// A leader heeds only the first majority of grants, and a worker whose request collides with another releases its
/// grants cleanly. Either can leave a new leader with no former leader to power off.
pub fn can_stall_end_by_luck(world: &World) -> bool {
    let is_waiting = |node: &NodeId| {
        can_get_lease(world, *node) && reaches_bank(world, *node) && lacks_stonith(world, *node)
    };
    workers(world).filter(is_waiting).any(|worker| {
        // A release might still be on its way.
        let future = later(world, turn_interval(world));
        !always_needs_stonith(world, worker) || !always_needs_stonith(&future.live_context(), worker)
    })
}
