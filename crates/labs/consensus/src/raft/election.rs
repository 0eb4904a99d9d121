//! Leader election (§5.2 and §5.4.1). In Figure 2, this is the `RequestVote` RPC and the rules for
//! candidates. A candidate that hears from a leader steps down in `follow_leader` (`replication.rs`).
//!
//! Two additions from the dissertation come last: pre-vote (§9.6) and ignoring disruptive candidates
//! (§4.2.3).

mod report;

use super::disk::LogCommand;
use super::leases::uses_leases;
use super::message::{Message, VoteRequest};
use super::reads::LeaderReadState;
use super::server::{FollowerProgress, LeaderState, Role, Server};
use super::{Config, Context, Timer};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, ran};

/// Starting an election.
impl Server {
    /// Chooses a new random election timeout and starts waiting (§5.2).
    pub(super) fn reset_election_timer(&mut self, cx: &mut Context) {
        self.timeout = cx.random(cx.config.timeout_min, cx.config.timeout_max);
        cx.set_timer(Timer::Election, self.timeout);
    }

    /// Tries to get elected (§5.2), because either no leader has been heard from or the last election had no
    /// winner.
    pub(super) fn on_election_timeout(&mut self, cx: &mut Context) {
        if !self.is_leader() && self.can_start_election(cx) && !self.must_wait_for_lease_expiry(cx) {
            report::timeout(self, cx);
            self.start_pre_vote_or_election(cx);
        }
    }

    /// Starts an election or, with pre-vote, first checks whether this server could win one.
    pub(super) fn start_pre_vote_or_election(&mut self, cx: &mut Context) {
        if cx.config.prevote {
            self.ask_for_pre_votes(cx);
        } else {
            self.start_election(false, cx);
        }
    }

    /// Becomes a candidate (§5.2), with the four steps of Figure 2. `transfer` is set if the leader asked for
    /// this election.
    pub(super) fn start_election(&mut self, transfer: bool, cx: &mut Context) {
        // 1. Move to the next term.
        cx.disk.current_term += 1;
        self.leader_id = None;
        ran!(cx, "stand", cx.disk.current_term);
        // 2. Vote for itself.
        cx.disk.voted_for = Some(cx.me);
        let own_vote = Tally::default().with(cx.me);
        self.role = Role::Candidate { votes: own_vote, answers: own_vote };
        // 3. Restart the timer, in case this election has no winner.
        self.reset_election_timer(cx);
        // 4. Request the other servers' votes.
        ran!(cx, "request-votes");
        let candidacy = VoteRequest { transfer, ..vote_request(cx.disk.current_term, cx) };
        for server in Server::other_members(cx) {
            cx.send(server, Message::RequestVote(candidacy));
        }
        // In a cluster of one, the server's own vote is already a majority.
        self.count_votes(cx);
    }
}

/// Builds this server's vote request for `term`.
fn vote_request(term: u64, cx: &Context) -> VoteRequest {
    let last_log_index = cx.disk.log.last_index();
    let last_log_term = cx.disk.log.last_term();
    VoteRequest { term, candidate_id: cx.me, last_log_index, last_log_term, transfer: false }
}

