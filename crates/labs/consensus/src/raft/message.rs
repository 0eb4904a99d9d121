//! The messages that nodes exchange: a request and a reply for each RPC in Figure 2.
//!
//! An RPC layer would match each reply to its request. These messages are datagrams, so each reply has to say
//! which request it answers.

use super::disk::Entry;
use super::snapshot::Snapshot;
use netsplit_kit::client::Answer;
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::NodeId;
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Asks for a vote (§5.2, §5.4.1).
    RequestVote(VoteRequest),
    RequestVoteReply {
        /// The voter's current term. A candidate with a lower term reverts to follower.
        term: u64,
        vote_granted: bool,
    },
    /// Asks whether the receiver would grant a vote (dissertation, §9.6). `term` is the term in which the
    /// sender would be a candidate.
    PreVote(VoteRequest),
    PreVoteReply {
        /// The voter's current term. A candidate with a lower term reverts to follower.
        term: u64,
        /// The term that the pre-vote request asked about.
        for_term: u64,
        /// Whether the sender would vote for the candidate.
        vote_granted: bool,
    },
    /// Replicates log entries (§5.3), and doubles as the heartbeat (§5.2).
    AppendEntries(AppendEntriesRequest),
    AppendEntriesReply(AppendEntriesResponse),
    /// A client's request (§8).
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
    /// Leadership transfer: tells the receiver to start an election immediately (dissertation, §3.10).
    TimeoutNow {
        /// The leader's term.
        term: u64,
        /// The leader that is handing over.
        leader_id: NodeId,
    },
    /// Sends a snapshot to a follower when the leader has already discarded entries that the follower needs
    /// (dissertation, Figure 5.3).
    InstallSnapshot(InstallSnapshot),
    InstallSnapshotReply {
        /// The follower's current term. A leader with a lower term steps down.
        term: u64,
        /// The last index of the snapshot that this reply acknowledges.
        last_included_index: u64,
        /// The heartbeat round of the request.
        round: u64,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct VoteRequest {
    /// The term that the candidate wants to lead.
    pub term: u64,
    pub candidate_id: NodeId,
    /// The index of the candidate's last log entry (§5.4.1).
    pub last_log_index: u64,
    /// The term of the candidate's last log entry (§5.4.1).
    pub last_log_term: u64,
    /// Whether the leader asked for this election. If so, voters consider the request even though they have
    /// recently heard from that leader (dissertation, §4.2.3).
    pub transfer: bool,
}

#[derive(Clone, Debug, Serialize)]
pub struct AppendEntriesRequest {
    /// The leader's term.
    pub term: u64,
    /// The leader's ID, so that followers can redirect clients.
    pub leader_id: NodeId,
    /// The index of the entry just before the new entries. The two logs must match at this index.
    pub prev_log_index: u64,
    pub prev_log_term: u64,
    /// The entries to append. Empty in a heartbeat.
    pub entries: Vec<Entry>,
    pub leader_commit: u64,
    /// The heartbeat round that this request belongs to, or 0 if there is none. Rounds are used for reads
    /// (dissertation, §6.4).
    pub round: u64,
}

impl AppendEntriesRequest {
    /// Returns the index up to which the two logs match once the follower has accepted this request.
    pub fn last_index(&self) -> u64 {
        self.prev_log_index + self.entries.len() as u64
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct AppendEntriesResponse {
    /// The follower's current term. A leader with a lower term steps down.
    pub term: u64,
    /// Whether the follower accepted the request. It does so only if the request's term is current and the
    /// entry at `prev_log_index` matches.
    pub success: bool,
    /// The request's `prevLogIndex`, which identifies the request that this reply answers.
    pub prev_log_index: u64,
    /// On success, the index up to which both logs are now known to match.
    pub match_index: u64,
    /// On a mismatch, the first index of the conflicting term, or the index after the follower's last entry
    /// if its log is too short (the optimisation at the end of §5.3).
    pub conflict_index: u64,
    /// The heartbeat round of the request.
    pub round: u64,
}

#[derive(Clone, Debug, Serialize)]
pub struct InstallSnapshot {
    /// The leader's term.
    pub term: u64,
    /// The leader's ID, so that followers can redirect clients.
    pub leader_id: NodeId,
    /// The whole snapshot, which isn't split into chunks.
    pub snapshot: Rc<Snapshot>,
    /// The heartbeat round that this request belongs to.
    pub round: u64,
}

impl Message {
    /// Returns the sender's current term, if the message carries one.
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
            // A `PreVote` carries a proposed term rather than the sender's current one, and clients have no
            // term.
            Message::PreVote(_) | Message::ClientRequest { .. } | Message::ClientReply { .. } => None,
        }
    }
}
