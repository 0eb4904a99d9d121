//! How messages are displayed: their styles, labels and inspector fields, which use the paper's names.

use crate::raft::disk::Entry;
use crate::raft::message::{InstallSnapshot, Message, VoteRequest};
use netsplit_kit::client::request_fields;
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::RequestVote(candidacy) => request("RequestVote", Tone::Candidate),
        label: if candidacy.transfer {
            t!("RequestVote T{term} (transfer)", term = candidacy.term)
        } else {
            format!("RequestVote T{}", candidacy.term)
        },
        fields: [vote_request_fields(candidacy)];
    Message::RequestVoteReply { term, vote_granted } =>
        reply(label!("RequestVote reply"), Tone::Good).rejection_if(!vote_granted),
        label: if *vote_granted { t!("vote granted").to_owned() } else { t!("vote refused, T{term}", term) },
        fields: ["term" => term_epoch(*term), "voteGranted" => vote_granted];
    Message::PreVote(candidacy) => request("PreVote", Tone::Candidate),
        label: format!("PreVote T{}", candidacy.term),
        fields: [vote_request_fields(candidacy)];
    Message::PreVoteReply { term, for_term, vote_granted } =>
        reply(label!("PreVote reply"), Tone::Good).rejection_if(!vote_granted),
        label: if *vote_granted { t!("would vote").to_owned() } else { t!("wouldn't vote, T{term}", term) },
        fields: [
            "term" => term_epoch(*term),
            msg!("for term") => term_epoch(*for_term),
            "voteGranted" => vote_granted,
        ];
    Message::AppendEntries(append) =>
        request("AppendEntries", Tone::Lead).routine_if(append.entries.is_empty()),
        label: match append.entries.len() {
            0 => format!("AppendEntries T{}", append.term),
            count => format!("AppendEntries T{} +{count}", append.term),
        },
        fields: [
            "term" => term_epoch(append.term),
            "leaderId" => append.leader_id,
            "prevLogIndex" => append.prev_log_index,
            "prevLogTerm" => term_epoch(append.prev_log_term),
            "entries[]" => Value::list(append.entries.iter().map(describe)),
            "leaderCommit" => append.leader_commit,
            msg!("round") => unless_zero(append.round),
        ];
    Message::AppendEntriesReply(reply) => reply(label!("AppendEntries reply"), Tone::Good)
        .rejection_if(!reply.success)
        .routine_if(reply.success && reply.match_index == reply.prev_log_index),
        label: if reply.success {
            t!("matches up to {index}", index = reply.match_index)
        } else {
            t!("rejected, T{term}", term = reply.term)
        },
        fields: [
            "term" => term_epoch(reply.term),
            "success" => reply.success,
            "prevLogIndex" => reply.prev_log_index,
            "matchIndex" => reply.match_index,
            "conflictIndex" => reply.conflict_index,
            msg!("round") => unless_zero(reply.round),
        ];
    Message::ClientRequest { origin, op } => request("ClientRequest", Tone::Client),
        label: op.to_string(),
        fields: [request_fields(*origin, op)];
    Message::ClientReply { origin, answer } =>
        reply("ClientReply", Tone::Good).rejection_if(answer.is_rejection()),
        label: answer.label(),
        fields: [answer.fields(*origin)];
    Message::TimeoutNow { term, leader_id } => request("TimeoutNow", Tone::Lead),
        label: format!("TimeoutNow T{term}"),
        fields: ["term" => term_epoch(*term), "leaderId" => leader_id];
    Message::InstallSnapshot(InstallSnapshot { term, leader_id, snapshot, round }) =>
        request("InstallSnapshot", Tone::Lead),
        label: t!("InstallSnapshot T{term} up to {index}", term, index = snapshot.last_included_index),
        fields: [
            "term" => term_epoch(*term),
            "leaderId" => leader_id,
            "lastIncludedIndex" => snapshot.last_included_index,
            "lastIncludedTerm" => term_epoch(snapshot.last_included_term),
            "data" => Value::map(snapshot.store.iter()),
            msg!("round") => unless_zero(*round),
        ];
    Message::InstallSnapshotReply { term, last_included_index, round } =>
        reply(label!("InstallSnapshot reply"), Tone::Good),
        label: t!("received up to {index}, T{term}", index = last_included_index, term),
        fields: [
            "term" => term_epoch(*term),
            "lastIncludedIndex" => last_included_index,
            msg!("round") => unless_zero(*round),
        ];
}

pub fn term_epoch(term: u64) -> Epoch {
    Epoch { word: msg!("term"), mark: "T", number: term }
}

fn unless_zero(number: u64) -> Option<u64> {
    (number > 0).then_some(number)
}

fn describe(entry: &Entry) -> String {
    format!("T{} {}", entry.term, entry.command)
}

fn vote_request_fields(candidacy: &VoteRequest) -> Vec<InspectorField> {
    fields![
        "term" => term_epoch(candidacy.term),
        "candidateId" => candidacy.candidate_id,
        "lastLogIndex" => candidacy.last_log_index,
        "lastLogTerm" => term_epoch(candidacy.last_log_term),
        "leadershipTransfer" => candidacy.transfer,
    ]
}
