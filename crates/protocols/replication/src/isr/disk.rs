//! What survives a crash.

use super::controller::Cluster;
use netsplit_kit::log;
use netsplit_sim::NodeId;
use serde::Serialize;
use std::fmt;
use std::rc::Rc;

/// An entry of the log: a record and the leader epoch in which a leader appended it.
pub type Entry = log::Entry<Record>;

/// The log. The record at offset 0 is its entry 1, so its last index is its log end offset.
pub type Log = log::Log<Record>;

/// A record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Record {
    /// Its producer.
    pub producer: NodeId,
    /// The producer's session, which changes with each restart.
    pub session: u32,
    /// Its number among the producer's records, from 1.
    pub sequence: u32,
    /// Its contents.
    pub value: Rc<str>,
}

impl Record {
    /// Whether this is the same record, sent again or not.
    pub fn is(&self, other: &Record) -> bool {
        self.is_of_session(other) && self.sequence == other.sequence
    }

    /// Whether both come from the same session of the same producer.
    pub fn is_of_session(&self, other: &Record) -> bool {
        (self.producer, self.session) == (other.producer, other.session)
    }
}

impl fmt::Display for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.value)
    }
}

/// Persistent state, of whatever kind of node.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// A broker's log; what a consumer has read, from offset 0 on.
    pub log: Log,
    /// A broker's high watermark: every record before this offset is committed, as far as it knows. (Kafka writes it to disk
    /// every few seconds.)
    pub high_watermark: u64,
    /// The offset up to which a broker's log is on disk. Unused if every record is flushed immediately.
    pub flushed: u64,
    /// How many times a broker has started.
    pub boots: u32,
    /// What the controller knows.
    pub cluster: Cluster,
}

impl Disk {
    /// The offset that the next record will have.
    pub fn log_end_offset(&self) -> u64 {
        self.log.last_index()
    }

    /// Deletes the record at `offset` and all that follow it.
    pub fn truncate_to(&mut self, offset: u64) {
        self.log.delete_from(offset + 1);
        let end = self.log_end_offset();
        self.high_watermark = self.high_watermark.min(end);
        self.flushed = self.flushed.min(end);
    }
}
