//! Works out what keeps a client from reading or writing under each consistency model.

use super::live::World;
use crate::consistency::ordered::SEQUENCER;
use crate::consistency::{Config, Promise, SharedMemory};
use crate::convergence::{has_missed_for_good, replicas, sources};
use crate::local_clients::{awaited, home, is_stuck};
use netsplit_kit::dotted_versions::VersionSet;
use netsplit_kit::reach::{can_talk, delivers};
use netsplit_sim::{NodeId, NodeSet};

/// Why a server won't answer a write. The obstacles that say most about the model come first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Obstacle {
    NoSequencer,
    GapInOrder,
    BehindToken,
    Unreachable,
}

pub fn has_local_reads(config: &Config) -> bool {
    config.promise != Promise::Linearizable || !config.reads_in_turn
}

pub fn lacks_sequencer(world: &World, server: NodeId) -> bool {
    world.config.promise.is_ordered()
        && !(delivers(world, server, SEQUENCER) && sources(world, server).contains(SEQUENCER))
}

fn is_behind_token(world: &World, client: NodeId, server: NodeId) -> bool {
    let Some(SharedMemory::Client(state)) = world.node(client).state else { return false };
    let mut obtainable = VersionSet::default();
    for source in sources(world, server).iter() {
        if !has_missed_for_good(world, server, source) {
            obtainable.join(&world.node(source).disk.known);
        }
    }
    !obtainable.covers(&state.memory.token)
}

pub fn obstacle(world: &World, client: NodeId, server: NodeId) -> Option<Obstacle> {
    let config = world.config;
    if !can_talk(world, client, server) {
        Some(Obstacle::Unreachable)
    } else if config.tokens && is_behind_token(world, client, server) {
        Some(Obstacle::BehindToken)
    } else if !config.promise.is_ordered() {
        None
    } else if lacks_sequencer(world, server) {
        Some(Obstacle::NoSequencer)
    } else {
        (config.in_order && has_missed_for_good(world, server, SEQUENCER)).then_some(Obstacle::GapInOrder)
    }
}

/// Returns the server at which a client will go on retrying until something is repaired.
fn trapped_at(world: &World, client: NodeId) -> Option<NodeId> {
    awaited(world, client)
        .filter(|server| obstacle(world, client, *server).is_some() && is_stuck(world, client))
}

/// Returns the servers that a client's next message can go to.
pub fn servers_of(world: &World, client: NodeId) -> NodeSet {
    let only = trapped_at(world, client).or(world.config.sticky.then(|| home(world, client)));
    replicas(world).filter(|server| only.is_none_or(|only| only == *server)).collect()
}

/// Whether a client's write can take effect.
pub fn can_write(world: &World, client: NodeId) -> bool {
    servers_of(world, client).iter().any(|server| obstacle(world, client, server).is_none())
}

pub fn can_read(world: &World, client: NodeId) -> bool {
    let answers = |server| match obstacle(world, client, server) {
        None => true,
        Some(Obstacle::NoSequencer | Obstacle::GapInOrder) => has_local_reads(world.config),
        Some(Obstacle::BehindToken | Obstacle::Unreachable) => false,
    };
    let is_writing = world.latest_operation(client).is_some_and(|latest| latest.value.is_some());
    !(is_writing && trapped_at(world, client).is_some()) && servers_of(world, client).iter().any(answers)
}
