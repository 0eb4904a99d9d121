//! The messages of leaders and clients.

use super::write::Write;
use netsplit_kit::client::Answer;
use netsplit_kit::dotted_versions::VersionSet;
use netsplit_kit::kv::{Op, RequestId};
use serde::Serialize;
use std::rc::Rc;

/// A message.
#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Writes that the receiver might not have yet.
    Writes(Vec<Rc<Write>>),
    /// The sender's version vector, which asks for any writes that it doesn't cover.
    Have(VersionSet),
    /// A client's read or write.
    ClientRequest {
        /// Identifies the request across retries.
        origin: RequestId,
        /// The operation.
        op: Op,
    },
    /// The leader's reply.
    ClientReply {
        /// The request that this replies to.
        origin: RequestId,
        /// The result.
        answer: Answer,
    },
}
