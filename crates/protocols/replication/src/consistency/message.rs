//! Messages between servers and clients.

use super::update::Update;
use netsplit_kit::dotted_versions::VersionSet;
use netsplit_kit::kv::{Op, RequestId, Response};
use serde::Serialize;
use std::rc::Rc;

/// A message.
#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Asks the sequencer to number an operation.
    Order {
        /// The client's request.
        origin: RequestId,
        /// The operation.
        op: Op,
    },
    /// Updates that the receiver might not have.
    Updates(Vec<Rc<Update>>),
    /// Lists the sender's updates and asks for any others.
    Have(VersionSet),
    /// A client's read or write.
    ClientRequest {
        /// Identifies the request, also when it is retried.
        origin: RequestId,
        /// The operation.
        op: Op,
        /// The updates that the server must apply first, if the client uses causal tokens.
        token: Option<VersionSet>,
    },
    /// The server's reply.
    ClientReply(Reply),
}

/// A server's reply to a client.
#[derive(Clone, Debug, Serialize)]
pub struct Reply {
    /// The request that it answers.
    pub origin: RequestId,
    /// Whether that request is a read.
    pub is_read: bool,
    /// The write that a read has found.
    pub found: Option<Rc<Update>>,
    /// The updates that the server has applied.
    pub token: VersionSet,
}

impl Reply {
    /// The value that a read has found.
    pub fn value(&self) -> Response {
        self.found.as_ref().and_then(|update| update.op.value.clone())
    }
}
