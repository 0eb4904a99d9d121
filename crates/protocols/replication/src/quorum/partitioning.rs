//! Partitioning (§4.2): the keys are on a ring, and each node is responsible for a part of it.
//!
//! The paper begins with nodes at random places there. Its third strategy (§6.2) cuts the ring into equal ranges and
//! gives each node the same number of them. Here, each node is the home of one range.

use super::Config;
use netsplit_sim::NodeId;

/// The node in whose range a key falls, by its hash. The hash is that of Java's `String`, which puts the keys x, y, z
/// on neighbouring nodes.
pub fn home(key: &str, config: &Config) -> NodeId {
    let hash = key.chars().fold(0_u32, |hash, letter| hash.wrapping_mul(31).wrapping_add(letter.into()));
    NodeId((u64::from(hash) % config.nodes) as u16)
}
