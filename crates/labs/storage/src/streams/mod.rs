//! Stream processing: two sources feed an operator that adds up events in windows, and a sink publishes the sums.
//!
//! Akidau et al., *The Dataflow Model*, 2015, supplies event time, watermarks, windows and triggers (§1.3, §2.2
//! and §2.3). Carbone et al., *Lightweight Asynchronous Snapshots for Distributed Dataflows*, 2015, supplies the
//! checkpoints (§4.2) and the recovery.
//!
//! - `input` holds the events of the running example.
//! - `source` reads a log, estimates the watermark and injects barriers.
//! - `windows` is the operator's state, and `operator` aligns barriers and saves that state.
//! - `sink` commits the output, and coordinates checkpoints and recovery.

mod given;
pub mod input;
pub mod lab;
mod message;
mod operator;
pub mod parameters;
mod properties;
mod sink;
mod source;
pub mod story;
mod windows;

pub use message::{Body, Message};
pub use parameters::{Config, param};
pub use properties::Monitors;

use input::{Event, Minute, Sum};
use netsplit_sim::{LinkKind, NodeId, NodeSpec, Protocol, StagePosition, ran};
use netsplit_text::noun;
use operator::Operator;
use serde::Serialize;
use sink::Sink;
use source::Source;
use windows::Windows;

pub const SOURCES: [NodeId; 2] = [NodeId(0), NodeId(1)];
pub const OPERATOR: NodeId = NodeId(2);
pub const SINK: NodeId = NodeId(3);

#[derive(Clone, Debug, Serialize)]
pub struct Task {
    /// Counts the job's restarts. It is 0 while a restarted task waits to be restored.
    attempt: u32,
    role: Role,
}

#[derive(Clone, Debug, Serialize)]
enum Role {
    Source(Source),
    Operator(Operator),
    Sink(Sink),
}

/// Each task uses only the fields that are marked as its own.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    has_run: bool,
    /// A source's input, which it can read again.
    log: Vec<Event>,
    /// How far a source has ever read. Events that are added by hand go here, so no saved offset changes its meaning.
    frontier: u32,
    /// A source's offset at each checkpoint.
    offsets: Vec<(u32, u32)>,
    /// The operator's state at each checkpoint.
    states: Vec<(u32, Windows)>,
    /// The sink's output.
    published: Vec<Sum>,
    /// The sink's latest attempt, its latest checkpoint, and the latest one that was completed.
    attempt: u32,
    started: u32,
    completed: u32,
    /// How many events have followed the running example in a source's log.
    appended: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    Event,
    Watermark,
    Checkpoint,
}

#[derive(Clone, Copy, Debug)]
pub enum Command {
    Add { value: u32, time: Minute },
    Checkpoint,
    Next,
}

pub type Context<'a> = netsplit_sim::Context<'a, Task>;

impl Protocol for Task {
    type Kind = ();
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const LINK_KIND: LinkKind = LinkKind::Fifo;

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let spec = |name: &str, role, log| {
            let disk = Disk { log, ..Disk::default() };
            NodeSpec { name: name.to_owned(), kind: (), role, place: StagePosition::Ring, disk }
        };
        let [a, b] = SOURCES
            .map(|source| if config.by_itself { input::log(source, config.order) } else { Vec::new() });
        vec![
            spec("s1", noun!("source"), a),
            spec("s2", noun!("source"), b),
            spec("op", noun!("operator"), Vec::new()),
            spec("out", noun!("sink"), Vec::new()),
        ]
    }

    fn start((): (), cx: &mut Context) -> Self {
        let is_restart = std::mem::replace(&mut cx.disk.has_run, true);
        if cx.me == SINK {
            let sink = Sink::start(cx);
            return Task { attempt: cx.disk.attempt, role: Role::Sink(sink) };
        }
        let role = if cx.me == OPERATOR {
            Role::Operator(Operator::default())
        } else {
            Role::Source(Source::default())
        };
        if is_restart {
            ran!(cx, "restarted" => story::RESTARTED);
            cx.send(SINK, Message { attempt: 0, body: Body::Restarted });
        } else if cx.me != OPERATOR {
            source::schedule_first(cx);
        }
        Task { attempt: u32::from(!is_restart), role }
    }

    fn on_message(&mut self, from: NodeId, Message { attempt, body }: Message, cx: &mut Context) {
        match (&mut self.role, body) {
            (Role::Sink(sink), Body::Restarted) => {
                *sink = Sink::start(cx);
                self.attempt = cx.disk.attempt;
            }
            (role, Body::Restore { checkpoint }) if attempt > self.attempt => {
                ran!(cx, "on-restore", checkpoint, attempt);
                let is_restored = match role {
                    Role::Source(source) => source.restore(checkpoint, attempt, cx),
                    Role::Operator(operator) => operator.restore(checkpoint, cx),
                    Role::Sink(_) => false,
                };
                if is_restored {
                    self.attempt = attempt;
                } else {
                    ran!(cx, "lost" => story::CANNOT_RESTORE, checkpoint);
                }
            }
            // Whatever is left over from before a rollback will be sent again.
            _ if attempt != self.attempt => ran!(cx, "outdated", attempt, self.attempt),
            (Role::Source(source), Body::Trigger(barrier)) => source.checkpoint(barrier, attempt, cx),
            (Role::Operator(operator), body) => operator.on_input(from, body, attempt, cx),
            (Role::Sink(sink), Body::Sum(sum)) => sink.on_sum(sum, cx),
            (Role::Sink(sink), Body::Barrier(barrier)) => sink.on_barrier(barrier, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match (&mut self.role, timer) {
            (Role::Source(source), Timer::Event) => source.on_event_due(self.attempt, cx),
            (Role::Source(source), _) => source.announce_watermark(self.attempt, cx),
            (Role::Sink(sink), _) => sink.trigger(cx),
            (Role::Operator(_), _) => {}
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        match (&mut self.role, command) {
            (Role::Source(source), Command::Add { value, time }) => source.add(value, time, self.attempt, cx),
            (Role::Source(source), Command::Next) => source.append(self.attempt, cx),
            (Role::Sink(sink), Command::Checkpoint) => sink.trigger(cx),
            _ => {}
        }
    }

    /// A wipe destroys checkpoints. The input and the published output are outside the job, and a real cluster
    /// manager would know that the task has run before.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        *new = Disk { offsets: Vec::new(), states: Vec::new(), completed: 0, ..old };
    }
}

impl Task {
    fn offset(&self) -> Option<u32> {
        if let Role::Source(source) = &self.role { Some(source.offset) } else { None }
    }

    fn operator(&self) -> Option<&Operator> {
        if let Role::Operator(operator) = &self.role { Some(operator) } else { None }
    }

    /// Returns the sums in the sink's open transaction.
    fn pending(&self) -> &[Sum] {
        if let Role::Sink(sink) = &self.role { &sink.pending } else { &[] }
    }
}

/// Returns what a task saved for a checkpoint. Checkpoint 0 is the start of the job.
fn saved<T: Clone + Default>(all: &[(u32, T)], checkpoint: u32) -> Option<T> {
    let found = all.iter().find(|(number, _)| *number == checkpoint);
    found.map(|(_, state)| state.clone()).or_else(|| (checkpoint == 0).then(T::default))
}

/// Saves a task's state, and deletes the earlier ones that no recovery can ask for.
fn save<T>(all: &mut Vec<(u32, T)>, barrier: message::Barrier, state: T) {
    all.retain(|(number, _)| *number == barrier.completed);
    all.push((barrier.number, state));
}
