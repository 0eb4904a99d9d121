//! Compares the members' suspicions with the actual crashes.

use super::live::World;
use crate::detectors::properties::slowest;
use crate::detectors::{Config, Method, Opinion};
use netsplit_sim::{Health, Micros, NodeId};
use netsplit_text::t;

fn has_crashed(world: &World, node: NodeId) -> bool {
    world.nodes[node.index()].health == Health::Crashed
}

pub fn crashed(world: &World) -> impl Iterator<Item = NodeId> {
    world.ids().filter(|node| has_crashed(world, *node))
}

fn suspects(world: &World, observer: NodeId, target: NodeId) -> bool {
    let peer = world.node(observer).state.and_then(|member| member.peers.get(&target));
    peer.is_some_and(|peer| peer.opinion != Opinion::Trusted)
}

pub fn has_noticed_every_crash(world: &World, observer: NodeId) -> bool {
    crashed(world).all(|dead| suspects(world, observer, dead))
}

/// Returns each running member, together with each other member that it ought to trust.
fn pairs(world: &World) -> impl Iterator<Item = (NodeId, NodeId)> {
    let all = world.running(()).flat_map(move |observer| world.ids().map(move |target| (observer, target)));
    all.filter(|(observer, target)| observer != target && !has_crashed(world, *target))
}

/// Returns a member that hasn't crashed, but is suspected.
pub fn false_suspect(world: &World) -> Option<NodeId> {
    pairs(world).find(|(observer, target)| suspects(world, *observer, *target)).map(|(_, target)| target)
}

/// Returns a member, and another that it suspects for a silence from before the latest repair.
pub fn outdated_suspicion(world: &World) -> Option<(NodeId, NodeId)> {
    let changed = world.last_change_at.filter(|_| world.config.method != Method::Swim)?;
    pairs(world).find(|(observer, target)| {
        let peer = world.node(*observer).state.and_then(|member| member.peers.get(target));
        peer.is_some_and(|peer| world.true_time(*observer, peer.heard) + world.config.every < changed)
            && suspects(world, *observer, *target)
            && world.are_connected(*observer, *target)
    })
}

/// Returns the time in which a member usually hears twice from each of the others.
fn contact_time(config: &Config) -> Micros {
    if config.method == Method::Swim { config.members * config.every } else { 2 * config.every }
}

/// Returns about how long it takes to detect a crash.
pub fn detection_time(config: &Config) -> Micros {
    match config.method {
        Method::Timeout => config.timeout,
        Method::Accrual => 4 * config.every,
        Method::Swim => contact_time(config) * slowest(config) + config.suspicion,
    }
}

/// Whether a member has suspected another for so long that a sign of life should have ended the suspicion.
pub fn has_lasting_suspicion(world: &World, observer: NodeId) -> bool {
    let is_old = |since| world.true_time(observer, since) + contact_time(world.config) < world.now;
    let mut peers = world.node(observer).state.into_iter().flat_map(|member| &member.peers);
    peers.any(|(target, peer)| !has_crashed(world, *target) && peer.distrusted.is_some_and(is_old))
}

/// Whether a false suspicion has arisen lately, and too long after the latest fault or repair to be its aftermath.
/// Suspicions that come and go would otherwise make the status flicker.
pub fn has_lately_erred(world: &World) -> bool {
    let settled = world.last_change_at.map_or(0, |at| at + detection_time(world.config));
    let since = settled.max(world.now.saturating_sub(2 * contact_time(world.config)));
    world.running(()).any(|observer| {
        let accused = world.node(observer).state.and_then(|member| member.accused);
        accused.is_some_and(|(target, at)| {
            !has_crashed(world, target) && (since..=world.now).contains(&world.true_time(observer, at))
        })
    })
}

/// Says what makes members suspect one that hasn't crashed, if it is one of the usual causes.
pub fn cause(world: &World, is_cut_to_blame: bool) -> Option<String> {
    let config = world.config;
    let is_swim = config.method == Method::Swim;
    let is_cut = |(observer, target): &(NodeId, NodeId)| {
        world.network.blocks(*target, *observer) || is_swim && world.network.blocks(*observer, *target)
    };
    let median = |from, to, kind| world.network.sample_delay(from, to, kind, u64::MAX / 2);
    let is_slow = |(a, b): &(NodeId, NodeId)| median(*a, *b, "ping") + median(*b, *a, "ack") >= config.every;
    let withdraws_suspicions = if is_swim { config.refute } else { config.trust };
    let titles = |(observer, target)| (world.title(observer), world.title(target));

    if let Some((_, target)) = pairs(world).find(|(_, target)| !world.is_up(*target)).map(titles) {
        Some(t!("{target} is only paused, but its silence looks like a crash.", target))
    } else if let Some((observer, target)) = pairs(world).find(is_cut).filter(|_| is_cut_to_blame).map(titles)
    {
        Some(t!("{observer} can't hear {target}. Silence looks like a crash.", target, observer))
    } else if let Some(target) = false_suspect(world).filter(|_| !withdraws_suspicions) {
        Some(t!("{target} is running, but a suspicion is never withdrawn.", target = world.title(target)))
    } else if is_swim {
        let (observer, target) = pairs(world).find(is_slow).map(titles)?;
        Some(t!("Acks from {target} reach {observer} too late.", target, observer))
    } else {
        (config.method == Method::Timeout && config.timeout < config.every)
            .then(|| t!("The timeout expires before the next heartbeat is due.").to_owned())
    }
}
