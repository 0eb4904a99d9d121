//! Leader election (§5.2 and §5.4.1), with two additions from the dissertation: pre-vote (§9.6) and ignoring
//! disruptive candidates (§4.2.3).

use super::disk::LogCommand;
use super::leases::uses_leases;
use super::message::{Message, VoteRequest};
use super::reads::LeaderReadState;
use super::server::{FollowerProgress, LeaderState, Role, Server};
use super::{Config, Context, Timer, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, Value, narrate, ran};

/// Starting an election.
impl Server {
    /// Chooses a new random election timeout and starts waiting (§5.2).
    pub(super) fn reset_election_timer(&mut self, cx: &mut Context) {
        self.timeout = cx.random(cx.config.timeout_min, cx.config.timeout_max);
        cx.set_timer(Timer::Election, self.timeout);
    }

    /// Handles the election timeout. Either no leader has been heard from or the last election had no winner,
    /// so the server tries to get elected (§5.2).
    pub(super) fn on_election_timeout(&mut self, cx: &mut Context) {
        let leads = matches!(self.role, Role::Leader(_));
        if !leads && self.can_start_election(cx) && !self.must_wait_for_lease_expiry(cx) {
            self.narrate_election_reason(cx);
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

    fn narrate_election_reason(&self, cx: &mut Context) {
        let configuration = Server::configuration(cx);
        let term = cx.disk.current_term;
        let prevote = cx.config.prevote;
        let servers = configuration.all_members();
        match self.role {
            Role::Candidate { votes, answers } => {
                let why = if configuration.is_majority(answers) { &story::SPLIT } else { &story::UNREACHED };
                let votes = votes.among(servers).count();
                narrate!(cx, why, votes, servers.count(), term);
                let how = if prevote { &story::ASKS_AGAIN_FIRST } else { &story::STANDS_AGAIN };
                narrate!(cx, how, term + 1);
            }
            Role::PreCandidate { .. } => {
                narrate!(cx, story::ASKS_AGAIN_FIRST, term + 1);
            }
            Role::Follower | Role::Leader(_) => {
                let how = if prevote { &story::ASKS_FIRST } else { &story::STANDS };
                narrate!(cx, how, Value::Time(self.timeout), term + 1);
            }
        }
    }

    /// Becomes a candidate for the next term, votes for itself and requests votes (§5.2). `transfer` is set
    /// if the leader asked for this election.
    pub(super) fn start_election(&mut self, transfer: bool, cx: &mut Context) {
        cx.disk.current_term += 1;
        ran!(cx, "stand", cx.disk.current_term);
        cx.disk.voted_for = Some(cx.me);
        let mut votes = Tally::default();
        votes.add(cx.me);
        self.role = Role::Candidate { votes, answers: votes };
        self.leader_id = None;
        self.reset_election_timer(cx);
        ran!(cx, "request-votes");
        let candidacy = VoteRequest { transfer, ..vote_request(cx.disk.current_term, cx) };
        for server in Server::other_members(cx) {
            cx.send(server, Message::RequestVote(candidacy));
        }
        self.count_votes(cx);
    }
}

/// Builds this server's vote request for `term`.
fn vote_request(term: u64, cx: &Context) -> VoteRequest {
    let last_log_index = cx.disk.log.last_index();
    let last_log_term = cx.disk.log.last_term();
    VoteRequest { term, candidate_id: cx.me, last_log_index, last_log_term, transfer: false }
}

/// Voting.
impl Server {
    /// Handles a vote request and replies. Granting the vote also restarts the election timer, which gives
    /// the candidate time to win.
    pub(super) fn on_request_vote(&mut self, candidacy: VoteRequest, cx: &mut Context) {
        ran!(cx, "on-request-vote", candidacy.candidate_id);
        let vote_granted = should_grant_vote(&candidacy, cx);
        if vote_granted {
            ran!(cx, "vote");
            cx.disk.voted_for = Some(candidacy.candidate_id);
            if !matches!(self.role, Role::Leader(_)) {
                self.reset_election_timer(cx);
            }
            let term = candidacy.term;
            narrate!(cx, story::VOTES, candidacy.candidate_id, term);
        } else {
            ran!(cx, "refuse");
        }
        let term = cx.disk.current_term;
        cx.send(candidacy.candidate_id, Message::RequestVoteReply { term, vote_granted });
    }
}

/// Returns whether this server should vote for the candidate.
fn should_grant_vote(candidacy: &VoteRequest, cx: &mut Context) -> bool {
    let candidate = candidacy.candidate_id;
    let term = cx.disk.current_term;
    // Reject a request with a stale term (§5.1).
    ran!(cx, "check-term", candidacy.term, term);
    if candidacy.term < term {
        narrate!(cx, story::REFUSES_TERM, candidate, candidacy.term, term);
        return false;
    }
    // Vote at most once per term, or two candidates could both win. If the same candidate asks again, grant
    // the vote again, because the first reply might have been lost.
    let voted_for = cx.disk.voted_for;
    ran!(cx, "check-vote", voted_for);
    if cx.config.vote_once && voted_for.is_some_and(|other| other != candidate) {
        narrate!(cx, story::REFUSES_VOTED, candidate, term, voted_for);
        return false;
    }
    // The new leader must have every committed entry, so reject a candidate whose log is less up to date than
    // ours (§5.4.1).
    ran!(
        cx,
        "check-log",
        log_end(candidacy.last_log_term, candidacy.last_log_index),
        log_end(cx.disk.log.last_term(), cx.disk.log.last_index())
    );
    if cx.config.vote_log_check && !is_up_to_date(candidacy, cx) {
        narrate!(
            cx,
            story::REFUSES_LOG,
            candidate,
            cx.disk.log.last_term(),
            cx.disk.log.last_index(),
            candidacy.last_log_term,
            candidacy.last_log_index,
        );
        return false;
    }
    true
}

/// Returns whether the candidate's log is at least as up to date as this server's (§5.4.1). The terms of the
/// last entries are compared first. Length only breaks ties, because a long log can be full of entries that
/// were never committed.
fn is_up_to_date(candidacy: &VoteRequest, cx: &Context) -> bool {
    let log = &cx.disk.log;
    (candidacy.last_log_term, candidacy.last_log_index) >= (log.last_term(), log.last_index())
}

fn log_end(term: u64, index: u64) -> String {
    format!("({term}, {index})")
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
    /// the same term.
    fn count_votes(&mut self, cx: &mut Context) {
        if let Role::Candidate { votes, .. } = self.role
            && Server::configuration(cx).is_majority(votes)
        {
            let term = cx.disk.current_term;
            let servers = Server::configuration(cx).all_members();
            let votes = votes.among(servers).count();
            narrate!(cx, story::ELECTED, term, votes, servers.count());
            self.become_leader(cx);
        }
    }

    /// Becomes leader and immediately sends `AppendEntries`, before other servers start elections (§5.2). If
    /// the no-op of §8 is enabled, that first message carries it.
    fn become_leader(&mut self, cx: &mut Context) {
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
        });
        self.leader_id = Some(cx.me);
        cx.cancel_timer(Timer::Election);
        ran!(cx, "announce");
        if cx.config.noop {
            self.append_and_replicate(LogCommand::Noop, cx);
        } else {
            self.broadcast_append_entries(cx);
        }
    }
}

