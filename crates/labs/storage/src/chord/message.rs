use super::ring::Peer;
use netsplit_sim::NodeId;
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Asks for the successor of an identifier, or for a node that is closer to the identifier.
    FindSuccessor {
        number: u32,
        id: u32,
        /// Nodes that have timed out and must not be suggested again.
        unresponsive: Vec<NodeId>,
        /// Whether the lookup is for ring maintenance rather than for a user.
        upkeep: bool,
    },
    /// The reply to `FindSuccessor`.
    Closer {
        number: u32,
        peer: Peer,
        /// Whether `peer` is the identifier's successor, rather than just the next hop.
        found: bool,
        /// Whether the lookup is for ring maintenance rather than for a user.
        upkeep: bool,
    },
    /// The reply to `FindSuccessor` from a node that has no responsive next hop.
    NoRoute {
        number: u32,
        /// Whether the lookup is for ring maintenance rather than for a user.
        upkeep: bool,
    },
    /// Part of `stabilize`: requests the receiver's predecessor and successor list.
    AskNeighbours,
    Neighbours {
        me: Peer,
        predecessor: Option<Peer>,
        successors: Vec<Peer>,
    },
    /// `notify`: the sender might be the receiver's predecessor.
    Notify(Peer),
}
