//! The messages that leaders and clients exchange.

use super::write::Write;
use netsplit_kit::client::Answer;
use netsplit_kit::dotted_versions::VersionSet;
use netsplit_kit::kv::{Op, RequestId};
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Writes that the receiver might not have yet.
    Writes(Vec<Rc<Write>>),
    /// An anti-entropy request: asks for any writes that the sender's version vector doesn't cover.
    Have(VersionSet),
    ClientRequest {
        /// Identifies the request across retries.
        origin: RequestId,
        op: Op,
    },
    ClientReply {
        origin: RequestId,
        answer: Answer,
    },
}