/// Pre-vote (dissertation, §9.6).
impl Server {
    /// Asks the other members whether they would vote for this server in the next term. The server's own term
    /// isn't incremented.
    fn ask_for_pre_votes(&mut self, cx: &mut Context) {
        let mut votes = Tally::default();
        votes.add(cx.me);
        self.role = Role::PreCandidate { votes };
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
        let candidate = candidacy.candidate_id;
        let for_term = candidacy.term;
        ran!(cx, "on-pre-vote", for_term, candidate);
        let least = cx.config.timeout_min;
        let heard = self.heard.is_some_and(|heard| cx.now.saturating_sub(heard) < least);
        let has_leader = matches!(self.role, Role::Leader(_)) || self.leader_id.is_some() && heard;
        let electable =
            for_term > cx.disk.current_term && (is_up_to_date(&candidacy, cx) || !cx.config.vote_log_check);
        if has_leader {
            ran!(cx, "has-leader");
            narrate!(cx, story::WOULD_NOT, candidate, Value::Time(least));
        } else {
            ran!(cx, "pre-vote", cx.disk.current_term);
            let how = if electable { &story::WOULD_VOTE } else { &story::WOULD_NOT_LOG };
            narrate!(cx, how, candidate, for_term);
        }
        let term = cx.disk.current_term;
        let vote_granted = electable && !has_leader;
        cx.send(candidate, Message::PreVoteReply { term, for_term, vote_granted });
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
        if candidacy.transfer
            || !is_leader_stickiness_on(cx.config)
            || !self.has_heard_from_leader_recently(cx)
        {
            return false;
        }
        let candidate = candidacy.candidate_id;
        let least = cx.config.timeout_min;
        ran!(cx, "recent-leader", Value::Time(least));
        ran!(cx, "ignore");
        let why = if uses_leases(cx.config) { &story::KEEPS_PROMISE } else { &story::DISREGARDS };
        narrate!(cx, why, candidate, Value::Time(least));
        true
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