/// Voting: the receiver of `RequestVote`. If the request had a higher term, `on_message` has already adopted
/// it.
impl Server {
    /// Votes for the candidate unless there is a reason to refuse. Granting the vote also restarts the
    /// election timer, which gives the candidate time to win.
    pub(super) fn on_request_vote(&mut self, candidacy: VoteRequest, cx: &mut Context) {
        let refusal = reason_to_refuse(&candidacy, cx);
        report::vote(&candidacy, refusal, cx);
        let vote_granted = refusal.is_none();
        if vote_granted {
            cx.disk.voted_for = Some(candidacy.candidate_id);
            if !self.is_leader() {
                self.reset_election_timer(cx);
            }
        }
        let term = cx.disk.current_term;
        cx.send(candidacy.candidate_id, Message::RequestVoteReply { term, vote_granted });
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Refusal {
    /// The candidate's term is already over (§5.1).
    StaleTerm,
    /// A server votes for one candidate per term, or two could both win (§5.2). That candidate can have the
    /// vote again, because the first reply might have been lost.
    AlreadyVoted,
    /// The candidate might lack a committed entry, and a leader must have them all (§5.4.1).
    LogBehind,
}

/// Checks the three conditions for a vote in Figure 2. Readers can switch the last two off in `cx.config`.
fn reason_to_refuse(candidacy: &VoteRequest, cx: &Context) -> Option<Refusal> {
    if candidacy.term < cx.disk.current_term {
        Some(Refusal::StaleTerm)
    } else if cx.config.vote_once && cx.disk.voted_for.is_some_and(|voted| voted != candidacy.candidate_id) {
        Some(Refusal::AlreadyVoted)
    } else if cx.config.vote_log_check && !is_up_to_date(candidacy, cx) {
        Some(Refusal::LogBehind)
    } else {
        None
    }
}

/// Returns whether the candidate's log is at least as up to date as this server's (§5.4.1). The terms of the
/// last entries are compared first. Length only breaks ties, because a long log can be full of entries that
/// were never committed.
fn is_up_to_date(candidacy: &VoteRequest, cx: &Context) -> bool {
    let log = &cx.disk.log;
    (candidacy.last_log_term, candidacy.last_log_index) >= (log.last_term(), log.last_index())
}

/// Counting votes.
impl Server {
    /// Records a reply to this candidate's vote request.
    pub(super) fn on_request_vote_reply(
        &mut self,
        from: NodeId,
        term: u64,
        vote_granted: bool,
        cx: &mut Context,
    ) {
        let Role::Candidate { votes, answers } = &mut self.role else { return };
        if term < cx.disk.current_term {
            return; // An answer to an earlier candidacy.
        }
        answers.add(from);
        if vote_granted {
            votes.add(from);
            ran!(cx, "count-votes", votes.count());
            self.count_votes(cx);
        }
    }

    /// Becomes leader if a majority has voted for this candidate. No other candidate can get a majority in
    /// the same term (§5.2).
    fn count_votes(&mut self, cx: &mut Context) {
        if let Role::Candidate { votes, .. } = self.role
            && Server::configuration(cx).is_majority(votes)
        {
            report::elected(votes, cx);
            self.become_leader(cx);
        }
    }

    /// Becomes leader and immediately sends `AppendEntries`, before other servers start elections (§5.2). If
    /// the no-op of §8 is enabled, that first message carries it.
    fn become_leader(&mut self, cx: &mut Context) {
        self.take_leader_role(cx);
        ran!(cx, "announce");
        if cx.config.noop {
            self.append_and_replicate(LogCommand::Noop, cx);
        } else {
            self.broadcast_append_entries(cx);
        }
    }

    /// Initialises a leader's volatile state (Figure 2).
    pub(super) fn take_leader_role(&mut self, cx: &mut Context) {
        let next_index = cx.disk.log.last_index() + 1;
        ran!(cx, "lead", next_index);
        let peer = FollowerProgress {
            next_index,
            match_index: 0,
            sent_index: next_index - 1,
            answered: cx.now,
            round: 0,
        };
        let peers = vec![peer; cx.config.total_servers() as usize];
        self.role = Role::Leader(LeaderState {
            peers,
            cut_off: false,
            reads: LeaderReadState::default(),
            transfer: None,
            change: None,
            owes_noop: false,
        });
        self.leader_id = Some(cx.me);
        cx.cancel_timer(Timer::Election);
    }
}

/// Pre-vote (dissertation, §9.6).
impl Server {
    /// Asks the other members whether they would vote for this server in the next term. The server's own term
    /// isn't incremented.
    fn ask_for_pre_votes(&mut self, cx: &mut Context) {
        self.role = Role::PreCandidate { votes: Tally::default().with(cx.me) };
        self.leader_id = None;
        self.reset_election_timer(cx);
        let candidacy = vote_request(cx.disk.current_term + 1, cx);
        ran!(cx, "ask-first", candidacy.term);
        for server in Server::other_members(cx) {
            cx.send(server, Message::PreVote(candidacy));
        }
        self.count_pre_votes(cx);
    }

    /// Grants a pre-vote if the candidate's log is up to date and this server hasn't heard from a leader
    /// recently. A pre-vote changes none of the server's state.
    pub(super) fn on_pre_vote(&mut self, candidacy: VoteRequest, cx: &mut Context) {
        let term = cx.disk.current_term;
        let has_leader =
            self.is_leader() || self.leader_id.is_some() && self.has_heard_from_leader_recently(cx);
        let is_electable =
            candidacy.term > term && (is_up_to_date(&candidacy, cx) || !cx.config.vote_log_check);
        report::pre_vote(&candidacy, has_leader, is_electable, cx);
        let vote_granted = is_electable && !has_leader;
        cx.send(
            candidacy.candidate_id,
            Message::PreVoteReply { term, for_term: candidacy.term, vote_granted },
        );
    }

    /// Records a reply to this server's pre-vote request.
    pub(super) fn on_pre_vote_reply(&mut self, from: NodeId, for_term: u64, granted: bool, cx: &mut Context) {
        let Role::PreCandidate { votes } = &mut self.role else { return };
        if granted && for_term == cx.disk.current_term + 1 {
            votes.add(from);
            ran!(cx, "count-pre-votes", votes.count());
            self.count_pre_votes(cx);
        }
    }

    fn count_pre_votes(&mut self, cx: &mut Context) {
        if let Role::PreCandidate { votes } = self.role
            && Server::configuration(cx).is_majority(votes)
        {
            ran!(cx, "pre-elected");
            self.start_election(false, cx);
        }
    }
}

/// Ignoring disruptive candidates (dissertation, §4.2.3).
impl Server {
    /// Returns whether to ignore a vote request because a leader is still active. Ignoring the request
    /// protects both that leader and its lease. A request that is part of a leadership transfer is never
    /// ignored.
    pub(super) fn should_ignore_vote_request(&mut self, message: &Message, cx: &mut Context) -> bool {
        let Message::RequestVote(candidacy) = message else { return false };
        let is_ignored = !candidacy.transfer
            && is_leader_stickiness_on(cx.config)
            && self.has_heard_from_leader_recently(cx);
        if is_ignored {
            report::ignored(candidacy.candidate_id, cx);
        }
        is_ignored
    }

    /// Returns whether this server has heard from a leader within the minimum election timeout. For the
    /// leader itself, this means hearing from a majority.
    pub(super) fn has_heard_from_leader_recently(&self, cx: &Context) -> bool {
        let recent = |at: Micros| cx.now.saturating_sub(at) < cx.config.timeout_min;
        match &self.role {
            Role::Leader(leader) => recent(leader.majority_value(cx.now, cx, |peer| peer.answered)),
            _ => self.heard.is_some_and(recent),
        }
    }
}

/// Returns whether servers ignore candidates while they are still hearing from a leader. Leases depend on
/// this behaviour, so it is always on when leases are used.
pub(super) fn is_leader_stickiness_on(config: &Config) -> bool {
    config.heed_leader || uses_leases(config)
}
