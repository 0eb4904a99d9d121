//! What nodes say to each other, under the paper's names.

use super::disk::{History, Transaction, Zxid};
use super::election::Vote;
use netsplit_kit::client::Answer;
use netsplit_kit::kv::{Op, RequestId};
use serde::Serialize;

/// A message.
#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Election: whom the sender would have lead.
    Notification {
        /// How often it has looked for a leader.
        round: u64,
        /// Its vote.
        vote: Vote,
    },
    /// Phase 1: a follower says which epoch it has agreed to last.
    CEpoch {
        /// `f.p`.
        accepted_epoch: u64,
    },
    /// Phase 1: the leader proposes a later one.
    NewEpoch {
        /// `e′`.
        epoch: u64,
    },
    /// Phase 1: the follower agrees, and says what it has.
    AckEpoch {
        /// The epoch that it agrees to.
        epoch: u64,
        /// Whether it had agreed to it before, so that it does not count.
        again: bool,
        /// `f.a`.
        current_epoch: u64,
        /// `h_f`.
        history: History,
    },
    /// Phase 2: with this history the epoch begins.
    NewLeader {
        /// `e′`.
        epoch: u64,
        /// `I_e′`.
        history: History,
    },
    /// Phase 2: the follower has it.
    AckLeader {
        /// `e′`.
        epoch: u64,
        /// How many transactions there were.
        length: u64,
    },
    /// Phase 2: a quorum has it, and it can be delivered.
    CommitLeader {
        /// `e′`.
        epoch: u64,
        /// How many transactions can be delivered.
        length: u64,
    },
    /// Phase 3: accept this transaction.
    Propose {
        /// Its place in the history.
        index: u64,
        /// The transaction.
        transaction: Transaction,
    },
    /// Phase 3: it is accepted.
    Ack {
        /// `e′`.
        epoch: u64,
        /// Its place in the history.
        index: u64,
    },
    /// Phase 3: deliver everything up to this transaction.
    Commit {
        /// `e′`.
        epoch: u64,
        /// Its place in the history.
        index: u64,
    },
    /// The leader is there.
    Ping {
        /// `e′`.
        epoch: u64,
        /// Whether it knows the receiver as its follower. If it does not, the channel broke.
        is_known: bool,
    },
    /// A follower is there.
    Pong,
    /// A follower passes a client's request on.
    Forward {
        /// Which of the client's requests.
        origin: RequestId,
        /// What is asked.
        op: Op,
    },
    /// Tell me when I have everything that you have proposed so far.
    Sync {
        /// For which read.
        origin: RequestId,
    },
    /// Now you have.
    Synced {
        /// For which read.
        origin: RequestId,
        /// Up to which place the follower must have delivered the history.
        index: u64,
    },
    /// A client's request.
    ClientRequest {
        /// Which of the client's requests.
        origin: RequestId,
        /// What is asked.
        op: Op,
        /// The last transaction that the client has seen.
        last_zxid: Zxid,
    },
    /// Answers it.
    ClientReply {
        /// Which request is answered.
        origin: RequestId,
        /// How.
        answer: Answer,
        /// The last transaction that the server has delivered.
        zxid: Zxid,
    },
}
