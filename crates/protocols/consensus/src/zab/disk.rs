//! What survives a crash.

use netsplit_kit::kv::{Op, RequestId};
use netsplit_kit::log;
use netsplit_text::t;
use serde::Serialize;
use std::fmt;

/// A transaction's name, which also says where it belongs: epochs come one after the other, and within an epoch the leader counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Zxid {
    /// The epoch of the primary that made it.
    pub epoch: u64,
    /// Its number in that epoch, from 1.
    pub counter: u64,
}

impl fmt::Display for Zxid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "⟨{}, {}⟩", self.epoch, self.counter)
    }
}

/// A change of the data, as a primary makes it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Change {
    /// Its number in its epoch, from 1.
    pub counter: u64,
    /// The client's request that it answers.
    pub origin: RequestId,
    /// What is written; nothing in the no-op that a sync waits for.
    pub op: Option<Op>,
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.op {
            Some(op) => op.fmt(f),
            None => f.write_str(t!("no-op")),
        }
    }
}

/// A change with the epoch in which it was made.
pub type Transaction = log::Entry<Change>;

/// Transactions in the order in which they were accepted.
pub type History = log::Log<Change>;

/// A transaction's name.
pub fn zxid(transaction: &Transaction) -> Zxid {
    Zxid { epoch: transaction.term, counter: transaction.command.counter }
}

/// What a server keeps.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The last epoch that it has agreed to: `f.p`, in ZooKeeper `acceptedEpoch`.
    pub accepted_epoch: u64,
    /// The last epoch whose leader it has followed: `f.a`, in ZooKeeper `currentEpoch`.
    pub current_epoch: u64,
    /// The transactions that it has accepted: `h_f`.
    pub history: History,
}

impl Disk {
    /// The name of the last transaction that it has accepted.
    pub fn last_zxid(&self) -> Zxid {
        self.zxid_at(self.history.last_index())
    }

    /// The name of the transaction at this place of its history.
    pub fn zxid_at(&self, index: u64) -> Zxid {
        self.history.get(index).map(zxid).unwrap_or_default()
    }
}
