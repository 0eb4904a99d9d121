//! Leader election: §5.2 and §5.4.1. From the dissertation: pre-vote (§9.6), and when servers disregard candidates
//! (§4.2.3).

use super::disk::LogCommand;
use super::leases::uses_leases;
use super::message::{Message, VoteRequest};
use super::reads::LeaderReadState;
use super::server::{FollowerProgress, LeaderState, Role, Server};
use super::{Config, Context, Timer, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, Value, narrate};

/// Standing for election.
impl Server {
    /// Chooses a new random election timeout and starts waiting (§5.2).
    pub(super) fn reset_election_timer(&mut self, cx: &mut Context) {
        self.timeout = cx.random(cx.config.timeout_min, cx.config.timeout_max);
        cx.set_timer(Timer::Election, self.timeout);
    }

    /// The leader has been silent for too long, or the election had no winner: it becomes a candidate (§5.2).
    pub(super) fn on_election_timeout(&mut self, cx: &mut Context) {
        let leads = matches!(self.role, Role::Leader(_));
        if !leads && self.can_start_election(cx) && !self.must_wait_for_lease_expiry(cx) {
            self.narrate_election_reason(cx);
            self.start_pre_vote_or_election(cx);
        }
    }

    /// Begins an election, or first asks whether it could be won.
    pub(super) fn start_pre_vote_or_election(&mut self, cx: &mut Context) {
        if cx.config.prevote {
            self.ask_for_pre_votes(cx);
        } else {
            self.start_election(false, cx);
        }
    }

    fn narrate_election_reason(&self, cx: &mut Context) {
        let (configuration, term) = (Server::configuration(cx), cx.disk.current_term);
        let (prevote, servers) = (cx.config.prevote, configuration.all_members());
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

    /// Becomes a candidate for the next term, and votes for itself (§5.2). `transfer`: the leader has told it to.
    pub(super) fn start_election(&mut self, transfer: bool, cx: &mut Context) {
        cx.disk.current_term += 1;
        cx.disk.voted_for = Some(cx.me);
        let mut votes = Tally::default();
        votes.add(cx.me);
        self.role = Role::Candidate { votes, answers: votes };
        self.leader_id = None;
        self.reset_election_timer(cx);
        let candidacy = VoteRequest { transfer, ..vote_request(cx.disk.current_term, cx) };
        for server in Server::other_members(cx) {
            cx.send(server, Message::RequestVote(candidacy));
        }
        self.count_votes(cx);
    }
}

/// This server's vote request for `term`.
fn vote_request(term: u64, cx: &Context) -> VoteRequest {
    let (last_log_index, last_log_term) = (cx.disk.log.last_index(), cx.disk.log.last_term());
    VoteRequest { term, candidate_id: cx.me, last_log_index, last_log_term, transfer: false }
}

/// Voting.
impl Server {
    /// Decides on a vote and answers. A vote also restarts the election timer, so that the candidate gets time to win.
    pub(super) fn on_request_vote(&mut self, candidacy: VoteRequest, cx: &mut Context) {
        let vote_granted = should_grant_vote(&candidacy, cx);
        if vote_granted {
            cx.disk.voted_for = Some(candidacy.candidate_id);
            if !matches!(self.role, Role::Leader(_)) {
                self.reset_election_timer(cx);
            }
            let term = candidacy.term;
            narrate!(cx, story::VOTES, candidacy.candidate_id, term);
        }
        let term = cx.disk.current_term;
        cx.send(candidacy.candidate_id, Message::RequestVoteReply { term, vote_granted });
    }
}

/// Whether this server gives a candidate its vote.
fn should_grant_vote(candidacy: &VoteRequest, cx: &mut Context) -> bool {
    let (candidate, term) = (candidacy.candidate_id, cx.disk.current_term);
    // The candidate's term is over (§5.1).
    if candidacy.term < term {
        narrate!(cx, story::REFUSES_TERM, candidate, candidacy.term, term);
        return false;
    }
    // One vote a term, or two candidates could win it. The same candidate gets it again, because the first reply may
    // have been lost.
    let voted_for = cx.disk.voted_for;
    if cx.config.vote_once && voted_for.is_some_and(|other| other != candidate) {
        narrate!(cx, story::REFUSES_VOTED, candidate, term, voted_for);
        return false;
    }
    // The new leader must have every committed entry, so a voter turns down a log that is behind its own (§5.4.1).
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

/// Whether the candidate's log reaches at least as far as this server's (§5.4.1). The term of the last entry decides,
/// and only between equal terms the length: a long log may be full of entries that were never committed.
fn is_up_to_date(candidacy: &VoteRequest, cx: &Context) -> bool {
    let log = &cx.disk.log;
    (candidacy.last_log_term, candidacy.last_log_index) >= (log.last_term(), log.last_index())
}

/// Counting votes.
impl Server {
    /// A candidate counts a vote.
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
            self.count_votes(cx);
        }
    }

