//! The messages that servers and clients exchange.

use super::disk::Entry;
use netsplit_kit::client::Answer;
use netsplit_kit::kv::{Op, RequestId};
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Phase 1a: asks for a promise that covers `slot` and all later slots.
    Prepare {
        n: u64,
        /// The first slot whose chosen command the sender hasn't learned.
        slot: u64,
    },
    /// Phase 1b: a single reply that covers all the requested slots.
    Promise(Promise),
    /// Phase 2a: asks the receiver to accept a proposal for one slot.
    Accept {
        slot: u64,
        /// The command and its proposal number.
        entry: Entry,
    },
    /// Phase 2b: the sender has accepted the proposal.
    Accepted {
        /// The number of the accepted proposal.
        n: u64,
        slot: u64,
    },
    /// Rejects a request because the sender has promised a higher number.
    Refusal {
        /// The proposal number that is refused.
        n: u64,
        /// The higher number that the sender has promised.
        promised: u64,
    },
    /// Announces the commands chosen for one or more consecutive slots.
    Decision {
        /// The slot of the first entry.
        slot: u64,
        /// The chosen commands, in slot order.
        entries: Vec<Entry>,
    },
    /// The leader's periodic heartbeat.
    Heartbeat {
        /// The leader's proposal number.
        n: u64,
        /// The first slot whose chosen command the leader hasn't learned.
        slot: u64,
    },
    /// A catch-up request for the commands chosen from `slot` on.
    Lacks {
        /// The first slot that the sender is missing.
        slot: u64,
    },
    ClientRequest {
        /// Identifies the client and its request.
        origin: RequestId,
        op: Op,
    },
    ClientReply {
        /// The request that this reply answers.
        origin: RequestId,
        /// The result, or a notice that the server isn't the leader.
        answer: Answer,
    },
}

/// An acceptor's promise, which covers `slot` and all later slots.
#[derive(Clone, Debug, Serialize)]
pub struct Promise {
    /// The promised proposal number.
    pub n: u64,
    /// The first slot that the prepare request asked about.
    pub slot: u64,
    /// The commands that the acceptor has learned for consecutive slots, starting at `slot`.
    pub chosen: Vec<Entry>,
    /// The acceptor's accepted or chosen proposals for the slots after those in `chosen`, each with its slot.
    pub accepted: Vec<(u64, Entry)>,
}
