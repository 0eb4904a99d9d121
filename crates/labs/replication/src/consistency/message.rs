//! Messages between servers and clients.

use super::update::Update;
use netsplit_kit::dotted_versions::VersionSet;
use netsplit_kit::kv::{Op, RequestId, Response};
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Asks the sequencer to number an operation.
    Order {
        origin: RequestId,
        op: Op,
    },
    /// Updates that the receiver might not have.
    Updates(Vec<Rc<Update>>),
    /// Lists the updates that the sender has, and requests any that are missing.
    Have(VersionSet),
    ClientRequest {
        /// The id of the request, which stays the same across retries.
        origin: RequestId,
        op: Op,
        /// The updates that the server must apply first, if the client uses causal tokens.
        token: Option<VersionSet>,
    },
    ClientReply(Reply),
}

#[derive(Clone, Debug, Serialize)]
pub struct Reply {
    pub origin: RequestId,
    pub is_read: bool,
    /// For a read, the write whose value is returned.
    pub found: Option<Rc<Update>>,
    /// The updates that the server has applied.
    pub token: VersionSet,
}

impl Reply {
    /// Returns the value that was read, if any.
    pub fn value(&self) -> Response {
        self.found.as_ref().and_then(|update| update.op.value.clone())
    }
}