    /// A majority makes it leader: no other candidate can have one in the same term.
    fn count_votes(&mut self, cx: &mut Context) {
        if let Role::Candidate { votes, .. } = self.role
            && Server::configuration(cx).is_majority(votes)
        {
            let (term, servers) = (cx.disk.current_term, Server::configuration(cx).all_members());
            let votes = votes.among(servers).count();
            narrate!(cx, story::ELECTED, term, votes, servers.count());
            self.become_leader(cx);
        }
    }

    /// Leads, and says so immediately, before others start elections (§5.2). With the no-op of §8 this first message
    /// brings an entry.
    fn become_leader(&mut self, cx: &mut Context) {
        let next_index = cx.disk.log.last_index() + 1;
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
        if cx.config.noop {
            self.append_and_replicate(LogCommand::Noop, cx);
        } else {
            self.broadcast_append_entries(cx);
        }
    }
}

/// Pre-vote (dissertation, §9.6).
impl Server {
    /// Pre-vote: asks the others whether they would vote for it in the next term, and changes nothing yet.
    fn ask_for_pre_votes(&mut self, cx: &mut Context) {
        let mut votes = Tally::default();
        votes.add(cx.me);
        self.role = Role::PreCandidate { votes };
        self.leader_id = None;
        self.reset_election_timer(cx);
        let candidacy = vote_request(cx.disk.current_term + 1, cx);
        for server in Server::other_members(cx) {
            cx.send(server, Message::PreVote(candidacy));
        }
        self.count_pre_votes(cx);
    }

    /// Answers whether it would vote: yes, if the log is good enough and it hasn't heard from a leader lately. It
    /// changes nothing, and remembers nothing.
    pub(super) fn on_pre_vote(&mut self, candidacy: VoteRequest, cx: &mut Context) {
        let (candidate, for_term) = (candidacy.candidate_id, candidacy.term);
        let least = cx.config.timeout_min;
        let heard = self.heard.is_some_and(|heard| cx.now.saturating_sub(heard) < least);
        let has_leader = matches!(self.role, Role::Leader(_)) || self.leader_id.is_some() && heard;
        let electable =
            for_term > cx.disk.current_term && (is_up_to_date(&candidacy, cx) || !cx.config.vote_log_check);
        if has_leader {
            narrate!(cx, story::WOULD_NOT, candidate, Value::Time(least));
        } else {
            let how = if electable { &story::WOULD_VOTE } else { &story::WOULD_NOT_LOG };
            narrate!(cx, how, candidate, for_term);
        }
        let (term, vote_granted) = (cx.disk.current_term, electable && !has_leader);
        cx.send(candidate, Message::PreVoteReply { term, for_term, vote_granted });
    }

    /// A pre-candidate counts who would vote for it.
    pub(super) fn on_pre_vote_reply(&mut self, from: NodeId, for_term: u64, granted: bool, cx: &mut Context) {
        let Role::PreCandidate { votes } = &mut self.role else { return };
        if granted && for_term == cx.disk.current_term + 1 {
            votes.add(from);
            self.count_pre_votes(cx);
        }
    }

    fn count_pre_votes(&mut self, cx: &mut Context) {
        if let Role::PreCandidate { votes } = self.role
            && Server::configuration(cx).is_majority(votes)
        {
            self.start_election(false, cx);
        }
    }
}

/// Disregarding candidates (dissertation, §4.2.3).
impl Server {
    /// Ignores candidates while it hears from a leader, so that they don't disrupt a leader that works, and leases
    /// hold. If the leader itself wants the election, the request says so and counts.
    pub(super) fn should_ignore_vote_request(&mut self, message: &Message, cx: &mut Context) -> bool {
        let Message::RequestVote(candidacy) = message else { return false };
        if candidacy.transfer
            || !is_leader_stickiness_on(cx.config)
            || !self.has_heard_from_leader_recently(cx)
        {
            return false;
        }
        let (candidate, least) = (candidacy.candidate_id, cx.config.timeout_min);
        let why = if uses_leases(cx.config) { &story::KEEPS_PROMISE } else { &story::DISREGARDS };
        narrate!(cx, why, candidate, Value::Time(least));
        true
    }

    /// Whether a leader was heard from within the minimum election timeout; a leader counts as one as long as it hears
    /// from a majority.
    pub(super) fn has_heard_from_leader_recently(&self, cx: &Context) -> bool {
        let recent = |at: Micros| cx.now.saturating_sub(at) < cx.config.timeout_min;
        match &self.role {
            Role::Leader(leader) => recent(leader.majority_value(cx.now, cx, |peer| peer.answered)),
            _ => self.heard.is_some_and(recent),
        }
    }
}

/// Whether servers ignore candidates while they hear from a leader: leases don't work without.
pub(super) fn is_leader_stickiness_on(config: &Config) -> bool {
    config.heed_leader || uses_leases(config)
}
