use super::Timestamp;
use netsplit_sim::{Micros, NodeId};
use serde::Serialize;

/// One attempt at a transaction. Older transactions sort first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Txn {
    /// When the first attempt began. A retry keeps its age, so it eventually becomes the oldest.
    pub born: Timestamp,
    pub client: NodeId,
    /// Counts all of the client's attempts.
    pub number: u32,
}

/// An account's balance, from a commit timestamp onwards.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Version {
    pub at: Timestamp,
    pub euros: u64,
}

/// A buffered write, and who coordinates its commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Write {
    pub euros: u64,
    pub coordinator: NodeId,
    /// Whether the other shard takes part.
    pub is_distributed: bool,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub enum Message {
    /// `sent` is a reading of the sender's clock, which the answer repeats.
    Poll {
        sent: Micros,
    },
    Time {
        sent: Micros,
        time: Timestamp,
    },
    /// Reads the newest version under a read lock.
    Read {
        txn: Txn,
    },
    /// Reads without a lock.
    ReadAt {
        txn: Txn,
        at: Timestamp,
    },
    Value {
        txn: Txn,
        version: Version,
    },
    Commit {
        txn: Txn,
        write: Write,
    },
    Prepared {
        txn: Txn,
        at: Timestamp,
    },
    /// Asks the coordinator to abort a prepared transaction that blocks an older one.
    Wound {
        txn: Txn,
    },
    /// Carries the commit timestamp, or `None` after an abort.
    Outcome {
        txn: Txn,
        committed: Option<Timestamp>,
    },
}
