//! The topic, its records, and the groups that read it.

use super::{AUDITOR, BROKERS, Config};
use netsplit_sim::{NodeId, Value};
use serde::Serialize;

pub const PARTITIONS: usize = 3;

pub type PerPartition<T> = [T; PARTITIONS];

/// An offset for each partition that a consumer owns.
pub type Offsets = PerPartition<Option<u64>>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Partition(u8);

impl Partition {
    pub const ALL: PerPartition<Partition> = [Partition(0), Partition(1), Partition(2)];

    pub fn index(self) -> usize {
        self.0.into()
    }
}

impl std::fmt::Display for Partition {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "P{}", self.0)
    }
}

impl From<Partition> for Value {
    fn from(partition: Partition) -> Self {
        partition.to_string().into()
    }
}

/// One of the letters `u` to `z`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Key(pub u8);

impl Key {
    pub const COUNT: usize = 6;

    pub fn letter(self) -> char {
        char::from(b'u' + self.0)
    }

    /// Stands for the key's hash, modulo the number of partitions.
    pub fn partition(self) -> Partition {
        Partition(self.0 % PARTITIONS as u8)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Record {
    pub key: Key,
    /// The record's place among those with the same key, counting from 1.
    pub number: u32,
    /// The number of the producer's operation. A broker uses it to recognise a retry.
    pub sequence: u32,
}

impl std::fmt::Display for Record {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}{}", self.key.letter(), self.number)
    }
}

impl From<Record> for Value {
    fn from(record: Record) -> Self {
        record.to_string().into()
    }
}

/// Who leads a partition, and which replicas are in sync. Every change starts a new epoch.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Leadership {
    pub epoch: u32,
    pub leader: NodeId,
    pub isr: Vec<NodeId>,
}

#[derive(Clone, Debug, Serialize)]
pub struct Metadata {
    pub partitions: PerPartition<Leadership>,
    /// The brokers whose sessions have expired.
    pub silent: Vec<NodeId>,
}

impl Default for Metadata {
    fn default() -> Self {
        let partitions = BROKERS.map(|leader| Leadership { epoch: 0, leader, isr: BROKERS.to_vec() });
        Metadata { partitions, silent: Vec::new() }
    }
}

impl Metadata {
    /// Adopts whatever is newer in a broker's view.
    pub fn update(&mut self, other: Metadata) {
        for (known, heard) in self.partitions.iter_mut().zip(other.partitions) {
            if heard.epoch > known.epoch {
                *known = heard;
            }
        }
    }

    pub fn leader(&self, partition: Partition) -> NodeId {
        self.partitions[partition.index()].leader
    }
}

/// A member of a group. A consumer that restarts is a new member, unless its membership is static.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct MemberId {
    pub consumer: NodeId,
    pub restarts: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Group {
    Shipping,
    Audit,
}

impl Group {
    pub const ALL: [Group; 2] = [Group::Shipping, Group::Audit];

    pub fn of(consumer: NodeId) -> Group {
        if consumer == AUDITOR { Group::Audit } else { Group::Shipping }
    }

    pub fn consumers(self, config: &Config) -> impl Iterator<Item = NodeId> + use<> {
        let first = AUDITOR.0 + u16::from(self == Group::Shipping);
        let count = if self == Group::Shipping { config.consumers as u16 } else { 1 };
        (first..first + count).map(NodeId)
    }

    pub fn name(self) -> &'static str {
        match self {
            Group::Shipping => "shipping",
            Group::Audit => "audit",
        }
    }
}
