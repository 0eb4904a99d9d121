use super::ring::Peer;
use netsplit_sim::NodeId;
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Asks for the successor of an identifier, or a node that is closer to it.
    FindSuccessor {
        number: u32,
        id: u32,
        /// Nodes that don't answer, so another one is wanted.
        unresponsive: Vec<NodeId>,
        /// Whether this only maintains the ring, and no user waits for it.
        upkeep: bool,
    },
    /// The reply to `FindSuccessor`.
    Closer {
        number: u32,
        peer: Peer,
        /// Whether that is the successor; otherwise it is a node closer to it.
        found: bool,
        /// Whether this only maintains the ring, and no user waits for it.
        upkeep: bool,
    },
    /// The reply to `FindSuccessor` from a node that knows no responsive node on the way.
    NoRoute {
        number: u32,
        /// Whether this only maintains the ring, and no user waits for it.
        upkeep: bool,
    },
    /// `stabilize`: asks for the predecessor and the successors.
    AskNeighbours,
    Neighbours {
        me: Peer,
        predecessor: Option<Peer>,
        successors: Vec<Peer>,
    },
    /// `notify`: the sender might be the receiver's predecessor.
    Notify(Peer),
}
