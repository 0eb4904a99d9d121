//! The protocol's messages.

use super::disk::Log;
use netsplit_kit::client::Answer;
use netsplit_kit::kv::{Op, RequestId, Update};
use netsplit_kit::log::Entry;
use serde::Serialize;

/// A message.
#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// The primary sends a new update to a backup.
    Copy {
        /// The sender's view.
        view: u64,
        /// The update's index in the log.
        index: u64,
        /// The update.
        entry: Entry<Update>,
    },
    /// A backup has every update up to this one.
    Copied {
        /// The view.
        view: u64,
        /// The index of that update.
        index: u64,
    },
    /// The primary is still running.
    Heartbeat {
        /// The view.
        view: u64,
    },
    /// A backup has found a gap in its log and asks for the primary's.
    Missed {
        /// The view.
        view: u64,
    },
    /// A candidate starts a view change and asks for the receiver's log.
    TakeOver {
        /// The view.
        view: u64,
    },
    /// A whole log, sent to a candidate or by a primary.
    State(State),
    /// The receiver's view has been superseded.
    Refusal {
        /// The newer view.
        view: u64,
    },
    /// A client's request.
    ClientRequest {
        /// Which of the client's requests.
        origin: RequestId,
        /// The operation.
        op: Op,
    },
    /// The reply to a client's request.
    ClientReply {
        /// Which request is answered.
        origin: RequestId,
        /// The result, or a redirection.
        answer: Answer,
        /// The write whose value a read returns. It's only there for the monitors.
        #[serde(skip)]
        source: Option<RequestId>,
    },
}

/// A server's log.
#[derive(Clone, Debug, Serialize)]
pub struct State {
    /// The view that it is sent in.
    pub view: u64,
    /// The last view in which the log matched the primary's.
    pub copied: u64,
    /// The updates.
    pub log: Log,
}
