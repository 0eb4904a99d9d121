//! Split brain: two nodes each believe that they are the only leader. This lab shows how to stop that from
//! corrupting data.
//!
//! Workers make deposits to one account. Only the leader, the worker with the lease, should write. Read each
//! file alongside its source:
//!
//! - `lease`: Cary Gray and David Cheriton, *Leases: An Efficient Fault-Tolerant Mechanism for Distributed
//!   File Cache Consistency*, 1989. A lease expires on its own, and clocks can differ by ε.
//! - `job`, then `fencing`: Martin Kleppmann, *How to do distributed locking*, 2016. A paused holder writes
//!   late, and the storage rejects its outdated token.
//! - `stonith`: *shoot the other node in the head*, as described in *Pacemaker Explained*. Before a new
//!   leader starts, the former leader's power is cut.
//! - `conditional`: an alternative for storage that can't check tokens.
//!
//! The state and handlers of each kind of node are in `replica` (for the lock service), `worker` and
//! `storage`. The power switch is in `stonith`.

mod conditional;
mod fencing;
mod given;
mod job;
pub mod lab;
mod lease;
mod message;
pub mod parameters;
mod properties;
mod replica;
mod stonith;
mod storage;
pub mod story;
mod worker;

pub use fencing::FencingToken;
pub use job::{Job, JobStep};
pub use lease::{Lease, LeaseRequest};
pub use message::{Answer, Message, Request, StorageOperation, WorkerLife};
pub use parameters::{Config, param};
pub use properties::{Held, Monitors};
pub use replica::{Granted, Grants};
pub use stonith::PowerSwitch;
pub use storage::{Account, Entry, Verdict};
pub use worker::Worker;

use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state. The replicas and the storage keep everything on disk.
#[derive(Clone, Debug, Serialize)]
pub enum SplitBrain {
    /// A replica of the lock service.
    Replica,
    /// A worker, which competes for the lease and makes deposits.
    Worker(Worker),
    /// The storage, which holds the account.
    Storage,
    /// The power switch that STONITH uses.
    Power(PowerSwitch),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A replica of the lock service.
    Replica,
    /// A worker, which competes for the lease and makes deposits.
    Worker,
    /// The storage, which holds the account.
    Storage,
    /// The power switch that STONITH uses.
    Power,
}

#[derive(Clone, Debug, Serialize)]
pub enum Disk {
    Replica(Grants),
    /// A worker's boot counter.
    Worker {
        /// The number of times that the worker has booted.
        boots: u32,
    },
    Storage(Account),
    /// The power switch has no disk.
    Power,
}

/// The timers that workers set. The power switch uses only `Answer`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// The worker's next request for the lease is due.
    Ask,
    /// The timeout for the replicas' replies.
    Asking,
    /// The worker's lease expires.
    Expiry,
    /// The worker has finished computing the new balance.
    Work,
    /// The timeout for a reply from the storage, the power switch or a worker that was shot.
    Answer,
    /// The worker's power is restored, so it boots.
    Boot,
}

pub type Context<'a> = netsplit_sim::Context<'a, SplitBrain>;

impl Protocol for SplitBrain {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = ();
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::patience], &[param::margin, param::retry, param::lease]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let spec = |name, kind, role, disk| NodeSpec { role, ..NodeSpec::server(name, kind, disk) };
        let replica = spec("r", Kind::Replica, noun!("replica"), Disk::Replica(Grants::default()));
        let worker = spec("w", Kind::Worker, noun!("worker"), Disk::Worker { boots: 0 });
        let storage = spec("bank", Kind::Storage, noun!("storage"), Disk::Storage(Account::default()));
        let power = spec("power", Kind::Power, noun!("power switch"), Disk::Power);
        replica
            .numbered(config.replicas)
            .chain(worker.numbered(config.workers))
            .chain([storage, power])
            .collect()
    }

    fn finish_wipe(new: &mut Disk, old: Disk) {
        match (new, old) {
            // The count stands in for a random boot id, which needs no disk.
            (Disk::Worker { boots }, Disk::Worker { boots: before }) => *boots = before,
            (Disk::Storage(account), Disk::Storage(before)) => account.due = before.due,
            _ => {}
        }
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Replica => SplitBrain::Replica,
            Kind::Worker => SplitBrain::Worker(Worker::start(cx)),
            Kind::Storage => SplitBrain::Storage,
            Kind::Power => SplitBrain::Power(PowerSwitch::default()),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match self {
            SplitBrain::Replica => replica::on_message(from, &message, cx),
            SplitBrain::Worker(worker) => worker.on_message(from, message, cx),
            SplitBrain::Storage => storage::on_message(from, &message, cx),
            SplitBrain::Power(switch) => switch.on_message(from, &message, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match self {
            SplitBrain::Worker(worker) => worker.on_timer(timer, cx),
            SplitBrain::Power(switch) => switch.on_timeout(cx),
            SplitBrain::Replica | SplitBrain::Storage => {}
        }
    }

    fn on_command(&mut self, (): (), cx: &mut Context) {
        if let SplitBrain::Worker(worker) = self {
            worker.on_ask_command(cx);
        }
    }
}
