//! The messages of servers and clients.

use netsplit_kit::dotted_versions::Siblings;
use netsplit_kit::kv::{Op, RequestId, Response};
use serde::Serialize;
use std::rc::Rc;

/// A message.
#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Phase 1: asks for the receiver's version of a key.
    Query {
        /// The sender's round.
        round: u32,
        /// The key.
        key: Rc<str>,
    },
    /// The reply to a query.
    Found {
        /// The round that this replies to.
        round: u32,
        /// The sender's version, if it has one.
        stored: Siblings,
    },
    /// Phase 2: asks the receiver to store a version, unless it has a later one.
    Store {
        /// The sender's round.
        round: u32,
        /// The key.
        key: Rc<str>,
        /// The version to store.
        stored: Siblings,
    },
    /// Acknowledges a `Store`.
    Stored {
        /// The round that this replies to.
        round: u32,
    },
    /// A write that the sender has accepted without coordination.
    New(Rc<str>, Siblings),
    /// Anti-entropy: all of the sender's data.
    Spread(Vec<(Rc<str>, Siblings)>),
    /// A client's read or write.
    ClientRequest {
        /// Identifies the request.
        origin: RequestId,
        /// The operation.
        op: Op,
        /// The guarantee that the client asks for.
        level: Level,
    },
    /// The server's reply.
    ClientReply {
        /// The request that this replies to.
        origin: RequestId,
        /// The result.
        answer: Answer,
    },
}

/// The consistency level of a single request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum Level {
    /// Whatever the store's strategy guarantees.
    #[default]
    Default,
    /// A read from one replica, whatever the strategy: Cassandra's `ONE`, or a serializable read in etcd.
    Local,
}

/// The result of a request.
#[derive(Clone, Debug, Serialize)]
pub enum Answer {
    /// It succeeded, with this response.
    Done(Response),
    /// The server couldn't reach a quorum.
    Refused {
        /// Whether the write can still take effect, because some servers have stored it.
        might_apply: bool,
    },
}
