//! Partitioning (§4.2): keys are hashed onto a ring, and each node is responsible for part of the ring.
//!
//! The paper starts by placing nodes at random positions on the ring. Its third strategy (§6.2) divides the
//! ring into equal ranges and gives each node the same number of them. Here, each node is the home of exactly
//! one range.
//!
//! A Cassandra node has many positions (virtual nodes), so the nodes follow each other in all sorts of orders. The
//! keys `k1`, `k2` and so on stand for those further ranges.

use super::Config;
use super::parameters::Product;
use netsplit_kit::quorum::Tally;
use netsplit_sim::NodeId;
use serde::Serialize;

/// A part of the ring, whose keys all have the same replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Range {
    pub home: NodeId,
    /// For a range between virtual nodes, a bit for each of the nodes that come before all others.
    nearest: Option<u16>,
}

impl Range {
    pub fn at(home: NodeId) -> Self {
        Range { home, nearest: None }
    }

    /// Returns one range for each node.
    pub fn around_the_ring(config: &Config) -> impl Iterator<Item = Range> + use<> {
        (0..config.nodes as u16).map(NodeId).map(Range::at)
    }

    /// Returns the range that the nodes with these bits follow, unless there are none.
    pub fn before(bits: u16) -> Option<Self> {
        (bits > 0).then(|| Range { home: NodeId(bits.trailing_zeros() as u16), nearest: Some(bits) })
    }

    /// Returns all nodes, in the order in which they follow the range.
    pub fn successors(self, config: &Config) -> impl Iterator<Item = NodeId> + use<> {
        let ring = (self.home.0..config.nodes as u16).chain(0..self.home.0).map(NodeId);
        let is_near = move |node: &NodeId| self.nearest.is_none_or(|bits| (bits >> node.0) & 1 == 1);
        ring.clone().filter(is_near).chain(ring.filter(move |node| !is_near(node)))
    }
}

/// Returns the number in the name of a key whose range these `nodes` follow. See [`Range::before`].
pub fn bits_of(nodes: Tally) -> u16 {
    nodes.iter().map(|node| 1 << node.0).sum()
}

/// Returns the range that contains the key's hash. The hash function is that of Java's `String`, which
/// puts the keys x, y and z on neighbouring nodes.
pub fn range_of(key: &str, config: &Config) -> Range {
    between_virtual_nodes(key, config).unwrap_or_else(|| {
        let hash = key.chars().fold(0_u32, |hash, letter| hash.wrapping_mul(31).wrapping_add(letter.into()));
        Range::at(NodeId((u64::from(hash) % config.nodes) as u16))
    })
}

fn between_virtual_nodes(key: &str, config: &Config) -> Option<Range> {
    let digits = key.strip_prefix('k').filter(|_| config.like == Product::Cassandra)?;
    Range::before(digits.parse().ok().filter(|bits: &u16| bits >> config.nodes == 0)?)
}
