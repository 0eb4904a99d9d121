//! The persistent state, which survives a crash.

use super::controller::Cluster;
use netsplit_kit::log;
use netsplit_sim::NodeId;
use serde::Serialize;
use std::fmt;
use std::rc::Rc;

/// A log entry: a record and the leader epoch in which it was appended.
pub type Entry = log::Entry<Record>;

/// The log. Entries are indexed from 1 and offsets from 0, so the last index equals the log end offset.
pub type Log = log::Log<Record>;

/// A record sent by a producer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Record {
    pub producer: NodeId,
    /// The producer's session, which changes with each restart.
    pub session: u32,
    /// The record's sequence number among its producer's records, starting at 1.
    pub sequence: u32,
    pub value: Rc<str>,
}

impl Record {
    /// Whether `other` is the same record, possibly resent.
    pub fn is(&self, other: &Record) -> bool {
        self.is_of_session(other) && self.sequence == other.sequence
    }

    /// Whether both records come from the same session of the same producer.
    pub fn is_of_session(&self, other: &Record) -> bool {
        (self.producer, self.session) == (other.producer, other.session)
    }
}

impl fmt::Display for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.value)
    }
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// A broker's log, or the records that a consumer has read, starting at offset 0.
    pub log: Log,
    /// A broker's high watermark: the broker knows every record before this offset to be committed. Kafka
    /// writes it to disk every few seconds.
    pub high_watermark: u64,
    /// The offset up to which a broker's log is on disk. Unused if every record is flushed immediately.
    pub flushed: u64,
    /// How many times a broker has started.
    pub boots: u32,
    /// The controller's persistent state.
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
