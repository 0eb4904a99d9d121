//! Works out what share of the requests succeeds, from where the balancer sends them.

use super::live::World;
use crate::deployment::people::TIMEOUT;
use crate::deployment::server::RECORD_TIMEOUT;
use crate::deployment::{BALANCER, DATABASE, PEOPLE, Rollout, Stage, param};
use netsplit_kit::forecast::eventually;
use netsplit_kit::reach::can_talk;
use netsplit_kit::remedy::after;
use netsplit_kit::script::set;
use netsplit_kit::shop::CUSTOMERS;
use netsplit_sim::{Micros, NodeId};

/// 100%, in the unit of the settings.
pub const ALL: u64 = 10_000;
/// A request takes three messages to reach the database, and three to come back.
const HOPS: u64 = 6;

pub fn rollout<'a>(world: &World<'a>) -> &'a Rollout {
    &world.nodes[BALANCER.index()].disk.rollout
}

pub fn can_serve(world: &World, server: NodeId) -> bool {
    can_talk(world, PEOPLE, BALANCER)
        && can_talk(world, BALANCER, server)
        && can_talk(world, server, DATABASE)
}

/// Whether a request times out if each message takes `delay` µs.
pub fn times_out(world: &World, delay: Micros) -> bool {
    HOPS * delay + world.config.work >= TIMEOUT || 2 * delay >= RECORD_TIMEOUT
}

pub fn success_rate(world: &World) -> u64 {
    let in_use = rollout(world).in_use(world.config);
    let network = &world.network.config;
    if in_use.is_empty() || times_out(world, network.delay_min) {
        return 0;
    }
    let serving =
        in_use.iter().filter(|it| can_serve(world, **it) && world.node(**it).disk.stopped.is_none());
    let mean = serving.map(|server| ALL - error_rate(world, *server)).sum::<u64>() / in_use.len() as u64;
    (0..HOPS).fold(mean * (ALL - world.config.noise) / ALL, |rate, _| rate * (ALL - network.loss) / ALL)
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
pub fn is_stuck(world: &World) -> bool {
    let rollout = rollout(world);
    let mut awaited = rollout.servers.iter().filter(|(_, runs)| !runs.ready);
    rollout.stage == Stage::Rolling && awaited.any(|(server, _)| !can_talk(world, BALANCER, *server))
}

/// Whether any requests succeed, now or later in the rollout.
pub fn will_serve(world: &World) -> bool {
    let config = world.config;
    let rollout = rollout(world);
    match rollout.stage {
        _ if success_rate(world) > 0 => true,
        _ if !rollout.servers.iter().any(|(server, _)| can_serve(world, *server)) => false,
        Stage::Idle => false,
        // Without a control group, a version that always fails is withdrawn.
        Stage::Watching(_) => config.judge && !config.has_control_group() && config.bad == ALL,
        Stage::Rolling => {
            let restart = config.grace + config.work + config.boot + 4 * world.network.config.delay_max;
            // Servers are replaced with or without requests, which would make the forecast slow.
            let mut future = after(world, &[set(param::rate.per_second(0))]);
            eventually(&mut future, 2 * (restart + RECORD_TIMEOUT), |it| success_rate(&it.live_context()) > 0)
        }
    }
}
