//! Says whether the shop's chain grows, and how much of the hash rate stands behind it.

use super::live::World;
use super::mining::{
    has_fault, hash_rate, honest, is_rejected, online, percent, shared_with_shop, withholds,
};
use super::version_split::VersionSplit;
use crate::proof_of_work::byzantine::TWICE;
use crate::proof_of_work::work::difficulty;
use crate::proof_of_work::{Node, SHOP};
use netsplit_kit::reach::{can_talk, delivers, is_responsive};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{
    Attempt, Condition, Description, FORECAST_EVENTS, MS, Micros, Need, NodeId, NodeSet, Observation,
    Progress, Request, SWARM_THRESHOLD, Service, SideNote, Status, Timing,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<Node> = Service {
    progress,
    // Most events start a search, which tries up to `rate` hashes.
    events_max: |world| (FORECAST_HASHES / world.config.rate).min(FORECAST_EVENTS),
    condition,
    repairs: |world| VersionSplit::of(world).and_then(|split| split.downgrades(world)).into_iter().collect(),
    restart_first: |world| world.ids().filter(|node| world.node(*node).fault.is_none()).collect(),
    describe,
    ..Service::new(needs, request, timing)
};

/// About how many real hashes a forecast computes at most.
const FORECAST_HASHES: u64 = 200_000;
/// A forecast's cycle lasts for this many blocks on average.
const BLOCKS_PER_CYCLE: u64 = 3;
/// Slow links make it longer by at most this many blocks, and so does a rival branch that has to be overtaken.
const EXTRA_BLOCKS_MAX: u64 = 4;
/// A limit to the average time between blocks, which keeps the arithmetic from overflowing.
const BLOCK_TIME_MAX: Micros = 3_600_000 * MS;
/// The whole hash rate, in ten-thousandths.
const ALL: u64 = 10_000;

/// The shop wants a new block, and every honest miner wants to have that block in its chain too.
fn needs(world: &World) -> Vec<Need> {
    if !is_responsive(world, SHOP) {
        return Vec::new();
    }
    std::iter::once(SHOP).chain(honest(world)).map(Need::of).collect()
}

fn request(world: &World, need: Need) -> Request {
    let height = |node| world.node(node).disk.height();
    Request { inputs: Vec::new(), mark: height(SHOP).max(height(need.user)) }
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    let shared = shared_with_shop(world, attempt.need.user);
    Progress::served_if(shared.is_some_and(|block| block.height > attempt.mark))
}

/// Blocks come at random, so no wait is the usual one.
fn timing(world: &World) -> Timing {
    let config = world.config;
    let hashes = difficulty(world.node(SHOP).disk.last().target);
    let at_full_rate = (config.interval * hashes / (config.miners * config.rate)).min(BLOCK_TIME_MAX);
    let block_time =
        (at_full_rate * ALL).checked_div(hash_rate(world, &honest(world))).unwrap_or(at_full_rate);
    let extra_max = EXTRA_BLOCKS_MAX * block_time;
    // A node that has missed a block asks for it when the next one arrives.
    let extra =
        if VersionSplit::of(world).is_some() { extra_max } else { extra_max.min(3 * world.slowest_delay()) };
    Timing { hops: 0, work: 0, timeout: BLOCKS_PER_CYCLE * block_time + extra }
}

fn condition(world: &World) -> Condition {
    let is_impaired =
        dominant_attacker(world).is_some() || VersionSplit::of(world).is_some() || stays_diverged(world);
    if is_impaired { Condition::Impaired } else { Condition::Normal }
}

/// Blocks that come in quick succession keep nodes apart too, but only until a missing one has been fetched.
fn stays_diverged(world: &World) -> bool {
    let apart = |world: &World| honest(world).into_iter().filter(|it| has_diverged(world, *it)).collect();
    let miners: Vec<NodeId> = apart(world);
    miners.iter().any(|miner| has_long_fork(world, *miner))
        || !miners.is_empty() && !apart(&world.after(3 * world.slowest_delay()).live_context()).is_empty()
}

/// Whether a miner and the shop each have several blocks that the other lacks.
fn has_long_fork(world: &World, miner: NodeId) -> bool {
    let height = |node| world.node(node).disk.last().height;
    shared_with_shop(world, miner).is_some_and(|shared| height(SHOP).min(height(miner)) > shared.height + 1)
}

/// Returns a miner that withholds blocks and has at least half of the hash rate that is at work.
fn dominant_attacker(world: &World) -> Option<NodeId> {
    let miners = online(world);
    let total = hash_rate(world, &miners);
    miners.into_iter().find(|miner| withholds(world, *miner) && 2 * world.config.hash_share(*miner) >= total)
}

/// Whether a miner and the shop have been apart since before the latest fault or repair, and not only by a block that
/// is on its way. On a slow or lossy network, or while a miner is cut off from the shop, they keep drifting apart.
fn has_diverged(world: &World, miner: NodeId) -> bool {
    let delay = world.slowest_delay();
    let is_network_good = world.network.config.loss == 0
        && 10 * delay < world.config.interval
        && honest(world).into_iter().all(|it| world.are_connected(it, SHOP));
    let Some(shared) = shared_with_shop(world, miner).filter(|_| is_network_good) else { return false };
    let is_ahead = |node| {
        let tip = world.node(node).disk.last();
        // No fault can have swallowed a block that is newer than the latest change.
        let was_missed = Some(tip.time) <= world.last_change_at && tip.time + delay < world.now;
        tip.height > shared.height + 1 || tip.height > shared.height && was_missed
    };
    Some(shared.time) <= world.last_change_at && (is_ahead(SHOP) || is_ahead(miner))
}

/// The miners of a swarm compute too many hashes for a forecast, so this only looks at their links to the shop.
pub fn swarm_status(world: &World) -> Option<Status> {
    if world.nodes.len() <= SWARM_THRESHOLD {
        return None;
    }
    let (near, far): (Vec<_>, Vec<_>) = online(world).into_iter().partition(|it| can_talk(world, *it, SHOP));
    let (state, description) = if near.is_empty() {
        (Blocked, blocked(world))
    } else if !far.is_empty() {
        (Partial, split(world, &near, &far))
    } else if let Some(attacker) = dominant_attacker(world) {
        (Partial, overpowered(world, attacker))
    } else {
        (Working, growing(world))
    };
    Some(Status::new(state, description.headline, description.reason))
}

fn describe(world: &World, observation: &Observation) -> Description {
    let unserved = observation.unserved();
    let is_near = |miner: &NodeId| !unserved.contains(*miner) && !world.network.blocks(*miner, SHOP);
    let (near, far): (Vec<_>, Vec<_>) = online(world).into_iter().partition(is_near);
    let mut description = match (observation.state, VersionSplit::of(world), dominant_attacker(world)) {
        (Blocked, ..) => blocked(world),
        (Working, ..) => growing(world),
        (state, Some(versions), _) => versions.describe(world, state),
        (Recovering, ..) => catching_up(world),
        _ if !unserved.is_empty() && !unserved.contains(SHOP) => split(world, &near, &far),
        (_, _, Some(attacker)) => overpowered(world, attacker),
        _ => Description::default(),
    };
    if description.evidence.is_empty() && !unserved.is_empty() {
        let share = percent(world, &near);
        description.evidence = t!("Miners with {share}% of the hash rate extend the shop's chain.", share);
    }
    Description {
        sides: world.sides().into_iter().map(|side| side_note(world, side)).collect(),
        ..description
    }
}

fn blocked(world: &World) -> Description {
    let miners = online(world);
    if miners.is_empty() {
        return Description::new(t!("The chain has stopped."), t!("No miner is online."));
    }
    if miners.iter().any(|miner| delivers(world, *miner, SHOP)) {
        return Description::new(t!("No new confirmations."), "");
    }
    let reason = t!("Mining goes on, but no block reaches the shop.");
    Description::new(
        if world.is_up(SHOP) { t!("No new confirmations.") } else { t!("The shop is offline.") },
        reason,
    )
}

fn split(world: &World, near: &[NodeId], far: &[NodeId]) -> Description {
    let own = percent(world, near);
    let rival = percent(world, far);
    let is_ahead = own > rival && world.config.longest;
    let headline = if is_ahead { t!("The miners are split.") } else { t!("Payments are at risk.") };
    Description::new(headline, t!("The shop's side has {own}% of the hash rate versus {rival}%.", own, rival))
}

fn overpowered(world: &World, attacker: NodeId) -> Description {
    let miner = world.title(attacker);
    let reason = t!("{miner} has enough hash rate to replace confirmed blocks.", miner);
    Description::new(t!("No honest majority."), reason)
}

fn catching_up(world: &World) -> Description {
    let height = |node| world.node(node).disk.height();
    let is_forked = |miner| {
        shared_with_shop(world, miner).is_some_and(|shared| shared.height < height(SHOP).min(height(miner)))
    };
    if honest(world).into_iter().any(is_forked) {
        let reason = t!("Payments on the losing branch can be reversed.");
        Description::new(t!("The chain is still forked."), reason)
    } else {
        let reason = t!("Some nodes have yet to fetch the blocks that they missed.");
        Description::new(t!("Catching up."), reason)
    }
}

fn growing(world: &World) -> Description {
    let miners = online(world);
    let reason = if let Some(miner) = miners.iter().find(|miner| is_rejected(world, **miner)) {
        t!("{miner}'s blocks fail the checks and are rejected.", miner = world.title(*miner))
    } else if let Some(miner) = miners.iter().find(|miner| has_fault(world, **miner, &TWICE)) {
        t!("{miner} tries to double-spend, which takes luck without a majority.", miner = world.title(*miner))
    } else if let Some(miner) = miners.iter().find(|miner| withholds(world, **miner)) {
        t!("{miner} withholds blocks to waste the others' work.", miner = world.title(*miner))
    } else if (miners.len() as u64) < world.config.miners && world.config.retarget == 0 {
        let share = percent(world, &miners);
        t!("Blocks take longer with {share}% of the hash rate.", share)
    } else {
        tn!(
            world.config.confirmations,
            "The shop delivers after {n} confirmation.",
            "The shop delivers after {n} confirmations."
        )
    };
    Description::new(t!("The chain is growing."), reason)
}

fn side_note(world: &World, side: NodeSet) -> SideNote {
    let all = online(world);
    let miners: Vec<NodeId> = all.iter().copied().filter(|miner| side.contains(*miner)).collect();
    if miners.is_empty() {
        return SideNote::new(side, false, t!("no running miner"));
    }
    let has_majority = 2 * hash_rate(world, &miners) > hash_rate(world, &all);
    SideNote::new(side, has_majority, t!("this side mines {share}%", share = percent(world, &miners)))
}
