//! The monitors' own record of every commit, which outlasts wiped shards and crashed clients.

use super::{Timestamp, Txn};
use netsplit_sim::SharedMap;

/// A transaction and its timestamp.
pub type Stamped = (Timestamp, Txn);

/// The committed versions of one account.
#[derive(Clone, Debug, Default)]
pub struct History {
    /// Each version's timestamp, and the transaction with the highest timestamp that has read the version.
    versions: SharedMap<Timestamp, Option<Stamped>>,
    /// The commit with the highest timestamp.
    pub newest: Option<Stamped>,
}

impl History {
    /// Returns a version that a transaction at timestamp `at` should have read instead of the version `read`.
    pub fn missed(&self, read: Timestamp, at: Timestamp) -> Option<Timestamp> {
        self.version_at(at).map(|(version, _)| version).filter(|version| *version > read)
    }

    pub fn add_read(&mut self, version: Timestamp, reader: Stamped) {
        let latest = self.versions.get_or_insert_default(version);
        *latest = Some(reader).max(*latest);
    }

    /// Adds a version. Returns an earlier reader whose timestamp says that it should have seen this version.
    pub fn add_commit(&mut self, (s, txn): Stamped) -> Option<Stamped> {
        let reader = self.version_at(s).and_then(|(_, reader)| reader);
        self.versions.get_or_insert_default(s);
        self.newest = self.newest.max(Some((s, txn)));
        reader.filter(|(at, _)| *at >= s)
    }

    fn version_at(&self, at: Timestamp) -> Option<(Timestamp, Option<Stamped>)> {
        self.versions.iter().rev().find(|(version, _)| *version <= at).copied()
    }
}
