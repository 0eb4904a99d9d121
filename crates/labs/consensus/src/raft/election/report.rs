//! Reports the steps of an election to the pseudocode and the story. Nothing here changes a server.

use super::Refusal;
use crate::raft::leases::uses_leases;
use crate::raft::message::VoteRequest;
use crate::raft::server::{Role, Server};
use crate::raft::{Context, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, Value, narrate, ran};

/// Explains why the server is about to start an election or to ask for pre-votes.
pub fn timeout(server: &Server, cx: &mut Context) {
    let term = cx.disk.current_term;
    match server.role {
        Role::Candidate { votes, answers } => {
            let configuration = Server::configuration(cx);
            let servers = configuration.all_members();
            let why = if configuration.is_majority(answers) { &story::SPLIT } else { &story::UNREACHED };
            narrate!(cx, why, votes.among(servers).count(), servers.count(), term);
            let how = if cx.config.prevote { &story::ASKS_AGAIN_FIRST } else { &story::STANDS_AGAIN };
            narrate!(cx, how, term + 1);
        }
        Role::PreCandidate { .. } => narrate!(cx, story::ASKS_AGAIN_FIRST, term + 1),
        Role::Follower | Role::Leader(_) if cx.config.prevote => {
            narrate!(cx, story::ASKS_FIRST, Value::Time(server.timeout), term + 1);
        }
        Role::Follower | Role::Leader(_) => narrate!(cx, story::STANDS),
    }
}

/// Reports each condition up to the one that failed. Call this before recording the vote, so that the
/// pseudocode shows the `votedFor` that was tested.
pub fn vote(candidacy: &VoteRequest, refusal: Option<Refusal>, cx: &mut Context) {
    let VoteRequest { term, candidate_id, last_log_index: index, last_log_term: last_term, .. } = *candidacy;
    ran!(cx, "on-request-vote", candidate_id);
    ran!(cx, "check-term", term, cx.disk.current_term);
    if refusal == Some(Refusal::StaleTerm) {
        return ran!(cx, "refuse" => story::REFUSES_TERM, candidate_id, term, cx.disk.current_term);
    }
    ran!(cx, "check-vote", cx.disk.voted_for);
    if refusal == Some(Refusal::AlreadyVoted) {
        return ran!(cx, "refuse" => story::REFUSES_VOTED, candidate_id, term, cx.disk.voted_for);
    }
    let own_term = cx.disk.log.last_term();
    let own_index = cx.disk.log.last_index();
    ran!(cx, "check-log", log_end(last_term, index), log_end(own_term, own_index));
    if refusal == Some(Refusal::LogBehind) {
        ran!(cx, "refuse" => story::REFUSES_LOG, candidate_id, own_term, own_index, last_term, index);
    } else {
        ran!(cx, "vote" => story::VOTES, candidate_id, term);
    }
}

fn log_end(term: u64, index: u64) -> String {
    format!("({term}, {index})")
}

pub fn elected(votes: Tally, cx: &mut Context) {
    let servers = Server::configuration(cx).all_members();
    narrate!(cx, story::ELECTED, cx.disk.current_term, votes.among(servers).count(), servers.count());
}

pub fn pre_vote(candidacy: &VoteRequest, has_leader: bool, is_electable: bool, cx: &mut Context) {
    let VoteRequest { term, candidate_id, .. } = *candidacy;
    ran!(cx, "on-pre-vote", term, candidate_id);
    if has_leader {
        ran!(cx, "has-leader" => story::WOULD_NOT, candidate_id, Value::Time(cx.config.timeout_min));
    } else {
        let answer = if is_electable { &story::WOULD_VOTE } else { &story::WOULD_NOT_LOG };
        ran!(cx, "pre-vote", cx.disk.current_term => answer, candidate_id, term);
    }
}

pub fn ignored(candidate: NodeId, cx: &mut Context) {
    let why = if uses_leases(cx.config) { &story::KEEPS_PROMISE } else { &story::DISREGARDS };
    ran!(cx, "recent-leader", Value::Time(cx.config.timeout_min));
    ran!(cx, "ignore" => why, candidate, Value::Time(cx.config.timeout_min));
}
