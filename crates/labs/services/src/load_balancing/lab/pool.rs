//! Compares the demand with what the reachable servers can handle. It uses mean rates, because queues vary at random.

use super::live::World;
use crate::disruption::round_trip;
use crate::load_balancing::{Algorithm, BALANCER, Balancing, Config, FIRST_SERVER, Kind, Status, Timer};
use netsplit_sim::{NodeId, Operation, Outcome};

/// The capacity of one server, in the unit of the load setting.
const CAPACITY: u64 = 10_000;
/// How many of the latest requests are searched for failures.
pub const SEARCHED: usize = 400;

/// A problem that lasts until a fault ends or a setting changes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Trouble {
    Panic,
    FailsFast,
    Overload,
    SlowServer,
    /// A health check takes longer than its timeout to get to a server and back.
    SlowChecks,
}

#[derive(Default)]
pub struct Pool {
    /// What the clients that can reach the balancer ask for, in the unit of [`CAPACITY`].
    demand: u64,
    /// The number of servers that have been started, reachable or not.
    pub size: usize,
    pub reachable: Vec<NodeId>,
    /// The reachable servers that are on standby or still starting.
    pub spares: Vec<NodeId>,
    /// Whether a reachable server is still marked unhealthy.
    has_returning_server: bool,
    /// Whether a reachable server is marked healthy.
    pub has_healthy_server: bool,
    /// Whether an unreachable server is still marked healthy.
    pub has_undetected_failure: bool,
}

impl Pool {
    pub fn of(world: &World) -> Pool {
        let config = world.config;
        let clients =
            world.running(Kind::Client).filter(|it| !world.network.blocks(*it, BALANCER)).count() as u64;
        let mut pool =
            Pool { demand: config.load * config.servers * clients / config.clients, ..Pool::default() };
        let Some(Balancing::Balancer(balancer)) = world.node(BALANCER).state else { return pool };
        for (backend, server) in balancer.rotation.all.iter().zip((FIRST_SERVER.0..).map(NodeId)) {
            let reachable = world.are_connected(BALANCER, server).then_some(server);
            if matches!(backend.status, Status::Reserve | Status::Starting) {
                pool.spares.extend(reachable);
                continue;
            }
            pool.size += 1;
            pool.reachable.extend(reachable);
            pool.has_returning_server |= reachable.is_some() && backend.status == Status::Unhealthy;
            pool.has_healthy_server |= reachable.is_some() && backend.status == Status::Healthy;
            pool.has_undetected_failure |= reachable.is_none() && backend.status == Status::Healthy;
        }
        pool
    }

    pub fn capacity(&self, config: &Config) -> u64 {
        let capacity = |server: &NodeId| match *server {
            FIRST_SERVER if config.broken => 0,
            FIRST_SERVER => CAPACITY / config.slow,
            _ => CAPACITY,
        };
        self.reachable.iter().map(capacity).sum()
    }

    /// Returns the demand as a percentage of the capacity.
    pub fn load(&self, config: &Config) -> u64 {
        100 * self.demand / self.capacity(config).max(1)
    }

    fn capacity_with_spares(&self, config: &Config) -> u64 {
        self.capacity(config) + CAPACITY * self.spares.len() as u64
    }

    /// Like [`Pool::load`], once every standby server has started.
    pub fn lasting_load(&self, config: &Config) -> u64 {
        100 * self.demand / self.capacity_with_spares(config).max(1)
    }

    pub fn trouble(&self, world: &World) -> Option<Trouble> {
        let config = world.config;
        let has_first = self.reachable.contains(&FIRST_SERVER);
        // Unless it's ejected, a server that fails fast takes load off the others.
        let fails_fast = has_first && config.broken;
        if config.half && 2 * self.reachable.len() < self.size {
            Some(Trouble::Panic)
        } else if self.demand >= self.capacity_with_spares(config) && (!fails_fast || config.eject > 0) {
            Some(Trouble::Overload)
        } else if fails_fast {
            Some(Trouble::FailsFast)
        } else if has_first && config.slow > 1 && self.least_share(config) * config.slow >= CAPACITY {
            Some(Trouble::SlowServer)
        } else {
            // A health check often has to wait behind a request.
            let is_far =
                |server: &NodeId| round_trip(world, BALANCER, *server) + config.work >= config.patience;
            self.reachable.iter().any(is_far).then_some(Trouble::SlowChecks)
        }
    }

    /// Whether a recent fault has left a reachable server out of rotation. At other times, a busy server misses a
    /// health check now and then, which does no harm.
    pub fn awaits_health_check(&self, world: &World) -> bool {
        self.has_returning_server && is_just_after_fault(world)
    }

    /// Whether a recent fault has left an old connection still to be reset.
    pub fn has_broken_connection(&self, world: &World) -> bool {
        if !is_just_after_fault(world) {
            return false;
        }
        let owes_reset = |node, peer| world.countdown(node, Timer::Broken(peer)).is_some();
        let mut peers = self.reachable.iter().copied().chain(world.running(Kind::Client));
        peers.any(|peer| owes_reset(peer, BALANCER) || owes_reset(BALANCER, peer))
            || has_just_lost_requests(world)
    }

    /// Returns the demand that a server still gets when its queue is the longest.
    fn least_share(&self, config: &Config) -> u64 {
        let draws = match config.choice {
            Algorithm::RoundRobin | Algorithm::Random => 1,
            Algorithm::BestOfSome => config.choices as u32,
            Algorithm::FewestOpen => return 0,
        };
        self.demand / (self.reachable.len() as u64).pow(draws)
    }
}

fn is_just_after_fault(world: &World) -> bool {
    let aftermath = 4 * (world.config.check + world.slowest_delay());
    world.last_change_at.is_some_and(|at| world.now < at + aftermath)
}

/// The reset that follows a broken connection can still be in flight, and costs further requests.
fn has_just_lost_requests(world: &World) -> bool {
    let span = 2 * world.config.check + world.network.config.delay_max;
    let is_lost = |request: &Operation| {
        world.is_up(request.client)
            && matches!(request.ended, Some((at, Outcome::Unknown)) if world.now < at + span)
    };
    world.operations().iter().rev().take(SEARCHED).any(is_lost)
}
