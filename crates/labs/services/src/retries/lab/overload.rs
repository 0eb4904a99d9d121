//! The load on the service, its backlog, and the retries that a fault leaves behind.

use super::live::World;
use super::load_chart::AVERAGED;
use crate::disruption::round_trip;
use crate::retries::{Kind, Retries, last_service};
use netsplit_kit::reach::is_open;
use netsplit_sim::{Micros, NodeId};

/// The service's capacity, in the unit of the load setting.
pub const CAPACITY: u64 = 10_000;

/// Returns how long a request to an idle service takes if each message takes `delay` µs.
pub fn reply_time(world: &World, delay: Micros) -> Micros {
    2 * world.config.layers * delay + world.config.work
}

/// Whether a reply can come too late even if the service is idle.
pub fn can_reply_be_late(world: &World) -> bool {
    time_to_spare(world) == 0
}

/// Whether calls often queue for too long. About one call in twenty waits for three times the mean, which is
/// `load × work / (2 × idle)` for random arrivals and a fixed service time (M/D/1).
pub fn do_bursts_time_out(world: &World) -> bool {
    let load = load(world, false);
    let idle = CAPACITY.saturating_sub(load);
    3 * load * world.config.work > 2 * idle * time_to_spare(world)
}

/// Returns how long a call can wait in the queue and still be answered in time, in µs.
fn time_to_spare(world: &World) -> Micros {
    let config = world.config;
    let chain = (1..=last_service(config).0).map(|next| round_trip(world, NodeId(next - 1), NodeId(next)));
    let rest = chain.sum::<Micros>() + config.work;
    let slowest = world.running(Kind::Crowd).map(|crowd| round_trip(world, crowd, NodeId(0)) + rest).max();
    config.patience.saturating_sub(slowest.unwrap_or(0))
}

/// Returns the work in the service's queue, in µs.
pub fn backlog(world: &World) -> Micros {
    match world.node(last_service(world.config)).state {
        Some(Retries::Service(service)) => service.queue.len() as u64 * world.config.work,
        _ => 0,
    }
}

pub fn is_behind(world: &World) -> bool {
    let backlog = backlog(world);
    let is_too_long = backlog >= world.config.patience && !world.config.skip;
    let service = world.node(last_service(world.config)).state;
    let is_overdue = matches!(service, Some(Retries::Service(service)) if service.overdue > 0);
    // The late replies might date from before a crash or a partition, so the queue has to bear them out.
    let is_late = is_overdue || backlog > time_to_spare(world) && world.monitors.traffic.is_wasting();
    is_too_long || backlog > 0 && is_late
}

/// Whether a fault began or ended so recently that its retries can still be under way.
pub fn is_unsettled(world: &World) -> bool {
    world.last_change_at.is_some_and(|at| world.now < at + settling_time(world))
}

fn settling_time(world: &World) -> Micros {
    2 * world.config.tries * world.config.patience
}

/// Whether the plotted load still includes retries from a fault, or from the burst that followed it.
pub fn has_recent_retries(world: &World) -> bool {
    world.last_change_at.is_some_and(|at| world.now < at + 2 * settling_time(world))
        && world.monitors.traffic.last_retry_at.is_some_and(|at| world.now < at + AVERAGED)
}

/// Returns the load that reaches the service. A crowd that gets no replies retries whether or not they are late.
pub fn load(world: &World, are_replies_late: bool) -> u64 {
    let config = world.config;
    let first = NodeId(0);
    let tries = if config.budget { 1 } else { config.tries };
    let calls_per_request = |crowd| match (are_replies_late, world.are_connected(crowd, first)) {
        (true, _) => tries.pow(config.layers as u32),
        (false, false) => tries,
        (false, true) => 1,
    };
    let crowds = world.running(Kind::Crowd).filter(|crowd| is_open(world.network, *crowd, first));
    let sent = crowds.map(calls_per_request).sum::<u64>() * config.load / 2;
    let network = &world.network.config;
    sent * (CAPACITY + network.duplicate) / CAPACITY * (CAPACITY - network.loss) / CAPACITY
}
