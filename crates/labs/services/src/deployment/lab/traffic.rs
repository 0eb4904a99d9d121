//! Where the balancer sends the requests, and what share of them that leaves to succeed.

use super::live::World;
use crate::deployment::people::TIMEOUT;
use crate::deployment::server::RECORD_TIMEOUT;
use crate::deployment::{BALANCER, DATABASE, Deployment, PEOPLE, Rollout, Stage};
use crate::disruption::round_trip;
use netsplit_kit::shop::CUSTOMERS;
use netsplit_sim::{Health, NodeId, PictureContext};

/// 100%, in the unit of the settings.
pub const ALL: u64 = 10_000;
/// A request takes three messages to reach the database, and three to come back.
pub const HOPS: u64 = 6;

pub fn rollout<'a>(world: &World<'a>) -> &'a Rollout {
    &world.nodes[BALANCER.index()].disk.rollout
}

pub fn in_use(world: &World) -> Vec<NodeId> {
    rollout(world).in_use(world.config)
}

pub fn can_serve(world: &World, server: NodeId) -> bool {
    world.are_connected(BALANCER, server) && world.are_connected(server, DATABASE)
}

pub fn can_time_out(world: &World) -> bool {
    let front = round_trip(world, PEOPLE, BALANCER) + world.config.work;
    in_use(world).into_iter().any(|server| {
        let read = round_trip(world, server, DATABASE);
        read >= RECORD_TIMEOUT || front + round_trip(world, BALANCER, server) + read >= TIMEOUT
    })
}

/// Returns the share of the requests that succeed, provided that they reach the balancer and none times out.
pub fn success_rate(world: &World) -> u64 {
    let in_use = in_use(world);
    let serving =
        in_use.iter().filter(|it| can_serve(world, **it) && world.node(**it).disk.stopped.is_none());
    let mean =
        serving.map(|server| ALL - error_rate(world, *server)).sum::<u64>() / in_use.len().max(1) as u64;
    let loss = world.network.config.loss;
    (0..HOPS).fold(mean * (ALL - world.config.noise) / ALL, |rate, _| rate * (ALL - loss) / ALL)
}

/// Returns the share of a server's requests that fail because of its version.
pub fn error_rate(world: &World, server: NodeId) -> u64 {
    let config = world.config;
    let rollout = rollout(world);
    if world.node(server).disk.installed.version == 1 {
        let unreadable = world.node(DATABASE).disk.records.iter().filter(|(_, format)| *format > 1).count();
        return ALL * unreadable as u64 / CUSTOMERS.len() as u64;
    }
    match rollout.stage {
        _ if !config.has_flag() || rollout.feature => config.bad,
        Stage::Watching(_) => config.bad * config.first / ALL,
        Stage::Idle | Stage::Rolling => 0,
    }
}

/// Whether the rollout is waiting for a server that can't answer.
pub fn is_stuck(world: &PictureContext<Deployment>) -> bool {
    let rollout = &world.nodes[BALANCER.index()].disk.rollout;
    let delivers =
        |from, to: NodeId| world.nodes[to.index()].health == Health::Up && !world.network.blocks(from, to);
    let mut awaited = rollout.servers.iter().filter(|(_, runs)| !runs.ready);
    rollout.stage == Stage::Rolling
        && awaited.any(|(server, _)| !delivers(BALANCER, *server) || !delivers(*server, BALANCER))
}
