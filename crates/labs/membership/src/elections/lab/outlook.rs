//! Who follows whom, now and once the elections have run their course.

use super::live::{World, ongoing_work};
use crate::elections::{Algorithm, Process};
use netsplit_kit::forecast::eventually;
use netsplit_kit::outlook::Outlook;
use netsplit_sim::NodeId;

/// Noticing a crash takes up to eight timeouts, and an election that has to be repeated takes four more.
const BULLY_TIMEOUTS: u64 = 14;
/// The most times that a forecast looks for new work.
const STEPS_MAX: u64 = 60;

pub fn is_ring(world: &World) -> bool {
    world.config.algorithm == Algorithm::Ring
}

pub fn highest(world: &World) -> Option<NodeId> {
    world.running(()).last()
}

pub fn leaders(world: &World) -> Vec<NodeId> {
    world.running(()).filter(|node| world.node(*node).state == Some(&Process::Leader)).collect()
}

pub fn is_electing(world: &World, node: NodeId) -> bool {
    world.node(node).state.is_some_and(|process| process.is_in_election())
}

/// Whether a process regards the highest running one as its leader, and can hear from it.
pub fn follows_highest(world: &World, node: NodeId) -> bool {
    let leader = world.node(node).state.and_then(|process| process.leader(node));
    leader == highest(world)
        && leader.is_some_and(|leader| is_ring(world) || !world.network.blocks(leader, node))
}

pub fn is_agreed(world: &World) -> bool {
    world.running(()).all(|node| follows_highest(world, node))
}

/// Returns a process that is down, or else one that can't reach its successor.
pub fn ring_gap(world: &World) -> Option<NodeId> {
    let is_cut_off = |node: &NodeId| world.network.blocks(*node, world.config.successor(*node));
    world.ids().find(|node| !world.is_up(*node)).or_else(|| world.ids().find(is_cut_off))
}

/// Runs a copy of the world, including the election that follows a fault, until it has settled.
pub fn settled(world: &World) -> netsplit_sim::World<Process> {
    let mut future = world.future();
    let timeout = world.config.timeout;
    let hops = if is_ring(world) { 6 * world.config.processes } else { 4 };
    let horizon = BULLY_TIMEOUTS * timeout + hops * world.network.config.delay_max;
    let step = timeout.max(horizon / STEPS_MAX);
    for _ in 0..=horizon / step {
        let wait = step - future.when().at % step;
        eventually(&mut future, wait, |_| false);
        for input in ongoing_work(&future.live_context()) {
            future.apply_input(&input, None).expect("a lab accepts its own inputs");
        }
    }
    future
}

/// A ring election serves all processes or none.
pub fn outlook_at(end: &World) -> Outlook {
    let has_failed = is_ring(end) && !is_agreed(end);
    Outlook::new(end.running(()), |node| !has_failed && follows_highest(end, node))
}

pub fn outlook(world: &World) -> Outlook {
    outlook_at(&settled(world).live_context())
}
