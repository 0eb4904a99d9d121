//! How messages are displayed: their styles, labels and inspector fields, which use the paper's names.

use crate::raft::disk::Entry;
use crate::raft::message::{
    AppendEntriesRequest, AppendEntriesResponse, InstallSnapshot, Message, VoteRequest,
};
use netsplit_kit::client::{Answer, request_fields};
use netsplit_sim::{Epoch, InspectorField, Label, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

/// Converts a term to an `Epoch` for display.
pub fn term_epoch(term: u64) -> Epoch {
    Epoch { word: msg!("term"), mark: "T", number: term }
}

/// Converts a number for display, treating 0 as absent.
fn some(number: u64) -> Value {
    Some(number).filter(|number| *number > 0).into()
}

fn consent(yes: bool) -> (MessageRole, Tone) {
    if yes { (MessageRole::Reply, Tone::Good) } else { (MessageRole::Rejection, Tone::Bad) }
}

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, (form, tone)) = match self {
            Message::RequestVote(_) => {
                (Label::untranslated("RequestVote"), (MessageRole::Request, Tone::Candidate))
            }
            Message::RequestVoteReply { vote_granted, .. } => {
                (label!("RequestVote reply"), consent(*vote_granted))
            }
            Message::PreVote(_) => (Label::untranslated("PreVote"), (MessageRole::Request, Tone::Candidate)),
            Message::PreVoteReply { vote_granted, .. } => (label!("PreVote reply"), consent(*vote_granted)),
            Message::AppendEntries(_) => {
                (Label::untranslated("AppendEntries"), (MessageRole::Request, Tone::Lead))
            }
            Message::AppendEntriesReply(reply) => (label!("AppendEntries reply"), consent(reply.success)),
            Message::ClientRequest { .. } => {
                (Label::untranslated("ClientRequest"), (MessageRole::Request, Tone::Client))
            }
            Message::ClientReply { answer, .. } => {
                (Label::untranslated("ClientReply"), consent(matches!(answer, Answer::Done(_))))
            }
            Message::TimeoutNow { .. } => {
                (Label::untranslated("TimeoutNow"), (MessageRole::Request, Tone::Lead))
            }
            Message::InstallSnapshot(_) => {
                (Label::untranslated("InstallSnapshot"), (MessageRole::Request, Tone::Lead))
            }
            Message::InstallSnapshotReply { .. } => (label!("InstallSnapshot reply"), consent(true)),
        };
        let routine = match self {
            Message::AppendEntries(append) => append.entries.is_empty(),
            Message::AppendEntriesReply(reply) => reply.success && reply.match_index == reply.prev_log_index,
            _ => false,
        };
        MessageStyle { kind, form, tone, routine }
    }

    fn label(&self) -> String {
        match self {
            Message::RequestVote(VoteRequest { transfer: true, term, .. }) => {
                t!("RequestVote T{term} (transfer)", term)
            }
            Message::RequestVote(candidacy) => format!("RequestVote T{}", candidacy.term),
            Message::RequestVoteReply { vote_granted: true, .. } => t!("vote granted").to_owned(),
            Message::RequestVoteReply { term, .. } => t!("vote refused, T{term}", term),
            Message::PreVote(candidacy) => format!("PreVote T{}", candidacy.term),
            Message::PreVoteReply { vote_granted: true, .. } => t!("would vote").to_owned(),
            Message::PreVoteReply { term, .. } => t!("wouldn't vote, T{term}", term),
            Message::AppendEntries(append) if append.entries.is_empty() => {
                format!("AppendEntries T{}", append.term)
            }
            Message::AppendEntries(append) => {
                format!("AppendEntries T{} +{}", append.term, append.entries.len())
            }
            Message::AppendEntriesReply(reply) => reply.label(),
            Message::ClientRequest { op, .. } => op.to_string(),
            Message::ClientReply { answer, .. } => answer.label(),
            Message::TimeoutNow { term, .. } => format!("TimeoutNow T{term}"),
            Message::InstallSnapshot(InstallSnapshot { term, snapshot, .. }) => {
                t!("InstallSnapshot T{term} up to {index}", term, index = snapshot.last_included_index)
            }
            Message::InstallSnapshotReply { term, last_included_index, .. } => {
                t!("received up to {index}, T{term}", index = last_included_index, term)
            }
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::RequestVote(candidacy) | Message::PreVote(candidacy) => candidacy.fields(),
            Message::RequestVoteReply { term, vote_granted } => {
                vec![("term", Value::Epoch(term_epoch(*term))), ("voteGranted", Value::Bool(*vote_granted))]
            }
            Message::PreVoteReply { term, for_term, vote_granted } => vec![
                ("term", Value::Epoch(term_epoch(*term))),
                (msg!("for term"), Value::Epoch(term_epoch(*for_term))),
                ("voteGranted", Value::Bool(*vote_granted)),
            ],
            Message::AppendEntries(append) => append.fields(),
            Message::AppendEntriesReply(reply) => reply.fields(),
            Message::ClientRequest { origin, op } => request_fields(*origin, op),
            Message::ClientReply { origin, answer } => answer.fields(*origin),
            Message::InstallSnapshot(install) => install.fields(),
            Message::InstallSnapshotReply { term, last_included_index, round } => vec![
                ("term", Value::Epoch(term_epoch(*term))),
                ("lastIncludedIndex", (*last_included_index).into()),
                (msg!("round"), some(*round)),
            ],
            Message::TimeoutNow { term, leader_id } => {
                vec![("term", Value::Epoch(term_epoch(*term))), ("leaderId", (*leader_id).into())]
            }
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}

impl VoteRequest {
    fn fields(&self) -> Vec<(&'static str, Value)> {
        vec![
            ("term", Value::Epoch(term_epoch(self.term))),
            ("candidateId", self.candidate_id.into()),
            ("lastLogIndex", self.last_log_index.into()),
            ("lastLogTerm", Value::Epoch(term_epoch(self.last_log_term))),
            ("leadershipTransfer", Value::Bool(self.transfer)),
        ]
    }
}

impl InstallSnapshot {
    fn fields(&self) -> Vec<(&'static str, Value)> {
        let pairs = self.snapshot.store.iter().map(|(key, value)| (key.into(), value.into()));
        vec![
            ("term", Value::Epoch(term_epoch(self.term))),
            ("leaderId", self.leader_id.into()),
            ("lastIncludedIndex", self.snapshot.last_included_index.into()),
            ("lastIncludedTerm", Value::Epoch(term_epoch(self.snapshot.last_included_term))),
            ("data", Value::Map(pairs.collect())),
            (msg!("round"), some(self.round)),
        ]
    }
}

impl AppendEntriesRequest {
    fn fields(&self) -> Vec<(&'static str, Value)> {
        let entry = |entry: &Entry| Value::Text(format!("T{} {}", entry.term, entry.command));
        vec![
            ("term", Value::Epoch(term_epoch(self.term))),
            ("leaderId", self.leader_id.into()),
            ("prevLogIndex", self.prev_log_index.into()),
            ("prevLogTerm", Value::Epoch(term_epoch(self.prev_log_term))),
            ("entries[]", Value::List(self.entries.iter().map(entry).collect())),
            ("leaderCommit", self.leader_commit.into()),
            (msg!("round"), some(self.round)),
        ]
    }
}

impl AppendEntriesResponse {
    fn label(&self) -> String {
        if self.success {
            t!("matches up to {index}", index = self.match_index)
        } else {
            t!("rejected, T{term}", term = self.term)
        }
    }

    fn fields(&self) -> Vec<(&'static str, Value)> {
        vec![
            ("term", Value::Epoch(term_epoch(self.term))),
            ("success", Value::Bool(self.success)),
            ("prevLogIndex", self.prev_log_index.into()),
            ("matchIndex", self.match_index.into()),
            ("conflictIndex", self.conflict_index.into()),
            (msg!("round"), some(self.round)),
        ]
    }
}
