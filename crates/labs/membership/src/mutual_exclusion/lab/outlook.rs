//! Finds out which processes will go on getting turns, by giving them jobs in a copy of the world.

use super::inputs::print;
use super::live::{World, is_busy, running, turn_time};
use crate::mutual_exclusion::{Algorithm, Process};
use netsplit_kit::forecast::eventually;
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::can_talk;
use netsplit_sim::{MS, NodeId};

type Future = netsplit_sim::World<Process>;

/// A process can get a last turn or two before it queues behind a request that is stuck.
const ROUNDS: usize = 3;

pub fn outlook(world: &World) -> Outlook {
    let mut future = world.future();
    let mut served = running(world).collect::<Vec<_>>();
    let depends_on_luck = can_deadlock(world) || loses_messages(world);
    // Jobs that the real run never gets mustn't be the reason for a verdict.
    if depends_on_luck && world.ids().all(|node| can_talk(world, NodeId(0), node)) {
        let busy: Vec<NodeId> = running(world).filter(|process| is_busy(world, *process)).collect();
        if !world.monitors.is_token_lost && take_turns(world, &mut future, &busy) == busy {
            return Outlook::new(served, |_| true);
        }
    }
    let together = if depends_on_luck { 1 } else { world.nodes.len() };
    for _ in 0..ROUNDS {
        served = served.chunks(together).flat_map(|group| take_turns(world, &mut future, group)).collect();
    }
    Outlook::new(running(world), |process| served.contains(&process))
}

/// Whether any process can still finish a job.
pub fn is_any_turn_left(world: &World) -> bool {
    !take_turns(world, &mut world.future(), &running(world).collect::<Vec<_>>()).is_empty()
}

/// In Lamport's algorithm, a crashed process's request stays in the other queues until its next release. It only
/// gets that far if its new request is early enough. Returns the processes that have yet to make that request.
pub fn owners_of_stale_requests(world: &World) -> Vec<NodeId> {
    let is_lamport = world.config.algorithm == Algorithm::Lamport;
    world.monitors.abandoned.iter().filter(|process| is_lamport && !is_busy(world, *process)).collect()
}

/// Whether a rule is off without which competing requests can block each other.
pub fn can_deadlock(world: &World) -> bool {
    let config = world.config;
    match config.algorithm {
        Algorithm::Maekawa => !(config.relinquish && config.tie_break && config.fifo),
        Algorithm::Lamport => !(config.clocks && config.fifo),
        Algorithm::Coordinator | Algorithm::TokenRing | Algorithm::RicartAgrawala => false,
    }
}

pub fn loses_messages(world: &World) -> bool {
    !world.config.fifo && world.network.config.loss > 0
}

/// Gives each of the processes a job unless it has one, and returns those that finish printing.
fn take_turns(world: &World, future: &mut Future, processes: &[NodeId]) -> Vec<NodeId> {
    let start = future.when().at;
    for process in processes {
        future.apply_input(&print(*process), None).expect("every process can be asked to print");
    }
    let has_printed =
        |future: &Future, process: &NodeId| future.live_context().monitors.left_at[process.index()] > start;
    // The extra time allows for links that have been slowed down.
    let horizon = world.config.processes * turn_time(world) + 4_000 * MS;
    eventually(future, horizon, |future| processes.iter().all(|process| has_printed(future, process)));
    processes.iter().copied().filter(|process| has_printed(future, process)).collect()
}
