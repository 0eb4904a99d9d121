//! Helpers for counting votes and computing majorities.

use netsplit_sim::{ArgumentKind, ArgumentSpec, CommandCall, CommandError, NodeId, Value, find_node_by_name};
use netsplit_text::{msg, t};
use serde::Serialize;
use smallvec::SmallVec;

/// A command argument that lists the servers that should be members.
pub const MEMBERS: ArgumentSpec = ArgumentSpec::new(msg!("members"), "n1,n2,n3", ArgumentKind::Nodes);

/// Parses the `members` argument, a list of servers such as `n1,n2,n4`.
///
/// # Errors
/// Fails if the list is empty or contains a name that isn't a server.
pub fn members(line: &CommandCall, names: &[String]) -> Result<Tally, CommandError> {
    let text = line.arg("members").unwrap_or_default();
    let listed = text.split([',', ' ']).filter(|name| !name.is_empty());
    let members: Option<Vec<NodeId>> = listed.map(|name| find_node_by_name(name, "n", names)).collect();
    match members {
        Some(members) if !members.is_empty() => Ok(members.into_iter().fold(Tally::default(), Tally::with)),
        _ => Err(line.invalid_argument_error("members", t!("the names of servers, separated by commas"))),
    }
}

/// Returns the size of the smallest majority of `nodes`. Any two sets of this size intersect.
pub fn majority(nodes: u64) -> u64 {
    nodes / 2 + 1
}

/// Given one value per node, returns the largest value that a majority of the nodes have reached.
pub fn reached_by_majority(values: impl IntoIterator<Item = u64>) -> u64 {
    let mut sorted: SmallVec<u64, 32> = SmallVec::new();
    for value in values {
        sorted.insert(sorted.partition_point(|other| *other < value), value);
    }
    let others = sorted.len().saturating_sub(majority(sorted.len() as u64) as usize);
    sorted.get(others).copied().unwrap_or(0)
}

/// Renders `filled` out of `all` votes as dots, such as `●●○`. Returns an empty string if `all` exceeds nine,
/// because numbers are then easier to read.
pub fn vote_dots(filled: u64, all: u64) -> String {
    if all > 9 {
        return String::new();
    }
    (0..all).map(|nth| if nth < filled { '●' } else { '○' }).collect()
}

/// A set of nodes, typically those that have voted yes. Only the first 64 nodes can be stored.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Tally(u64);

impl Tally {
    pub fn add(&mut self, node: NodeId) {
        self.0 |= 1_u64.checked_shl(node.0.into()).unwrap_or(0);
    }

    /// Returns the set of the first `count` nodes.
    pub fn first(count: u64) -> Self {
        Tally(if count < 64 { (1 << count) - 1 } else { u64::MAX })
    }

    #[must_use]
    pub fn with(mut self, node: NodeId) -> Self {
        self.add(node);
        self
    }

    #[must_use]
    pub fn without(self, node: NodeId) -> Self {
        self.except(Tally::default().with(node))
    }

    #[must_use]
    pub fn union(self, other: Tally) -> Self {
        Tally(self.0 | other.0)
    }

    /// Returns the intersection of the two sets.
    #[must_use]
    pub fn among(self, other: Tally) -> Self {
        Tally(self.0 & other.0)
    }

    /// Returns the nodes that are in `self` but not in `other`.
    #[must_use]
    pub fn except(self, other: Tally) -> Self {
        Tally(self.0 & !other.0)
    }

    pub fn contains(self, node: NodeId) -> bool {
        Tally::default().with(node).0 & self.0 != 0
    }

    pub fn is_empty(&self) -> bool {
        self.0 == 0
    }

    pub fn count(self) -> u64 {
        self.0.count_ones().into()
    }

    /// Returns whether the set is a majority in a cluster of size `nodes`.
    pub fn is_majority(self, nodes: u64) -> bool {
        self.count() >= majority(nodes)
    }

    /// Iterates over the nodes in ascending order.
    pub fn iter(self) -> impl Iterator<Item = NodeId> {
        let mut rest = self.0;
        std::iter::from_fn(move || {
            let next = rest.trailing_zeros();
            rest &= rest.wrapping_sub(1);
            (next < 64).then_some(NodeId(next as u16))
        })
    }
}

impl From<Tally> for Value {
    fn from(tally: Tally) -> Self {
        Value::list(tally.iter())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_majority_is_more_than_half() {
        assert_eq!([1, 2, 3, 4, 5, 31].map(majority), [1, 2, 2, 3, 3, 16]);
    }

    #[test]
    fn finds_the_highest_value_that_a_majority_has_reached() {
        assert_eq!(reached_by_majority([7]), 7);
        assert_eq!(reached_by_majority([7, 3]), 3);
        assert_eq!(reached_by_majority([7, 3, 5]), 5);
        assert_eq!(reached_by_majority([9, 2, 7, 3]), 3);
        assert_eq!(reached_by_majority([9, 9, 0, 0, 4]), 4);
        assert_eq!(reached_by_majority([]), 0);
    }

    #[test]
    fn a_vote_counts_once() {
        let mut tally = Tally::default();
        for node in [2, 4, 2] {
            tally.add(NodeId(node));
        }
        assert_eq!((tally.count(), tally.contains(NodeId(4)), tally.contains(NodeId(3))), (2, true, false));
        assert!(tally.is_majority(3) && !tally.is_majority(4));
        assert_eq!(tally.iter().collect::<Vec<_>>(), [NodeId(2), NodeId(4)]);
        assert_eq!(Tally::first(5).except(tally), Tally::first(2).with(NodeId(3)));
        assert_eq!(tally.without(NodeId(2)).union(Tally::first(1)).count(), 2);
        assert_eq!(Tally::first(64).with(NodeId(63)).among(tally), tally);
    }
}
