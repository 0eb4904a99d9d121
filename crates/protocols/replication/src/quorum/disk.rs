//! What a node keeps on disk.

use super::Config;
use super::tombstones::is_tombstone;
use super::versioning::{reconcile, reconciled};
use netsplit_kit::dotted_versions::{Siblings, VersionSet};
use netsplit_sim::{NodeId, SortedMap};
use serde::Serialize;
use std::rc::Rc;

/// What survives a crash.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// What it stores, by key.
    pub store: SortedMap<Rc<str>, Siblings>,
    /// Writes that it keeps for unreachable replicas, until it can hand them over (§4.6).
    pub hints: SortedMap<(NodeId, Rc<str>), Siblings>,
    /// How many versions of each key it has made: its sequence numbers (§4.4).
    pub made: SortedMap<Rc<str>, u32>,
    /// How many operations it has coordinated.
    pub operations: u64,
    /// For the monitors: how often something has been stored or dropped.
    #[serde(skip)]
    pub changes: u32,
    /// For the monitors: the versions that tombstones in its store have replaced, by key.
    #[serde(skip)]
    pub deleted: SortedMap<Rc<str>, VersionSet>,
    /// For the monitors: the tombstones that it has purged and the versions that they had replaced, by key.
    #[serde(skip)]
    pub purged: SortedMap<Rc<str>, VersionSet>,
}

impl Disk {
    /// Stores versions, and returns whether any of them was new.
    pub fn store_versions(&mut self, key: &Rc<str>, versions: &Siblings, config: &Config) -> bool {
        let kept = self.store.get_or_insert_default(key.clone());
        let before = kept.clone();
        reconcile(kept, versions, config);
        let changed = *kept != before;
        for tombstone in kept.iter().filter(|version| changed && is_tombstone(version)) {
            let deleted = self.deleted.get_or_insert_default(key.clone());
            deleted.join(&tombstone.past);
            // With last write wins, a tombstone also deletes values that its client never read.
            before.iter().filter(|_| !config.siblings).for_each(|version| deleted.add(version.dot));
        }
        self.changes += u32::from(changed);
        changed
    }

    /// The node's copies of a key: its own, and any hints.
    pub fn copies(&self, key: &str) -> impl Iterator<Item = &Siblings> {
        let hints = self.hints.iter().filter(move |((_, other), _)| **other == *key);
        self.store.get(key).into_iter().chain(hints.map(|(_, kept)| kept))
    }

    /// All of its versions of a key, reconciled.
    pub fn all_versions(&self, key: &str, config: &Config) -> Siblings {
        reconciled(self.copies(key), config)
    }
}
