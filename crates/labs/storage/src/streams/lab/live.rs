//! The events that keep the stream going after the running example, and the partitions that are worth trying.

use super::inputs::checkpoint;
use super::status::SERVICE;
use crate::streams::input::{END, LENGTH, Minute};
use crate::streams::{SINK, SOURCES, Task};
use netsplit_kit::script::run_command;
use netsplit_sim::{Ending, Input, Live, LiveContext, NodeId, Work};
use netsplit_text::t;

pub type World<'a> = LiveContext<'a, Task>;

pub const LIVE: Live<Task> = Live {
    service: Some(SERVICE),
    work,
    // An event is known by its source and its time, because a rollback can replace the message that carries it.
    endings: &[
        Ending::new(&["streams.reads"], &["streams.adds", "streams.late", "streams.drops"]).naming(&[0, 2]),
        Ending::new(&["streams.queues"], &["streams.reaches"]).naming(&[0, 1]),
    ],
    work_interval: |world| Some(world.config.pace * 3 / 4),
    ongoing_work,
    times_each_request: true,
    splits: |world| [SOURCES[0], SOURCES[1], SINK].map(|task| world.isolation_of(task)).into(),
    ..Live::NONE
};

/// How many minutes of events a source gets beyond the output of a job that is stuck. It keeps the replay short.
const BACKLOG_MAX: u32 = 5;

pub fn next_event(source: NodeId) -> Input {
    run_command(source, "next", &[])
}

/// Returns the running source that is furthest behind in event time.
fn next_source(world: &World) -> Option<NodeId> {
    SOURCES
        .into_iter()
        .filter(|source| world.is_up(*source))
        .min_by_key(|source| world.node(*source).disk.appended)
}

fn work(world: &World) -> Option<Work> {
    if world.config.every == 0 && world.is_up(SINK) {
        return Some(Work { label: t!("Take checkpoint").to_owned(), input: checkpoint() });
    }
    Some(Work { label: t!("Next event").to_owned(), input: next_event(next_source(world)?) })
}

fn ongoing_work(world: &World) -> Vec<Input> {
    let has_room = |source: &NodeId| {
        let node = world.node(*source);
        let has_read_all = node.state.and_then(Task::offset) == Some(node.disk.log.len() as u32);
        has_read_all && END + node.disk.appended <= output_end(world) + world.config.lag as u32 + BACKLOG_MAX
    };
    next_source(world).filter(has_room).map(next_event).into_iter().collect()
}

/// Returns the end of the newest window whose sum has reached the sink.
fn output_end(world: &World) -> Minute {
    let sink = world.node(SINK);
    let sums = sink.disk.published.iter().chain(sink.state.map_or(&[][..], Task::pending));
    sums.map(|sum| (sum.window + 1) * LENGTH).fold(END, Minute::max)
}
