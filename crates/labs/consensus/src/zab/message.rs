//! The protocol's messages, named as in the paper.

use super::disk::{History, Transaction, Zxid};
use super::election::Vote;
use netsplit_kit::client::Answer;
use netsplit_kit::kv::{Op, RequestId};
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Election: announces the sender's vote.
    Notification {
        /// The sender's election round.
        round: u64,
        vote: Vote,
    },
    /// Phase 1: a follower reports the last epoch that it promised.
    CEpoch {
        /// The follower's last promised epoch, `f.p`.
        accepted_epoch: u64,
    },
    /// Phase 1: the prospective leader proposes a new epoch.
    NewEpoch {
        /// The proposed epoch, `e′`.
        epoch: u64,
    },
    /// Phase 1: the follower promises the new epoch and reports its history.
    AckEpoch {
        /// The epoch being promised.
        epoch: u64,
        /// Whether the follower had already promised this epoch, in which case it doesn't count towards the
        /// majority.
        again: bool,
        /// The follower's current epoch, `f.a`.
        current_epoch: u64,
        /// The follower's history, `h_f`.
        history: History,
    },
    /// Phase 2: the prospective leader proposes the new epoch's initial history.
    NewLeader {
        /// The new epoch, `e′`.
        epoch: u64,
        /// The initial history, `I_e′`.
        history: History,
    },
    /// Phase 2: the follower has accepted the initial history.
    AckLeader {
        /// The new epoch, `e′`.
        epoch: u64,
        /// The length of the accepted history.
        length: u64,
    },
    /// Phase 2: a quorum has accepted the initial history, so the follower can deliver it.
    CommitLeader {
        /// The new epoch, `e′`.
        epoch: u64,
        /// How many transactions can be delivered.
        length: u64,
    },
    /// Phase 3: the leader proposes a transaction.
    Propose {
        /// The transaction's index in the history.
        index: u64,
        transaction: Transaction,
    },
    /// Phase 3: the follower has accepted a transaction.
    Ack {
        /// The leader's epoch, `e′`.
        epoch: u64,
        /// The accepted transaction's index in the history.
        index: u64,
    },
    /// Phase 3: the follower can deliver all transactions up to `index`.
    Commit {
        /// The leader's epoch, `e′`.
        epoch: u64,
        /// The committed transaction's index in the history.
        index: u64,
    },
    /// The leader's heartbeat.
    Ping {
        /// The leader's epoch, `e′`.
        epoch: u64,
        /// Whether the leader regards the receiver as a follower. If not, the channel between them has
        /// broken.
        is_known: bool,
    },
    /// A follower's reply to a heartbeat.
    Pong,
    /// A follower forwards a client's request to the leader.
    Forward {
        /// The id of the client's request.
        origin: RequestId,
        op: Op,
    },
    /// A follower asks the leader how far it must catch up before answering a read.
    Sync {
        /// The id of the read that is waiting.
        origin: RequestId,
    },
    /// The leader's reply to `Sync`.
    Synced {
        /// The id of the read that is waiting.
        origin: RequestId,
        /// The index up to which the follower must deliver the history before answering.
        index: u64,
    },
    ClientRequest {
        /// The id of the request.
        origin: RequestId,
        op: Op,
        /// The last transaction that the client has seen.
        last_zxid: Zxid,
    },
    ClientReply {
        /// The id of the request being answered.
        origin: RequestId,
        /// The outcome of the request.
        answer: Answer,
        /// The last transaction that the server has delivered.
        zxid: Zxid,
    },
}
