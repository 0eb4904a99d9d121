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
        /// The history index of the first update in `entries`.
        first: u64,
        /// The index of the last update that the tail is known to have.
        stable: u64,
        entries: Vec<Entry<Update>>,
    },
    /// Confirms that the tail has every update up to `index`. Acks travel back along the chain to the head.
    Ack {
        /// The link's number.
        link: u64,
        /// The index of the last update that has reached the tail.
        index: u64,
        /// The length of the sender's history.
        has: u64,
    },
    /// A server's heartbeat to the master.
    Status(Status),
    /// The master's reply to a heartbeat: a promise not to replace the server until this lease has expired.
    Lease {
        /// When the lease expires, by the server's clock.
        until: Micros,
        /// The incarnation that gets the lease. The master removes a restarted server without waiting for its lease.
        incarnation: u64,
    },
    /// The master gives a server a new predecessor.
    Predecessor {
        /// The incarnation of the server that this message is meant for.
        incarnation: u64,
        /// The new link's number.
        link: u64,
        /// The predecessor, or `None` for the head.
        node: Option<NodeId>,
        /// Whether the server is rejoining at the end of the chain, with an empty history.
        anew: bool,
    },
    /// The master gives a server a new successor.
    Successor {
        /// The incarnation of the server that this message is meant for.
        incarnation: u64,
        /// The new link's number.
        link: u64,
        /// The successor, or `None` for the tail.
        node: Option<NodeId>,
        /// The length of the successor's history.
        has: u64,
    },
    /// A client asks the master for the ends of the chain.
    Where,
    /// The master tells a client the current head and tail.
    Ends(ChainEnds),
    ClientRequest {
        origin: RequestId,
        op: Op,
        /// How many times the request has been forwarded. Without a limit, servers that disagree about the
        /// chain could forward it for ever.
        passed: u64,
    },
    ClientReply {
        origin: RequestId,
        /// The value that was read, if any.
        response: Response,
    },
}

/// The contents of a server's heartbeat.
#[derive(Clone, Debug, Serialize)]
pub struct Status {
    /// When the heartbeat was sent, by the server's clock.
    pub at: Micros,
    pub incarnation: u64,
    /// The number of the link from the server's predecessor, or 0 if the server isn't in the chain.
    pub before: u64,
    /// The number of the link to the server's successor.
    pub after: u64,
    /// The length of the server's history.
    pub has: u64,
    /// Whether the server has caught up since it joined.
    pub current: bool,
}
