//! The print jobs that keep the processes busy, and the partitions that are worth trying.

use super::inputs::{P1, print};
use super::status::SERVICE;
use crate::mutual_exclusion::{Algorithm, Phase, Process, param};
use netsplit_sim::{Ending, Input, Live, LiveContext, Micros, NodeId, Resizing, Split, Work};
use netsplit_text::t;

pub type World<'a> = LiveContext<'a, Process>;

pub const LIVE: Live<Process> = Live {
    service: Some(SERVICE),
    work,
    endings: &[Ending::at_requester(
        &["mutex.asks-coordinator", "mutex.awaits-token", "mutex.asks-all", "mutex.asks-voters"],
        &["mutex.leaves"],
    )],
    work_interval: |world| Some(world.config.printing + world.network.config.delay_max),
    ongoing_work,
    times_each_request: true,
    splits,
    resizing: |_| Some(Resizing::by_new_run(param::processes.key)),
    ..Live::NONE
};

pub fn running(world: &World) -> impl Iterator<Item = NodeId> {
    world.config.all().iter().filter(|process| world.is_up(*process))
}

fn is_busy(world: &World, process: NodeId) -> bool {
    world.node(process).state.is_some_and(|state| state.phase != Phase::Idle)
}

/// Returns the time for one print job and the slowest handover, which is a lap of the token.
pub fn turn_time(world: &World) -> Micros {
    world.config.printing + (world.config.processes + 2) * world.network.config.delay_max
}

fn next_in_turn(world: &World) -> Option<NodeId> {
    let monitors = world.monitors;
    running(world).min_by_key(|&process| {
        (is_busy(world, process), !monitors.abandoned.contains(process), monitors.left_at[process.index()])
    })
}

fn work(world: &World) -> Option<Work> {
    Some(Work { label: t!("Ask to print").to_owned(), input: print(next_in_turn(world)?) })
}

/// A new job waits until the latest request has been granted or is overdue, so that no queue builds up. But a
/// process that has crashed during a request asks again immediately, before its stale request blocks a Lamport queue.
fn ongoing_work(world: &World) -> Vec<Input> {
    let is_due = world.monitors.latest_wait().is_none_or(|since| world.now > since + turn_time(world));
    let is_lamport = world.config.algorithm == Algorithm::Lamport;
    let is_urgent = |process| is_lamport && world.monitors.abandoned.contains(process);
    next_in_turn(world)
        .filter(|process| (is_due || is_urgent(*process)) && !is_busy(world, *process))
        .map(print)
        .into_iter()
        .collect()
}

fn splits(world: &World) -> Vec<Split> {
    let last = NodeId(world.config.processes as u16 - 1);
    let nodes = [P1, last].into_iter().take(world.nodes.len() - 1).chain(world.config.coordinator());
    nodes.map(|node| world.isolation_of(node)).collect()
}
