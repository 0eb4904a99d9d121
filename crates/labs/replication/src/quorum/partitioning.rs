//! Partitioning (§4.2): keys are hashed onto a ring, and each node is responsible for part of the ring.
//!
//! The paper starts by placing nodes at random positions on the ring. Its third strategy (§6.2) divides the
//! ring into equal ranges and gives each node the same number of them. Here, each node is the home of exactly
//! one range.

use super::Config;
use netsplit_sim::NodeId;

/// Returns the node whose range contains the key's hash. The hash function is that of Java's `String`, which
/// puts the keys x, y and z on neighbouring nodes.
pub fn home(key: &str, config: &Config) -> NodeId {
    let hash = key.chars().fold(0_u32, |hash, letter| hash.wrapping_mul(31).wrapping_add(letter.into()));
    NodeId((u64::from(hash) % config.nodes) as u16)
}
