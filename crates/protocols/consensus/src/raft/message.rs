//! What nodes say to each other: the RPCs of Figure 2, each as a request and a reply.
//!
//! An RPC knows which request a reply answers. A datagram does not, so a reply here says it itself.

use super::disk::{Entry, LogCommand};
use super::snapshot::Snapshot;
use netsplit_kit::client::Answer;
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::NodeId;
use serde::Serialize;
use std::rc::Rc;

/// A message.
#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Asks for a vote (§5.2, §5.4.1).
    RequestVote(VoteRequest),
    /// Answers it.
    RequestVoteReply {
        /// The voter's term. If it is higher, the candidate gives up.
        term: u64,
        /// Whether the candidate has its vote.
        vote_granted: bool,
    },
    /// Asks whether a vote would be given (dissertation, §9.6); `term` is the term that would be stood in.
    PreVote(VoteRequest),
    /// Answers it.
    PreVoteReply {
        /// The voter's term. If it is higher, the candidate gives up.
        term: u64,
        /// The term that was asked about.
        for_term: u64,
        /// Whether it would vote for the candidate.
        vote_granted: bool,
    },
    /// Replicates entries (§5.3); also used as heartbeat (§5.2).
    AppendEntries(AppendEntriesRequest),
    /// Answers it.
    AppendEntriesReply(AppendEntriesResponse),
    /// A client's request (§8).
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
    /// Leadership transfer: the receiver stands at once (dissertation, §3.10).
    TimeoutNow {
        /// Leader's term.
        term: u64,
        /// The leader that hands over.
        leader_id: NodeId,
    },
    /// Replaces the log of a follower that lags too far behind (dissertation, Figure 5.3).
    InstallSnapshot(InstallSnapshot),
    /// Answers it.
    InstallSnapshotReply {
        /// The follower's term. If it is higher, the leader steps down.
        term: u64,
        /// Which snapshot is answered.
        last_included_index: u64,
        /// The request's round.
        round: u64,
    },
}

/// The arguments of `RequestVote`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct VoteRequest {
    /// The term that the candidate wants to lead.
    pub term: u64,
    /// The candidate.
    pub candidate_id: NodeId,
    /// Where the candidate's log ends (§5.4.1).
    pub last_log_index: u64,
    /// The term of its last entry (§5.4.1).
    pub last_log_term: u64,
    /// Whether the leader itself wants this election: then voters heed it although they hear from that leader
    /// (dissertation, §4.2.3).
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub transfer: bool,
}

/// The arguments of `AppendEntries`.
#[derive(Clone, Debug, Serialize)]
pub struct AppendEntriesRequest {
    /// Leader's term.
    pub term: u64,
    /// Who leads: followers send clients there.
    pub leader_id: NodeId,
    /// The index just before the new entries, where both logs must agree.
    pub prev_log_index: u64,
    /// Term of that entry.
    pub prev_log_term: u64,
    /// The new entries; none in a heartbeat.
    pub entries: Vec<Entry>,
    /// Up to where the leader has committed.
    pub leader_commit: u64,
    /// The round of heartbeats that it belongs to, for reads (dissertation, §6.4); 0 = none.
    #[serde(skip_serializing_if = "is_zero")]
    pub round: u64,
}

impl AppendEntriesRequest {
    /// The index of the last entry that the receiver's log shares with the leader's when it has obeyed.
    pub fn last_index(&self) -> u64 {
        self.prev_log_index + self.entries.len() as u64
    }
}

/// The results of `AppendEntries`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct AppendEntriesResponse {
    /// The follower's term. If it is higher, the leader steps down.
    pub term: u64,
    /// Whether the follower has the entry before the new ones, so that it could take them.
    pub success: bool,
    /// The request's prevLogIndex: which request is answered.
    pub prev_log_index: u64,
    /// On success, the last index that is now the same in both logs.
    pub match_index: u64,
    /// On a mismatch, the first index of the term in conflict (§5.3, the optimisation on its last page).
    pub conflict_index: u64,
    /// The request's round.
    #[serde(skip_serializing_if = "is_zero")]
    pub round: u64,
}

/// The arguments of `InstallSnapshot`.
#[derive(Clone, Debug, Serialize)]
pub struct InstallSnapshot {
    /// Leader's term.
    pub term: u64,
    /// Who leads: followers send clients there.
    pub leader_id: NodeId,
    /// The snapshot, whole.
    pub snapshot: Rc<Snapshot>,
    /// The round of heartbeats that it belongs to.
    pub round: u64,
}

impl Message {
    /// The sender's term, which the receiver compares with its own.
    pub fn term(&self) -> Option<u64> {
        match self {
            Message::RequestVote(candidacy) => Some(candidacy.term),
            Message::AppendEntries(append) => Some(append.term),
            Message::AppendEntriesReply(reply) => Some(reply.term),
            Message::RequestVoteReply { term, .. }
            | Message::PreVoteReply { term, .. }
            | Message::InstallSnapshotReply { term, .. }
            | Message::TimeoutNow { term, .. } => Some(*term),
            Message::InstallSnapshot(install) => Some(install.term),
            // A PreVote names a term that nobody stands in yet; clients have none.
            Message::PreVote(_) | Message::ClientRequest { .. } | Message::ClientReply { .. } => None,
        }
    }
}

/// What is 0 is left out of the digest: so runs that don't use it keep the digest that they always had.
#[cfg_attr(
    target_pointer_width = "64",
    expect(clippy::trivially_copy_pass_by_ref, reason = "serde asks like this")
)]
pub(super) fn is_zero(number: &u64) -> bool {
    *number == 0
}
