//! The ring: nodes and keys have positions on a circle, their identifiers. A key belongs to its
//! *successor*, the next node clockwise.

use netsplit_kit::sha256::Hash;
use netsplit_sim::NodeId;
use serde::Serialize;

/// Length of an identifier.
pub const BITS: u32 = 32;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Peer {
    /// Its position on the ring.
    pub id: u32,
    pub node: NodeId,
}

/// The identifier of a key, or of a node's address.
pub fn identifier(text: &str) -> u32 {
    Hash::of(text).first_digits()
}

/// An identifier as people see it: how far round the ring it is.
pub fn position(id: u32) -> String {
    format!("{}%", (u64::from(id) * 100) >> BITS)
}

impl Peer {
    pub fn name(self) -> String {
        format!("n{}", self.node.0 + 1)
    }

    /// A node's identifier is the hash of its IP address: 10.174.32.1 for the first one, and so on.
    pub fn of(node: NodeId) -> Self {
        let (high, low) = ((u64::from(node.0) + 1) >> 8, (u64::from(node.0) + 1) & 255);
        Peer { id: identifier(&format!("10.174.{}.{low}", 32 + high)), node }
    }
}

/// Whether an identifier is in (from, to]. If both ends are the same, that is the whole circle.
pub fn within(id: u32, from: u32, to: u32) -> bool {
    id != from && (from == to || id.wrapping_sub(from) <= to.wrapping_sub(from)) || id == to
}

/// Whether an identifier is in (from, to).
pub fn between(id: u32, from: u32, to: u32) -> bool {
    id != to && within(id, from, to)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn intervals_go_round_the_circle() {
        let cases = [
            (5, 3, 8, true),
            (8, 3, 8, true),
            (3, 3, 8, false),
            (9, 3, 8, false),
            (1, 8, 3, true),
            (9, 8, 3, true),
            (5, 8, 3, false),
        ];
        for (id, from, to, wanted) in cases {
            assert_eq!(within(id, from, to), wanted, "{id} in ({from}, {to}]");
        }
        assert!(within(4, 4, 4) && within(5, 4, 4) && !between(4, 4, 4) && between(5, 4, 4));
        assert!(!between(8, 3, 8) && between(7, 3, 8));
    }
}
