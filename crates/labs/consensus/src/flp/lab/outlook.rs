//! Which processes are going to decide. No forecast can show that a run never ends, so a short one lets the messages
//! in flight arrive, and the rest is reasoning.

use super::live::World;
use crate::flp::adversary::is_in_control;
use crate::flp::instance::configuration;
use crate::flp::process::majority;
use crate::flp::{Value, Vote};
use netsplit_kit::forecast::eventually;
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::loses_everything;
use netsplit_sim::NodeId;

/// Every event costs a search for the valence, so a forecast stops after this many.
const EVENTS_MAX: u64 = 200;

/// What becomes of the processes that can reach a quorum.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Prospect {
    Decision,
    /// The adversary keeps the configuration bivalent.
    Adversary,
    /// They swap their values in every round, whatever the timing.
    Livelock,
    /// This process is rounds behind, and might tip the balance once it has caught up.
    Straggler(NodeId),
    /// It depends on the order in which messages arrive.
    Open,
}

pub fn has_decided(world: &World, process: NodeId) -> bool {
    configuration(world.nodes, world.config)[process.index()].decided.is_some()
}

pub fn decision(world: &World) -> Option<Value> {
    configuration(world.nodes, world.config).iter().find_map(|disk| Some(disk.decided?.0))
}

/// Returns the largest set of processes in which each can exchange votes with a quorum.
pub fn quorate(world: &World) -> Vec<NodeId> {
    let working = world
        .running(())
        .filter(|node| !world.is_disk_stalled(*node) && !loses_everything(world.network))
        .collect();
    world.ids().fold(working, |set: Vec<NodeId>, _| {
        let reach = |node| set.iter().filter(|other| world.are_connected(node, **other)).count() as u64;
        set.iter().copied().filter(|node| reach(*node) >= world.config.quorum()).collect()
    })
}

pub fn outlook(world: &World) -> (Prospect, Outlook) {
    let able = quorate(world);
    let config = world.config;
    let everybody = |is_served| Outlook::new(world.running(()), |_| is_served);
    let is_over = |world: &World| world.running(()).all(|node| has_decided(world, node));
    if is_over(world) || config.coin && able.len() == world.running(()).count() {
        return (Prospect::Decision, everybody(true));
    } else if world.last_change_at.is_none() && is_adversary_winning(world) {
        return (Prospect::Adversary, everybody(false));
    }
    let mut future = world.future();
    let last_event = future.when().events + EVENTS_MAX;
    let last_round = latest_round(world) + 3;
    eventually(&mut future, 8 * (config.patience + world.network.config.delay_max), |future| {
        let world = future.live_context();
        let has_kept_control = latest_round(&world) + 1 >= last_round && is_adversary_winning(&world);
        has_kept_control
            || is_over(&world)
            || future.when().events >= last_event
            || latest_round(&world) >= last_round
    });
    let end = future.live_context();
    let is_one_way = |a| world.running(()).any(|b| world.network.blocks(a, b) != world.network.blocks(b, a));
    let is_certain = config.coin || able.is_empty() || decision(world).is_some();
    let prospect = if !is_over(&end) && world.running(()).any(is_one_way) {
        Prospect::Open
    } else if is_certain || !config.by_hand && decision(&end).is_some() {
        Prospect::Decision
    } else if let Some(process) = straggler(&end, &able).filter(|_| !config.by_hand) {
        Prospect::Straggler(process)
    } else if is_adversary_winning(&end) {
        Prospect::Adversary
    } else if latest_round(&end) >= last_round && is_livelocked(&end, &able) {
        Prospect::Livelock
    } else {
        Prospect::Open
    };
    let decides = |node| has_decided(&end, node) || prospect == Prospect::Decision && able.contains(&node);
    (prospect, Outlook::new(world.running(()), decides))
}

fn is_adversary_winning(world: &World) -> bool {
    let is_whole = world.network.cuts.is_empty() && quorate(world).len() == world.nodes.len();
    is_whole
        && world.network.config.loss == 0
        && !world.config.coin
        && is_in_control(world.nodes, world.config)
}

fn latest_round(world: &World) -> u64 {
    configuration(world.nodes, world.config).iter().map(|disk| disk.round()).max().unwrap_or(1)
}

fn straggler(world: &World, able: &[NodeId]) -> Option<NodeId> {
    let disks = configuration(world.nodes, world.config);
    let round = |node: &NodeId| disks[node.index()].round();
    let latest = able.iter().map(round).max()?;
    able.iter().copied().find(|node| round(node) + 1 < latest)
}

/// If exactly a quorum takes part, all hear the same reports. Without a majority, the first process then adopts the
/// second's value, and the others adopt the first's.
fn is_livelocked(world: &World, able: &[NodeId]) -> bool {
    let config = world.config;
    let round = latest_round(world) - 1;
    let disks = configuration(world.nodes, config);
    let in_step = able.iter().map(|node| disks[node.index()]).filter(|disk| disk.round() >= round);
    let reports: Vec<Vote> = in_step.map(|disk| Some(disk.value_in(round))).collect();
    let [first, second, ..] = reports[..] else { return false };
    let mut next = vec![first; reports.len()];
    next[0] = second;
    able.len() == reports.len()
        && reports.len() as u64 == config.quorum()
        && first != second
        && majority(&reports, config).or(majority(&next, config)).is_none()
}
