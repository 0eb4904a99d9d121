//! The messages of the lock service, the storage and the power switch.

use netsplit_sim::{Micros, NodeId};
use serde::Serialize;

/// One life of a worker, from a boot to the next crash. STONITH targets a specific life, so that it doesn't
/// hit a worker that has since rebooted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct WorkerLife {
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

/// A protocol message. Messages carry a boot number so that any left over from a worker's earlier life can be
/// ignored.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub enum Message {
    /// A worker asks a replica for the lease, proposing a fencing token.
    Acquire {
        /// The proposed fencing token.
        token: u64,
        /// The worker's boot number.
        boot: u32,
        /// The duration of the lease. It's sent with the request so that both sides use the same value, even
        /// if the setting changes.
        length: Micros,
    },
    Grant {
        /// The boot number from the request.
        boot: u32,
        /// The fencing token that was granted.
        token: u64,
        /// Earlier holders that haven't released their lease cleanly.
        doubtful: Vec<WorkerLife>,
    },
    /// The replica refuses: another worker holds the lease, or the token is too low.
    Refuse {
        /// The boot number from the request.
        boot: u32,
        /// The fencing token that was refused.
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
        /// The fencing token of the lease being released.
        token: u64,
        /// Whether the storage has replied to all of the worker's requests.
        clean: bool,
    },
    /// A worker's read or write request to the storage.
    Request(Request),
    /// The storage's reply to a request.
    Reply {
        /// The boot number from the request.
        boot: u32,
        /// The request's sequence number.
        nth: u32,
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
    /// The storage confirms that it will ignore the former leader.
    KeptOut {
        /// The former leader.
        life: WorkerLife,
        /// The new leader.
        by: NodeId,
    },
    /// Cuts a worker's power, unless it has rebooted since the targeted life.
    PowerOff {
        /// The boot number of the life to end.
        boot: u32,
    },
    /// A worker confirms to the power switch that the targeted life has ended.
    Booted {
        /// The worker's current boot number.
        boot: u32,
    },
    /// The power switch reports that the former leader is fenced off.
    Shot(WorkerLife),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Request {
    /// The worker's boot number.
    pub boot: u32,
    /// The request's sequence number, counted from the worker's last boot.
    pub nth: u32,
    /// The fencing token of the worker's lease.
    pub token: u64,
    pub ask: StorageOperation,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum StorageOperation {
    /// Reads the balance.
    Read,
    /// Makes a deposit by replacing the balance.
    Write {
        /// The new balance, in euros.
        balance: u64,
        /// The amount deposited, in euros.
        amount: u64,
        /// For a conditional write, the balance that the worker read, in euros.
        expected: Option<u64>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Answer {
    /// The current balance, in euros.
    Balance(u64),
    /// The deposit is acknowledged.
    Ok,
    /// The request was rejected because the storage has already seen this newer token.
    Reject(u64),
    /// A conditional write has failed: the balance has changed since it was read.
    Conflict,
    /// STONITH has fenced the worker off until it reboots.
    Fenced,
}
