//! The job's status: whether the watermark advances, checkpoints complete and the sums are right.

use super::inputs::checkpoint;
use super::live::{World, next_event};
use crate::coverage::needs_of;
use crate::streams::input::LENGTH;
use crate::streams::{OPERATOR, SINK, SOURCES, Task, saved};
use netsplit_kit::reach::is_responsive;
use netsplit_kit::status_words::outages;
use netsplit_sim::ServiceState::{Blocked, Recovering, Working};
use netsplit_sim::{
    Condition, Description, Input, Need, NodeId, NodeSet, Observation, Progress, Repair, Request, Service,
    SideNote, Timing,
};
use netsplit_text::t;

/// Channels keep their order, so a checkpoint that completes shows that the whole stream flows.
const CHECKPOINT: u32 = 0;
/// Only a sink that isn't transactional can publish sums without checkpoints.
const OUTPUT: u32 = 1;

pub const SERVICE: Service<Task> = Service {
    progress: |world, attempt| Progress::served_if(count(world, attempt.need.part) > attempt.mark),
    condition,
    repairs,
    describe,
    ..Service::new(needs, request, timing)
};

fn needs(world: &World) -> Vec<Need> {
    let parts: &[u32] = if world.config.transactional { &[CHECKPOINT] } else { &[CHECKPOINT, OUTPUT] };
    needs_of(SOURCES.into_iter().filter(|source| is_responsive(world, *source)), parts)
}

fn count(world: &World, part: u32) -> u64 {
    let sink = world.node(SINK).disk;
    if part == CHECKPOINT { sink.completed.into() } else { sink.published.len() as u64 }
}

/// A source needs enough events to take its watermark past the end of a window.
fn request(world: &World, Need { user, part }: Need) -> Request {
    let events = world.config.lag as usize + 2 * LENGTH as usize;
    let inputs = if part == CHECKPOINT { vec![checkpoint()] } else { vec![next_event(user); events] };
    Request { inputs, mark: count(world, part) }
}

/// A rollback replays the events since the last checkpoint.
fn timing(world: &World) -> Timing {
    let completed = world.node(SINK).disk.completed;
    let [first, second] = SOURCES.map(|source| {
        let disk = world.node(source).disk;
        disk.frontier.saturating_sub(saved(&disk.offsets, completed).unwrap_or(0))
    });
    let replay = u64::from(first.max(second)) * world.config.pace;
    Timing { hops: 4, work: world.config.pace, timeout: replay }
}

fn condition(world: &World) -> Condition {
    if flaw(world).is_some() || is_recovering(world) { Condition::Impaired } else { Condition::Normal }
}

/// A task that crashed before it first ran doesn't ask for a rollback, although it has missed messages.
fn repairs(_: &World) -> Vec<Repair> {
    vec![Repair {
        text: t!("Restart the job.").to_owned(),
        inputs: vec![Input::Crash(SINK), Input::Restart(SINK)],
    }]
}

/// Whether a task has yet to join the sink's latest attempt.
fn is_rolling_back(world: &World) -> bool {
    let latest = world.node(SINK).disk.attempt.max(1);
    world.nodes.iter().filter_map(|node| node.state.as_ref()).any(|task| task.attempt != latest)
}

fn is_recovering(world: &World) -> bool {
    let is_replaying = |source: NodeId| {
        let node = world.node(source);
        node.state.and_then(Task::offset).is_some_and(|offset| offset < node.disk.frontier)
    };
    is_rolling_back(world) || SOURCES.into_iter().any(is_replaying)
}

fn describe(world: &World, observation: &Observation) -> Description {
    let running = t!("The job is running.");
    let description = match observation.state {
        Working if world.config.every == 0 => {
            Description::new(running, t!("The sink publishes sums only when you take a checkpoint."))
        }
        Working => Description::new(running, t!("The sink publishes new sums at each checkpoint.")),
        Recovering if is_recovering(world) => Description::new(t!("The job is recovering."), rollback(world)),
        Blocked => obstacle(world),
        _ => flaw(world).map_or_else(Description::default, |(headline, why)| Description::new(headline, why)),
    };
    let is_flowing = observation.state != Blocked;
    let sides = world.sides().into_iter().map(|side| side_note(world, is_flowing, side)).collect();
    let evidence = match observation.state {
        Recovering if is_recovering(world) => {
            t!(
                "The sources keep their logs, so they can replay every event since the last complete checkpoint."
            )
        }
        Working | Blocked if is_fed(world) => t!(
            "A checkpoint is complete once both sources' barriers have passed through the operator to the sink."
        ),
        _ => "",
    };
    Description { evidence: evidence.to_owned(), sides, ..description }
}

fn rollback(world: &World) -> String {
    match world.node(SINK).disk.completed {
        _ if !is_rolling_back(world) => t!("It has rolled back, and events are being replayed.").to_owned(),
        0 => t!("There is no complete checkpoint, so all tasks start again.").to_owned(),
        number => t!("All tasks roll back to checkpoint {number}, and later events are replayed.", number),
    }
}

/// Says what a rule that is off does to the sums, and why.
fn flaw(world: &World) -> Option<(&'static str, &'static str)> {
    let config = world.config;
    Some(if !config.event_time {
        (t!("The sums depend on arrival times."), t!("Events land in the wrong windows."))
    } else if !config.late {
        (t!("Sums can be too low."), t!("The operator drops late events."))
    } else if !config.align {
        (t!("A crash can cause double counting."), t!("The barriers aren't aligned."))
    } else if !config.transactional {
        (t!("A crash can cause duplicate output."), t!("The sink doesn't wait for checkpoints."))
    } else {
        return None;
    })
}

/// The channels are reliable, so the loss setting doesn't matter here.
fn flows(world: &World, from: NodeId, to: NodeId) -> bool {
    world.is_up(from) && world.is_up(to) && !world.network.blocks(from, to)
}

fn is_fed(world: &World) -> bool {
    SOURCES.iter().all(|source| flows(world, *source, OPERATOR))
}

/// Says where the dataflow stops first.
fn obstacle(world: &World) -> Description {
    let silent: Vec<NodeId> = SOURCES.into_iter().filter(|source| !flows(world, *source, OPERATOR)).collect();
    match silent[..] {
        [source] => Description::new(
            t!("The output is stalled."),
            t!("{node} holds back the watermark.", node = world.title(source)),
        ),
        [] if is_rolling_back(world) => Description::new(t!("The rollback can't finish."), ""),
        [] => Description::new(t!("No new checkpoint can complete."), ""),
        _ if !world.is_up(OPERATOR) => {
            Description::new(t!("No window can fire."), outages(world, [OPERATOR]))
        }
        _ => Description::new(t!("No window can fire."), t!("Neither source reaches the operator.")),
    }
}

fn side_note(world: &World, is_working: bool, nodes: NodeSet) -> SideNote {
    let has_watermark = world.node(OPERATOR).state.is_some_and(|task| task.attempt > 0);
    let text = match (nodes.contains(OPERATOR), nodes.contains(SINK)) {
        _ if is_working => t!("the stream flows"),
        (true, _) if !has_watermark => t!("no window can fire"),
        (true, _) if !is_fed(world) => t!("watermark is held back"),
        (true, false) => t!("sums aren't published"),
        (_, true) => t!("can't publish"),
        _ => t!("events have to wait"),
    };
    SideNote::new(nodes, is_working, text)
}
