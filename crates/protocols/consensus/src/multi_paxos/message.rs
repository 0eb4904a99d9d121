//! What nodes say to each other.

use super::disk::Entry;
use netsplit_kit::client::Answer;
use netsplit_kit::kv::{Op, RequestId};
use serde::Serialize;

/// A message.
#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Phase 1a for all slots from this one on: promise me this number.
    Prepare {
        /// The number.
        n: u64,
        /// The first slot of which the sender does not know what was chosen.
        slot: u64,
    },
    /// Phase 1b: one answer for all those slots.
    Promise(Promise),
    /// Phase 2a: accept this in that slot.
    Accept {
        /// The slot.
        slot: u64,
        /// The command, and the proposal's number.
        entry: Entry,
    },
    /// Phase 2b: it has accepted it.
    Accepted {
        /// The proposal's number.
        n: u64,
        /// The slot.
        slot: u64,
    },
    /// Neither: somebody else has come with a higher number.
    Refusal {
        /// What is refused.
        n: u64,
        /// What was promised.
        promised: u64,
    },
    /// These commands were chosen, for this slot and those after it.
    Decision {
        /// The slot of the first.
        slot: u64,
        /// The commands.
        entries: Vec<Entry>,
    },
    /// The leader is there.
    Heartbeat {
        /// Its number.
        n: u64,
        /// The first slot of which it does not know what was chosen.
        slot: u64,
    },
    /// The sender does not know what was chosen from this slot on.
    Lacks {
        /// The slot.
        slot: u64,
    },
    /// A client's request.
    ClientRequest {
        /// Which of the client's requests.
        origin: RequestId,
        /// What is asked.
        op: Op,
    },
    /// Answers it.
    ClientReply {
        /// Which request is answered.
        origin: RequestId,
        /// How.
        answer: Answer,
    },
}

/// An acceptor's promise, for all slots from one on.
#[derive(Clone, Debug, Serialize)]
pub struct Promise {
    /// The number that it promises.
    pub n: u64,
    /// The slot that was asked from.
    pub slot: u64,
    /// What it knows to be chosen, from there on.
    pub chosen: Vec<Entry>,
    /// What it has accepted besides, by slot.
    pub accepted: Vec<(u64, Entry)>,
}
