//! The messages of the lock service, the storage and the power switch.

use netsplit_sim::{Micros, NodeId};
use serde::Serialize;

/// One life of a worker, from a boot to the next crash. STONITH targets a life, so that it spares later ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct WorkerLife {
    /// The worker.
    pub worker: NodeId,
    /// The number of the boot that began this life.
    pub boot: u32,
}

impl WorkerLife {
    /// Whether `other` is the same worker, in this life or a later one.
    pub fn is_before(self, other: WorkerLife) -> bool {
        self.worker == other.worker && self.boot <= other.boot
    }
}

/// Messages carry a boot number so that those of a worker's earlier life can be ignored.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub enum Message {
    /// A worker asks a replica for the lease, with the fencing token that it would have.
    Acquire {
        /// The token.
        token: u64,
        /// The worker's boot number.
        boot: u32,
        /// How long the lease is to last. Both sides must use the same length, even if the setting changes.
        length: Micros,
    },
    /// The replica grants the lease.
    Grant {
        /// Copied from the request.
        boot: u32,
        /// The token.
        token: u64,
        /// Earlier holders that haven't released their lease cleanly.
        doubtful: Vec<WorkerLife>,
    },
    /// The replica refuses: another worker holds the lease, or the token is too low.
    Refuse {
        /// Copied from the request.
        boot: u32,
        /// The token.
        token: u64,
        /// The highest token that the replica has granted.
        highest: u64,
        /// The current holder, if there is one.
        holder: Option<NodeId>,
    },
    /// A worker releases the lease.
    Release {
        /// The worker's boot number.
        boot: u32,
        /// Its token.
        token: u64,
        /// Whether the storage has replied to all its requests.
        clean: bool,
    },
    /// A worker reads or writes.
    Request(Request),
    /// The storage replies.
    Reply {
        /// Copied from the request.
        boot: u32,
        /// The request's sequence number.
        nth: u32,
        /// The answer.
        answer: Answer,
    },
    /// A new leader asks the power switch to shoot a former leader.
    Shoot(WorkerLife),
    /// The power switch tells the storage to ignore a former leader.
    KeepOut {
        /// The former leader.
        life: WorkerLife,
        /// The new leader.
        by: NodeId,
    },
    /// The storage confirms that it ignores the former leader.
    KeptOut {
        /// The former leader.
        life: WorkerLife,
        /// The new leader.
        by: NodeId,
    },
    /// The machine loses its power, if it is still in this life.
    PowerOff {
        /// The boot number of the life to end.
        boot: u32,
    },
    /// A worker tells the power switch that the life to end is over.
    Booted {
        /// The boot number of its current life.
        boot: u32,
    },
    /// The power switch reports that the former leader is fenced off.
    Shot(WorkerLife),
}

/// A request to the storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Request {
    /// The worker's boot number.
    pub boot: u32,
    /// Its sequence number since that boot.
    pub nth: u32,
    /// The fencing token of its lease.
    pub token: u64,
    /// What it asks for.
    pub ask: StorageOperation,
}

/// What a worker asks of the storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum StorageOperation {
    /// Reads the balance.
    Read,
    /// Makes a deposit by replacing the balance.
    Write {
        /// The new balance, €.
        balance: u64,
        /// How much of it is the deposit, €.
        amount: u64,
        /// For a conditional write, the balance that the worker read, €.
        expected: Option<u64>,
    },
}

/// What the storage answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Answer {
    /// The balance, €.
    Balance(u64),
    /// The deposit is acknowledged.
    Ok,
    /// The token is older than this one.
    Reject(u64),
    /// A conditional write has failed: the balance has changed since it was read.
    Conflict,
    /// STONITH has fenced the worker off until it reboots.
    Fenced,
}
