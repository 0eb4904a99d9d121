//! MapReduce: many machines count the words in a document. A master splits the work among workers, some of
//! which fail.
//!
//! Source: Jeffrey Dean and Sanjay Ghemawat, *MapReduce: Simplified Data Processing on Large Clusters*,
//! OSDI 2004. How the paper maps to the code:
//!
//! | in the paper | here |
//! |---|---|
//! | §2.1, the map and reduce functions: counting words | `word_count` |
//! | §3.1, splits, intermediate files, partitions, the shuffle | `master`, `worker` |
//! | §3.2, the master's data structures | `job` |
//! | §3.3, worker failure: completed map tasks are re-executed, completed reduce tasks are not | `master` |
//! | §3.6, backup tasks | `master` |
//! | §4.3, the combiner function | `word_count`, `worker` |
//!
//! The simplifications are listed in `about.md`.

mod given;
mod job;
pub mod lab;
mod master;
mod message;
pub mod parameters;
mod properties;
pub mod story;
pub mod word_count;
mod worker;

pub use job::{Job, Status, Task};
pub use master::Master;
pub use message::{Message, Phase};
pub use parameters::{Config, param};
pub use properties::Monitors;
pub use word_count::{Counts, partition, words};
pub use worker::{Activity, Worker};

use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum MapReduce {
    Master(Master),
    Worker(Worker),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Master,
    Worker,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    Ping,
    /// A worker has finished its task.
    Done,
    /// Time for a reducer to request its missing intermediate files again.
    Fetch,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The user's own input text, if any (master only).
    pub text: Option<String>,
    /// The index into [`TEXTS`] of the rhyme to count when there is no user text (master only).
    pub rhyme: u32,
    /// The number of jobs started so far (master only).
    pub jobs: u32,
    /// The number of times this node has started.
    pub starts: u32,
}

impl Disk {
    /// Returns the text that the master counts.
    fn input(&self, config: &Config) -> &str {
        self.text.as_deref().unwrap_or(if config.by_itself { TEXTS[self.rhyme as usize] } else { "" })
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    Count(String),
}

pub type Context<'a> = netsplit_sim::Context<'a, MapReduce>;

/// The master's node ID. The workers' IDs follow it.
pub const MASTER: NodeId = NodeId(0);

/// Traditional nursery rhymes, which the master uses as input one after another.
pub const TEXTS: [&str; 3] = [
    "Humpty Dumpty sat on a wall, Humpty Dumpty had a great fall. All the king's horses and all the king's \
     men couldn't put Humpty together again.",
    "Row, row, row your boat gently down the stream. Merrily, merrily, merrily, merrily, life is but a \
     dream.",
    "London Bridge is falling down, falling down, falling down. London Bridge is falling down, my fair lady.",
];

impl Protocol for MapReduce {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    // Otherwise a distant worker would look like a straggler, and backup tasks would take all its work.
    const TIMEOUTS: Timeouts = &[&[param::word, param::ping]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let master = NodeSpec::side("master", Kind::Master, noun!("master"));
        let workers = NodeSpec::peer("w", Kind::Worker, noun!("worker")).numbered(config.workers);
        std::iter::once(master).chain(workers).collect()
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        cx.disk.starts += 1;
        match kind {
            Kind::Master => MapReduce::Master(Master::start(cx)),
            Kind::Worker => MapReduce::Worker(Worker::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match self {
            MapReduce::Master(master) => master.on_message(from, message, cx),
            MapReduce::Worker(worker) => worker.on_message(from, message, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match (self, timer) {
            (MapReduce::Master(master), Timer::Ping) => master.on_ping(cx),

            (MapReduce::Worker(worker), Timer::Done) => worker.on_done(cx),
            (MapReduce::Worker(worker), Timer::Fetch) => worker.on_missing(cx),
            _ => {}
        }
    }

    fn on_command(&mut self, Command::Count(text): Command, cx: &mut Context) {
        if let MapReduce::Master(master) = self {
            cx.disk.text = Some(text);
            master.begin(cx);
        }
    }

    /// Only the user's text is lost. The counters stand for identifiers that a real system never uses twice.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        *new = Disk { text: None, ..old };
    }
}
