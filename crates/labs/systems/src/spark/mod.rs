//! Spark: a dataset remembers how it was derived, so a lost partition is computed again instead of being replicated.
//!
//! | in Zaharia et al. 2012, *Resilient Distributed Datasets* | here |
//! |---|---|
//! | §2.2.1: mining a log; §4: lineage, with narrow and wide dependencies | `lineage` |
//! | §5.1: stages, placing tasks near their data, and resubmitting lost work | `driver` |
//! | §5.3: keeping partitions in memory | `executor` |

mod driver;
mod executor;
pub mod lab;
mod lineage;
mod parameters;
mod properties;
mod story;

pub use parameters::{Config, param};

use crate::unattended;
use driver::Driver;
use executor::Executor;
use lineage::Task;
use netsplit_sim::{LinkKind, NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

pub const DRIVER: NodeId = NodeId(0);

fn executors(config: &Config) -> impl Iterator<Item = NodeId> + use<> {
    (1..=config.executors as u16).map(NodeId)
}

/// A node's volatile state. Only the input is on stable storage, and that isn't a node.
#[derive(Clone, Debug, Serialize)]
pub enum Spark {
    Driver(Driver),
    Executor(Executor),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Driver,
    Executor,
}

/// One try at a task. The driver numbers them from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Attempt {
    number: u32,
    job: u32,
    task: Task,
}

/// An `instance` identifies one life of an executor. The cluster manager replaces an executor that the driver has lost.
#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// `attempt` is the latest that the executor has got, or 0.
    Heartbeat {
        instance: u32,
        attempt: u32,
        is_busy: bool,
    },
    Exit {
        instance: u32,
    },
    /// `sources` has the executor with each map output, if the task might need them.
    Launch {
        instance: u32,
        attempt: Attempt,
        sources: Vec<Option<NodeId>>,
    },
    Finished {
        instance: u32,
        attempt: Attempt,
        count: u32,
        is_kept: bool,
    },
    FetchFailed {
        instance: u32,
        attempt: Attempt,
        source: NodeId,
    },
    Fetch {
        id: u32,
        maps: Vec<u8>,
        key: u8,
    },
    /// The sum of the requested map outputs, or `None` if the executor lacks one of them.
    Bucket {
        id: u32,
        count: Option<u32>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    Heartbeat,
    Silence(NodeId),
    Task,
    Fetch,
    Unattended,
}

type Context<'a> = netsplit_sim::Context<'a, Spark>;

impl Protocol for Spark {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    /// The only command submits a job.
    type Command = ();
    type Config = Config;
    type Disk = ();

    const LINK_KIND: LinkKind = LinkKind::QuietStream;
    const TIMEOUTS: Timeouts = &[&[param::timeout]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let executors = NodeSpec::peer("e", Kind::Executor, noun!("executor")).numbered(config.executors);
        [NodeSpec::side("driver", Kind::Driver, noun!("driver"))].into_iter().chain(executors).collect()
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Driver => {
                unattended::wait_for_command(cx.config.pause, Timer::Unattended, cx);
                Spark::Driver(Driver::default())
            }
            Kind::Executor => Spark::Executor(Executor::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match self {
            Spark::Driver(driver) => driver.on_message(from, &message, cx),
            Spark::Executor(executor) => executor.on_message(from, message, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match (self, timer) {
            (Spark::Driver(driver), Timer::Silence(executor)) => driver.on_loss(executor, cx),
            (Spark::Driver(driver), Timer::Unattended) => {
                if driver.job.is_none() {
                    driver.submit(cx);
                }
                unattended::carry_on(Timer::Unattended, cx);
            }
            (Spark::Executor(executor), Timer::Heartbeat) => executor.send_heartbeat(cx),
            (Spark::Executor(executor), Timer::Task) => executor.finish(cx),
            (Spark::Executor(executor), Timer::Fetch) => executor.request_buckets(cx),
            _ => {}
        }
    }

    fn on_command(&mut self, (): (), cx: &mut Context) {
        if let Spark::Driver(driver) = self {
            driver.submit(cx);
            unattended::wait_for_command(cx.config.pause, Timer::Unattended, cx);
        }
    }

    /// Only a crash closes a connection. A partition shows as silence.
    fn on_disconnect(&mut self, peer: NodeId, cx: &mut Context) {
        match self {
            Spark::Driver(driver) => driver.on_loss(peer, cx),
            Spark::Executor(executor) if peer == DRIVER => executor.exit(cx),
            Spark::Executor(executor) => executor.on_bucket(peer, None, cx),
        }
    }
}
