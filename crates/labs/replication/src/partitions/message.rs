//! The messages that servers and clients exchange.

use netsplit_kit::dotted_versions::Siblings;
use netsplit_kit::kv::{Op, RequestId, Response};
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Phase 1: asks for the receiver's version of a key.
    Query {
        /// The sender's round number.
        round: u32,
        key: Rc<str>,
    },
    /// The reply to a query.
    Found {
        /// The round number from the query.
        round: u32,
        /// The sender's version, if it has one.
        stored: Siblings,
    },
    /// Phase 2: asks the receiver to store a version, unless it has a later one.
    Store {
        /// The sender's round number.
        round: u32,
        key: Rc<str>,
        stored: Siblings,
    },
    /// Acknowledges a `Store`.
    Stored {
        /// The round number from the `Store`.
        round: u32,
    },
    /// A write that the sender has accepted without coordination.
    New(Rc<str>, Siblings),
    /// Anti-entropy: all of the sender's data.
    Spread(Vec<(Rc<str>, Siblings)>),
    ClientRequest {
        origin: RequestId,
        op: Op,
        /// The guarantee that the client asks for.
        level: Level,
    },
    ClientReply {
        origin: RequestId,
        answer: Answer,
    },
}

/// The consistency level of a single request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum Level {
    /// The level that the store's strategy provides.
    #[default]
    Default,
    /// A read from a single replica, regardless of the strategy, like Cassandra's `ONE` or a serializable
    /// read in etcd.
    Local,
}

#[derive(Clone, Debug, Serialize)]
pub enum Answer {
    Done(Response),
    /// The server couldn't reach a quorum.
    Refused {
        /// Whether the write can still take effect, because some servers have stored it.
        might_apply: bool,
    },
}
