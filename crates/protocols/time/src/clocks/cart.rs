//! A shopping cart that is replicated on every process: *Dynamo*, §4.4, "Data Versioning". A write merges
//! all versions that its process knows; concurrent versions are kept side by side until then.

use super::Config;
use netsplit_kit::version_vector::{VersionVector, add_sibling};
use netsplit_sim::NodeId;
use serde::Serialize;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Change {
    pub item: String,
    /// True: put in. False: taken out.
    pub add: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Version {
    /// The writes that it contains, its own included. (Dynamo calls it a vector clock; it counts writes
    /// only.)
    pub vector: VersionVector,
    /// When it was written, in Lamport's total order, which decides when the *last write wins*.
    pub written: (u32, NodeId),
    /// Sorted.
    pub items: Vec<String>,
}

/// The versions that a process keeps. Several of them are siblings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Cart(pub Vec<Version>);

impl Cart {
    /// Syntactic reconciliation (§4.4) with the versions of another process: a version is dropped if
    /// another one contains all its writes. The rest are siblings.
    pub fn reconcile(&mut self, others: &Cart, config: &Config) {
        for version in &others.0 {
            add_sibling(&mut self.0, version.clone(), |version| &version.vector);
        }
        if !config.siblings {
            self.last_write_wins();
        }
    }

    /// Timestamp-based reconciliation (§6): the last write wins, and the others are lost. Dynamo uses
    /// physical time.
    fn last_write_wins(&mut self) {
        let newest = self.0.iter().max_by_key(|version| version.written).cloned();
        self.0 = newest.into_iter().collect();
    }

    /// Semantic reconciliation: a client that reads the cart merges all its versions. No added item gets
    /// lost, but a removed one can come back (§4.4).
    pub fn items(&self) -> Vec<String> {
        let mut items: Vec<String> = Vec::new();
        for item in self.0.iter().flat_map(|version| &version.items) {
            if let Err(place) = items.binary_search(item) {
                items.insert(place, item.clone());
            }
        }
        items
    }

    /// The writes that these versions contain.
    pub fn writes(&self) -> VersionVector {
        self.0.iter().fold(VersionVector::default(), |mut all, version| {
            all.merge(&version.vector);
            all
        })
    }

    /// A client reads the cart here and writes it back with a change. The new version replaces all
    /// siblings; returns how many there were.
    pub fn write(&mut self, change: &Change, written: (u32, NodeId)) -> usize {
        let siblings = self.0.len();
        let (mut items, mut vector) = (self.items(), self.writes());
        match (items.binary_search(&change.item), change.add) {
            (Err(place), true) => items.insert(place, change.item.clone()),
            (Ok(place), false) => {
                items.remove(place);
            }
            _ => {}
        }
        vector.tick(written.1);
        self.0 = vec![Version { vector, written, items }];
        siblings
    }
}
