//! Version vectors and siblings, which track how the versions of a value descend from one another (*Dynamo*,
//! 2007, §4.4, after Parker et al., 1983).
//!
//! This is the paper's plain vector. It suits a store in which a writer has seen everything that its replica
//! holds, so that a counter covers all writes up to that number. If a writer could see a replica's second
//! write without seeing the first, the first write would be lost. [`super::dotted_versions`] solves this by
//! naming every write, but is larger and harder to read.

use netsplit_sim::NodeId;
use serde::Serialize;

/// The number of writes from each replica that a version includes.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct VersionVector(Vec<u32>);

impl VersionVector {
    /// Returns the number of writes from `replica` that the vector includes.
    pub fn writes_of(&self, replica: NodeId) -> u32 {
        self.0.get(replica.index()).copied().unwrap_or(0)
    }

    /// Returns the counters, indexed by replica. Trailing zeros may be omitted.
    pub fn entries(&self) -> &[u32] {
        &self.0
    }

    pub fn tick(&mut self, replica: NodeId) {
        let entries = self.0.len().max(replica.index() + 1);
        self.0.resize(entries, 0);
        self.0[replica.index()] += 1;
    }

    /// Merges `other` into this vector by taking the maximum of each counter.
    pub fn merge(&mut self, other: &Self) {
        let entries = self.0.len().max(other.0.len());
        self.0.resize(entries, 0);
        for (mine, theirs) in self.0.iter_mut().zip(&other.0) {
            *mine = (*mine).max(*theirs);
        }
    }

    /// Returns whether this vector includes every write that `other` includes.
    pub fn covers(&self, other: &Self) -> bool {
        other.0.iter().enumerate().all(|(replica, writes)| *writes <= self.writes_of(NodeId::from(replica)))
    }
}

/// Adds a version to a replica's siblings, dropping any version that is covered by another. The remaining
/// versions are concurrent. Returns whether the new version was kept.
pub fn add_sibling<V>(siblings: &mut Vec<V>, new: V, vector: impl Fn(&V) -> &VersionVector) -> bool {
    if siblings.iter().any(|old| vector(old).covers(vector(&new))) {
        return false;
    }
    siblings.retain(|old| !vector(&new).covers(vector(old)));
    let place = siblings.partition_point(|old| vector(old) < vector(&new));
    siblings.insert(place, new);
    true
}

#[cfg(test)]
mod tests {
    use super::*;

    fn vector(entries: &[u32]) -> VersionVector {
        VersionVector(entries.to_vec())
    }

    /// Figure 3 of the Dynamo paper: D2 descends from D1, D3 and D4 are concurrent descendants of D2, and D5
    /// is written by a client that has read D3 and D4.
    #[test]
    fn siblings_arise_and_merge_as_in_figure_3_of_the_dynamo_paper() {
        let mut kept = Vec::new();
        for (entries, siblings) in [(&[1][..], 1), (&[2], 1), (&[2, 1], 1), (&[2, 0, 1], 2), (&[3, 1, 1], 1)]
        {
            assert!(add_sibling(&mut kept, vector(entries), |version| version));
            assert_eq!(kept.len(), siblings, "{entries:?}");
        }
        assert!(!add_sibling(&mut kept, vector(&[2, 1]), |version| version), "older than what is there");
        assert_eq!(kept, [vector(&[3, 1, 1])]);
    }

    #[test]
    fn missing_entries_count_as_zero() {
        assert!(vector(&[1]).covers(&vector(&[1, 0])) && vector(&[1, 0]).covers(&vector(&[1])));
        let mut merged = vector(&[1]);
        merged.merge(&vector(&[0, 2]));
        merged.tick(NodeId(3));
        assert_eq!(merged.entries(), [1, 2, 0, 1]);
    }
}
