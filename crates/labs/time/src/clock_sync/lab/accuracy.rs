//! Which clocks are going to be corrected, and how far off they are.

use super::live::World;
use super::picture::dial;
use crate::clock_sync::agreement::majority_offset;
use crate::clock_sync::computer::{REPLY_DEADLINE, average};
use crate::clock_sync::properties::RECENT;
use crate::clock_sync::{Interval, Kind, MASTER, Method, param};
use netsplit_kit::forecast::eventually;
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::is_open;
use netsplit_kit::remedy::after;
use netsplit_kit::script::set;
use netsplit_sim::{ClockDial, MS, Micros, NodeId, NodeSet};

/// A time that is further off than this counts as wrong, in µs.
const TOLERANCE: i64 = 10_000;
const SECOND: Micros = 1_000 * MS;

pub fn outlook(world: &World) -> Outlook {
    let is_berkeley = world.config.method == Method::Berkeley;
    let is_polling = world.config.every > 0 && (!is_berkeley || has_quorum(world) && will_average(world));
    let has_source = |computer| {
        if is_berkeley {
            can_ask(world, MASTER, computer)
        } else {
            offered_offset(world, computer).is_some_and(|offset| offset.abs() <= TOLERANCE)
        }
    };
    Outlook::new(world.running(Kind::Computer), |computer| is_polling && has_source(computer))
}

/// Reading a clock needs no disk, so a stalled one doesn't matter.
pub fn can_ask(world: &World, from: NodeId, to: NodeId) -> bool {
    world.are_connected(from, to) && is_open(world.network, from, to)
}

/// Whether the Berkeley master can read most of the clocks.
pub fn has_quorum(world: &World) -> bool {
    let readable = world.ids().filter(|node| can_ask(world, MASTER, *node)).count();
    !world.is_disk_stalled(MASTER) && 2 * readable > world.nodes.len()
}

/// Clocks that have drifted more than γ apart are never averaged again.
fn will_average(world: &World) -> bool {
    // The first of the two rounds can rest on replies from before a fault.
    let round = world.node(MASTER).disk.round + 2;
    let horizon = 4 * (world.config.every + slowest_delay(world)) + SECOND;
    let mut future = after(world, &[set(param::loss.percent(0))]);
    eventually(&mut future, horizon, |future| future.live_context().node(MASTER).disk.round >= round)
}

/// Returns the error of the time that a computer gets from its servers, or `None` if it gets no time.
pub fn offered_offset(world: &World, computer: NodeId) -> Option<i64> {
    let servers = world.running(Kind::TimeServer).filter(|server| can_ask(world, computer, *server));
    let offsets = servers.map(|server| offset(world, server));
    let replies: Vec<Interval> = offsets.map(|offset| (offset - TOLERANCE, offset + TOLERANCE)).collect();
    let all = world.config.time_servers() as usize;
    Some(if world.config.majority { majority_offset(&replies, all) } else { average(&replies) }?.0)
}

pub fn falsetickers(world: &World) -> Vec<NodeId> {
    world.running(Kind::TimeServer).filter(|server| offset(world, *server).abs() > TOLERANCE).collect()
}

fn offset(world: &World, node: NodeId) -> i64 {
    dial(world, node).map_or(0, |dial| dial.reading_at(world.now) - world.now as i64)
}

/// Returns the largest offset from the true time or, in the Berkeley algorithm, between two clocks.
pub fn skew(world: &World, computers: &NodeSet) -> Micros {
    let offsets = || computers.iter().map(|computer| offset(world, computer));
    let low = offsets().min().unwrap_or(0);
    let high = offsets().max().unwrap_or(0);
    if world.config.method == Method::Berkeley { high - low } else { high.max(-low) }.unsigned_abs()
}

/// Returns the largest offset since the latest fault or repair, for as long as the plot shows that time.
pub fn recent_peak(world: &World, computers: &NodeSet) -> Option<Micros> {
    let since = world.last_change_at.filter(|at| world.now < at + RECENT)?;
    let errors = computers.iter().flat_map(|computer| world.monitors.errors(computer));
    errors.filter(|(at, _)| *at >= since).map(|(_, error)| error.unsigned_abs()).max()
}

/// Returns the most that one of these hardware clocks gains or loses in a second.
pub fn drift(world: &World, computers: &NodeSet) -> Micros {
    let rate = |computer| world.true_dial(computer, ClockDial { at: 0, shows: 0, rate: 0 }).rate;
    computers.iter().map(|computer| rate(computer).unsigned_abs()).max().unwrap_or(0)
}

/// Returns a round figure that the skew stays below while every poll succeeds.
pub fn usual_skew(world: &World, computers: &NodeSet) -> Micros {
    let delay = slowest_delay(world);
    // A slow clock also polls late.
    let uncorrected = world.config.every * 9 / 8 + REPLY_DEADLINE + 2 * delay;
    let each = drift(world, computers) * uncorrected / SECOND + delay + 1;
    if world.config.method == Method::Berkeley { 2 * each } else { each }.next_multiple_of(50 * MS)
}

fn slowest_delay(world: &World) -> Micros {
    world.network.config.delay_max.max(world.config.back)
}
