//! The identifier circle, on which every node and key has a position. A key belongs to its *successor*, the
//! next node clockwise.

use netsplit_kit::sha256::Hash;
use netsplit_sim::NodeId;
use serde::Serialize;

/// The length of an identifier, in bits.
pub const BITS: u32 = 32;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Peer {
    /// The node's identifier, which is its position on the ring.
    pub id: u32,
    pub node: NodeId,
}

/// Hashes a key or a node's address to an identifier.
pub fn identifier(text: &str) -> u32 {
    Hash::of(text).first_digits()
}

impl Peer {
    pub fn name(self) -> String {
        format!("n{}", self.node.0 + 1)
    }

    /// Creates the peer for a node. Its identifier is the hash of its IP address: 10.174.32.1 for the first
    /// node, and so on.
    pub fn of(node: NodeId) -> Self {
        let (high, low) = ((u64::from(node.0) + 1) >> 8, (u64::from(node.0) + 1) & 255);
        Peer { id: identifier(&format!("10.174.{}.{low}", 32 + high)), node }
    }
}

/// Returns whether `id` is in the interval (from, to]. If the ends are equal, the interval is the whole
/// circle.
pub fn within(id: u32, from: u32, to: u32) -> bool {
    id != from && (from == to || id.wrapping_sub(from) <= to.wrapping_sub(from)) || id == to
}

/// Returns whether `id` is in the open interval (from, to).
pub fn between(id: u32, from: u32, to: u32) -> bool {
    id != to && within(id, from, to)
}
