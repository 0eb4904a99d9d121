//! What a shard's leader knows: one versioned row, and the transactions that use it.

use super::{Interval, Timestamp, Txn, Version, Write, client_index};
use serde::Serialize;

/// Each account's balance at the start, in euros.
const OPENING_BALANCE: u64 = 100;
/// How many versions survive garbage collection.
const VERSIONS_KEPT: usize = 8;

#[derive(Clone, Debug, Serialize)]
pub struct Shard {
    /// Oldest first, and never empty.
    pub versions: Vec<Version>,
    /// The highest timestamp that the shard has assigned, applied or read at.
    pub s_max: Timestamp,
    /// The lock table, oldest transaction first.
    pub entries: Vec<Entry>,
    /// The snapshot reads that wait for the safe time.
    pub reads: Vec<(Txn, Timestamp)>,
    /// The number and the outcome of each client's latest attempt that has ended here.
    ended: [(u32, Option<Timestamp>); 2],
    /// The latest two-phase commit that this shard coordinated. The participant can't still be waiting for an
    /// earlier one, because that would have kept its row locked.
    pub coordinated: Option<(Txn, Timestamp)>,
    /// The latest commit wait.
    pub wait: Option<CommitWait>,
    /// The transaction that wrote the newest version. Only the monitors read this.
    #[serde(skip)]
    pub writer: Option<Txn>,
}

/// A read-write transaction at one shard.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Entry {
    pub txn: Txn,
    pub stage: Stage,
    /// At the coordinator, the participant's prepare timestamp.
    pub vote: Option<Timestamp>,
    /// Whether an older transaction has asked for this one to be aborted.
    pub is_wounded: bool,
    /// How many timeouts have passed since the client's last message.
    pub silence: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Stage {
    WantsReadLock,
    HasReadLock,
    WantsWriteLock(Write),
    HasWriteLock(Write),
    /// At a participant, with the prepare timestamp.
    Prepared(Write, Timestamp),
    /// At the coordinator, with the commit timestamp.
    CommitWait(Write, Timestamp),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct CommitWait {
    pub s: Timestamp,
    /// `TT.now()` when s was picked, and when the coordinator last looked.
    pub first: Interval,
    pub last: Interval,
    pub is_over: bool,
}

impl Stage {
    pub fn write(self) -> Option<Write> {
        match self {
            Stage::WantsReadLock | Stage::HasReadLock => None,
            Stage::WantsWriteLock(write)
            | Stage::HasWriteLock(write)
            | Stage::Prepared(write, _)
            | Stage::CommitWait(write, _) => Some(write),
        }
    }

    pub fn has_write_lock(self) -> bool {
        matches!(self, Stage::HasWriteLock(_)) || self.timestamp().is_some()
    }

    /// Returns the lowest timestamp at which the transaction can commit, once this shard must no longer abort it.
    pub fn timestamp(self) -> Option<Timestamp> {
        match self {
            Stage::Prepared(_, at) | Stage::CommitWait(_, at) => Some(at),
            _ => None,
        }
    }
}

impl Default for Shard {
    fn default() -> Self {
        Shard {
            versions: vec![Version { at: 0, euros: OPENING_BALANCE }],
            s_max: 0,
            entries: Vec::new(),
            reads: Vec::new(),
            ended: Default::default(),
            coordinated: None,
            wait: None,
            writer: None,
        }
    }
}

impl Shard {
    pub fn entry(&mut self, txn: Txn) -> Option<&mut Entry> {
        self.entries.iter_mut().find(|entry| entry.txn == txn)
    }

    /// Returns the newest version at or before a timestamp, unless it has been garbage-collected.
    pub fn version_at(&self, at: Timestamp) -> Option<Version> {
        self.versions.iter().rev().find(|version| version.at <= at).copied()
    }

    pub fn newest(&self) -> Version {
        self.versions[self.versions.len() - 1]
    }

    pub fn has_ended(&self, txn: Txn) -> bool {
        txn.number <= self.ended[client_index(txn.client)].0
    }

    /// Returns the commit timestamp of a transaction that has ended. One that has been forgotten either aborted or
    /// no longer matters to any node.
    pub fn outcome(&self, txn: Txn) -> Option<Timestamp> {
        let (number, committed) = self.ended[client_index(txn.client)];
        let coordinated = self.coordinated.filter(|(known, _)| *known == txn).map(|(_, s)| s);
        coordinated.or(committed.filter(|_| number == txn.number))
    }

    /// Applies a transaction's write if it has committed, and releases its locks.
    pub fn end(&mut self, txn: Txn, committed: Option<Timestamp>) {
        let write = self.entry(txn).and_then(|entry| entry.stage.write());
        if let Some((write, at)) = write.zip(committed) {
            self.versions.push(Version { at, euros: write.euros });
            self.versions.drain(..self.versions.len().saturating_sub(VERSIONS_KEPT));
            self.writer = Some(txn);
            self.s_max = self.s_max.max(at);
        }
        self.entries.retain(|entry| entry.txn != txn);
        if !self.has_ended(txn) {
            self.ended[client_index(txn.client)] = (txn.number, committed);
        }
    }
}
