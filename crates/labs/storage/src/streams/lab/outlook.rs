//! Finds out whether the job will go on, by taking checkpoints in a copy of the world.

use super::inputs::checkpoint;
use super::live::World;
use crate::streams::{OPERATOR, SINK, SOURCES, Task};
use netsplit_kit::forecast::eventually;
use netsplit_sim::{MS, NodeId};

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Progress {
    Stalled,
    /// Sums are published, but no checkpoint completes. This needs a sink that isn't transactional.
    Unprotected,
    Checkpointed,
}

/// A checkpoint that is under way, or a rollback, can spoil a try.
const TRIES: usize = 4;

pub fn progress(world: &World) -> Progress {
    if !world.ids().all(|task| world.is_up(task)) {
        return Progress::Stalled;
    }
    let mut future = world.future();
    let started = world.node(SINK).disk.started;
    let completed = |future: &netsplit_sim::World<Task>| future.nodes()[SINK.index()].disk.completed;
    for _ in 0..TRIES {
        let before = completed(&future);
        future.apply_input(&checkpoint(), None).expect("the sink takes this command");
        eventually(&mut future, 60_000 * MS, |future| completed(future) > before);
        if completed(&future) > started {
            return Progress::Checkpointed;
        }
    }
    if publishes_eagerly(&future.live_context()) { Progress::Unprotected } else { Progress::Stalled }
}

fn publishes_eagerly(world: &World) -> bool {
    let operator = world.node(OPERATOR).state.and_then(Task::operator);
    let is_aligning = world.config.align && operator.is_some_and(|operator| operator.ahead.is_some());
    let is_connected =
        SOURCES.iter().all(|source| flows(world, *source, OPERATOR)) && flows(world, OPERATOR, SINK);
    is_connected && !(world.config.transactional || is_aligning || is_rolling_back(world))
}

/// The channels are reliable, so the loss setting doesn't matter here.
pub fn flows(world: &World, from: NodeId, to: NodeId) -> bool {
    world.is_up(from) && world.is_up(to) && !world.network.blocks(from, to)
}

/// Whether a task has yet to join the sink's latest attempt.
pub fn is_rolling_back(world: &World) -> bool {
    let latest = world.node(SINK).disk.attempt.max(1);
    world.nodes.iter().filter_map(|node| node.state.as_ref()).any(|task| task.attempt != latest)
}
