//! The protocol's messages.

use super::disk::Log;
use netsplit_kit::client::Answer;
use netsplit_kit::kv::{Op, RequestId, Update};
use netsplit_kit::log::Entry;
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// The primary sends a new update to a backup.
    Copy {
        /// The sender's view number.
        view: u64,
        /// The update's index in the log.
        index: u64,
        entry: Entry<Update>,
    },
    /// A backup confirms that it has every update up to `index`.
    Copied {
        /// The sender's view number.
        view: u64,
        /// The index of the last update confirmed.
        index: u64,
    },
    /// A heartbeat from the primary, which stops the backups from starting a view change.
    Heartbeat {
        /// The sender's view number.
        view: u64,
    },
    /// A backup has found a gap in its log and requests the primary's log.
    Missed {
        /// The sender's view number.
        view: u64,
    },
    /// A candidate starts a view change and asks for the receiver's log.
    TakeOver {
        /// The view that the candidate is trying to start.
        view: u64,
    },
    /// A server's whole log, sent either to a candidate or from the primary to a backup.
    State(State),
    /// Rejects a message whose view has been superseded.
    Refusal {
        /// The sender's view number, which is higher than that of the rejected message.
        view: u64,
    },
    ClientRequest {
        /// Identifies the request across retries.
        origin: RequestId,
        op: Op,
    },
    ClientReply {
        origin: RequestId,
        /// The result, or a redirect to the primary.
        answer: Answer,
        /// For a read, the write that produced the returned value. Only the monitors use this.
        #[serde(skip)]
        source: Option<RequestId>,
    },
}

/// A server's log, as sent in a view change or a state transfer.
#[derive(Clone, Debug, Serialize)]
pub struct State {
    /// The sender's current view.
    pub view: u64,
    /// The last view in which the log matched the primary's.
    pub copied: u64,
    pub log: Log,
}
