//! What a client knows about its transaction: what it reads, what it will write, and how far it has got.

use super::{Lock, ORACLE, ROWS, Request, Timestamp, Version, other_row};
use netsplit_sim::NodeId;
use serde::Serialize;

/// What a transaction is to do. Amounts are in euros.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Job {
    /// Needs enough money in the paying account.
    Transfer {
        from: NodeId,
        amount: i64,
    },
    /// Needs enough money in the two accounts together, so it reads both but writes one.
    Withdraw {
        from: NodeId,
        amount: i64,
    },
    Deposit {
        into: NodeId,
        amount: i64,
    },
    Read,
}

/// The request whose reply the client is waiting for. Most name the row that they go to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Step {
    Acquire(NodeId),
    Start,
    Get(NodeId),
    /// Finds out what became of an expired lock in this row.
    AskPrimary(NodeId, Lock),
    /// Rolls that lock forward to a commit timestamp, or back.
    Repair(NodeId, Lock, Option<Timestamp>),
    Prewrite(NodeId),
    CommitTimestamp,
    Validate(NodeId),
    Commit,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Transaction {
    pub client: NodeId,
    pub job: Job,
    pub step: Step,
    /// How many earlier attempts have aborted.
    pub aborts: u32,
    /// Zero until the oracle has answered.
    pub start: Timestamp,
    pub commit: Option<Timestamp>,
    pub read: [Option<Version>; 2],
    /// How many requests have been sent since the last reply. Only the story and the picture use this.
    #[serde(skip)]
    pub unanswered: u8,
}

impl Job {
    /// Returns the rows that the job reads, in the order in which all clients visit them.
    pub fn rows(self) -> impl Iterator<Item = NodeId> {
        ROWS.into_iter().filter(move |row| !matches!(self, Job::Deposit { into, .. } if into != *row))
    }

    /// Returns the first row that the job writes, which holds its primary lock.
    pub fn primary(self) -> Option<NodeId> {
        match self {
            Job::Transfer { from: row, .. }
            | Job::Withdraw { from: row, .. }
            | Job::Deposit { into: row, .. } => Some(row),
            Job::Read => None,
        }
    }
}

impl Transaction {
    pub fn new(client: NodeId, job: Job, step: Step) -> Self {
        Transaction { client, job, step, aborts: 0, start: 0, commit: None, read: [None; 2], unanswered: 0 }
    }

    pub fn balance(&self, row: NodeId) -> i64 {
        self.read[row.index()].map_or(0, |version| version.euros)
    }

    /// Returns the buffered write for a row, once everything has been read.
    pub fn write(&self, row: NodeId) -> Option<i64> {
        let balance = self.balance(row);
        let other = self.balance(other_row(row));
        match self.job {
            Job::Transfer { from, amount } if from == row => (amount <= balance).then_some(balance - amount),
            Job::Transfer { amount, .. } => (amount <= other).then_some(balance + amount),
            Job::Withdraw { from, amount } => {
                (from == row && amount <= balance + other).then_some(balance - amount)
            }
            Job::Deposit { into, amount } => (into == row).then_some(balance + amount),
            Job::Read => None,
        }
    }

    pub fn lock(&self) -> Lock {
        let primary = self.job.primary().unwrap_or(ROWS[0]);
        let has_secondary = matches!(self.job, Job::Transfer { .. });
        Lock { start: self.start, owner: self.client, primary, has_secondary }
    }

    /// Returns the current step's request and its receiver.
    pub fn request(&self) -> (NodeId, Request) {
        let start = self.start;
        let commit = self.commit.unwrap_or_default();
        let own = self.lock();
        match self.step {
            Step::Acquire(row) => (row, Request::Acquire),
            Step::Start | Step::CommitTimestamp => (ORACLE, Request::Timestamp),
            Step::Get(row) => (row, Request::Get { start }),
            Step::AskPrimary(_, lock) => (lock.primary, Request::CleanUp { lock }),
            Step::Repair(row, lock, Some(commit)) => (row, Request::Commit { lock, commit }),
            Step::Repair(row, lock, None) => (row, Request::CleanUp { lock }),
            Step::Prewrite(row) => {
                (row, Request::Prewrite { lock: own, euros: self.write(row).unwrap_or_default() })
            }
            Step::Validate(row) => (row, Request::Validate { start, commit }),
            Step::Commit => (own.primary, Request::Commit { lock: own, commit }),
        }
    }
}
