//! The protocol's messages.

use super::client::ChainEnds;
use netsplit_kit::kv::{Op, RequestId, Response, Update};
use netsplit_kit::log::Entry;
use netsplit_sim::{Micros, NodeId};
use serde::Serialize;

/// A message. Each link between neighbours has a number, and messages from an earlier link are ignored.
#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Updates for the successor.
    Updates {
        /// The link's number.
        link: u64,
        /// The index of the first of them in the history.
        first: u64,
        /// The last update that the tail is known to have.
        stable: u64,
        /// The updates.
        entries: Vec<Entry<Update>>,
    },
    /// The tail has every update up to this one. The message travels back to the head.
    Ack {
        /// The link's number.
        link: u64,
        /// The index of that update.
        index: u64,
        /// The length of the sender's history.
        has: u64,
    },
    /// A server's heartbeat to the master.
    Status(Status),
    /// The master's reply to a heartbeat: it won't replace the server before this lease has expired.
    Lease {
        /// When the lease expires, by the server's clock.
        until: Micros,
    },
    /// The master gives a server a new predecessor.
    Predecessor {
        /// The incarnation of the server that this is meant for.
        incarnation: u64,
        /// The new link's number.
        link: u64,
        /// The predecessor; none for the head.
        node: Option<NodeId>,
        /// Whether the server is rejoining at the end of the chain, with an empty history.
        anew: bool,
    },
    /// The master gives a server a new successor.
    Successor {
        /// The incarnation of the server that this is meant for.
        incarnation: u64,
        /// The new link's number.
        link: u64,
        /// The successor; none for the tail.
        node: Option<NodeId>,
        /// The length of its history.
        has: u64,
    },
    /// A client asks the master for the ends of the chain.
    Where,
    /// The master names the head and the tail.
    Ends(ChainEnds),
    /// A client's request.
    ClientRequest {
        /// Which of the client's requests.
        origin: RequestId,
        /// The operation.
        op: Op,
        /// How many times it has been forwarded. Without a limit, servers that disagree about the chain could
        /// forward it for ever.
        passed: u64,
    },
    /// The reply to a client's request.
    ClientReply {
        /// Which request is answered.
        origin: RequestId,
        /// What a read found.
        response: Response,
    },
}

/// What a heartbeat reports.
#[derive(Clone, Debug, Serialize)]
pub struct Status {
    /// When it was sent, by the server's clock.
    pub at: Micros,
    /// The server's incarnation.
    pub incarnation: u64,
    /// The number of the link to its predecessor; 0 if it isn't in the chain.
    pub before: u64,
    /// The number of the link to its successor.
    pub after: u64,
    /// The length of its history.
    pub has: u64,
    /// Whether it has caught up since it joined.
    pub current: bool,
}
