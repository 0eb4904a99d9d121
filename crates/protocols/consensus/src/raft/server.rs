//! A server: what it keeps in memory (Figure 2), and what all servers do, whatever their role.

use super::configuration::Configuration;
use super::disk::{Entry, LogCommand};
use super::leases::may_have_granted_lease_before_restart;
use super::membership::PendingMembershipChange;
use super::message::{Message, is_zero};
use super::reads::{LeaderReadState, ReadMode};
use super::transfer::LeadershipTransfer;
use super::{Context, Timer, story};
use netsplit_kit::client::{self, Answer};
use netsplit_kit::kv::{Op, RequestId, Store};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, narrate};
use serde::Serialize;

/// What every server has in memory.
#[derive(Clone, Debug, Serialize)]
pub struct Server {
    /// Its own id.
    #[serde(skip)]
    pub me: NodeId,
    /// What it is at the moment, with what only that role has.
    pub role: Role,
    /// Up to where it knows the log to be committed. A crash loses this; the next leader says it again.
    pub commit_index: u64,
    /// Up to where the state machine has executed the log. After a crash it executes it again, from the last snapshot
    /// on.
    pub last_applied: u64,
    /// The leader of this term, as far as it has been heard from: clients are sent there.
    pub leader_id: Option<NodeId>,
    /// When a leader of the current term was last heard from, on this server's clock.
    pub heard: Option<Micros>,
    /// The election timeout drawn last.
    pub timeout: Micros,
    /// The state machine.
    pub store: Store,
}

/// The three roles of §5.1, and the one that pre-vote adds.
#[derive(Clone, Debug, Serialize)]
pub enum Role {
    /// Answers leaders and candidates.
    Follower,
    /// Asks whether it could win the next term (dissertation, §9.6).
    PreCandidate {
        /// Who would vote for it.
        votes: Tally,
    },
    /// Stands for election.
    Candidate {
        /// Who voted for it.
        votes: Tally,
        /// Who answered at all.
        answers: Tally,
    },
    /// Decides what comes into the log, and in which order.
    Leader(LeaderState),
}

/// What only a leader has in memory. After each election it begins anew.
#[derive(Clone, Debug, Serialize)]
pub struct LeaderState {
    /// What it knows of each server, by id; its own place is not used.
    pub peers: Vec<FollowerProgress>,
    /// Whether it has lately heard from too few servers to commit anything. Only shown: no rule looks at it.
    pub cut_off: bool,
    /// What it needs for reads that do not go through the log.
    #[serde(skip_serializing_if = "LeaderReadState::is_unused")]
    pub reads: LeaderReadState,
    /// Whom it hands leadership over to.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub transfer: Option<LeadershipTransfer>,
    /// The change of members that waits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub change: Option<PendingMembershipChange>,
}

/// What a leader knows of another server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct FollowerProgress {
    /// Which entry it gets next: at first the one after the leader's last, in the hope that it lacks nothing.
    pub next_index: u64,
    /// Up to where its log is known to be the leader's; 0 until it has answered.
    pub match_index: u64,
    /// The end of the longest batch sent to it.
    pub sent_index: u64,
    /// When it last answered.
    pub answered: Micros,
    /// The latest round of heartbeats that it answered.
    #[serde(skip_serializing_if = "is_zero")]
    pub round: u64,
}

impl LeaderState {
    /// The highest value that a majority has reached, when this leader itself is at `mine`. It counts itself only if
    /// it is a member.
    pub(super) fn majority_value(
        &self,
        mine: u64,
        cx: &Context,
        theirs: impl Fn(&FollowerProgress) -> u64,
    ) -> u64 {
        let me = cx.me;
        let value = |server: NodeId| if server == me { mine } else { theirs(&self.peers[server.index()]) };
        cx.disk.configurations.latest().majority_value(value)
    }
}

impl Server {
    /// Boots. The disk says what survived; everything else is as at first.
    pub fn start(cx: &mut Context) -> Self {
        if !cx.config.persist {
            (cx.disk.current_term, cx.disk.voted_for) = (0, None);
        }
        let mut server = Server {
            me: cx.me,
            role: Role::Follower,
            commit_index: 0,
            last_applied: 0,
            leader_id: None,
            heard: may_have_granted_lease_before_restart(cx).then_some(cx.now),
            timeout: 0,
            store: Store::default(),
        };
        server.restore_from_snapshot(cx);
        if server.can_start_election(cx) {
            server.reset_election_timer(cx);
        }
        server
    }

    /// The configuration that this server uses: the latest in its log, whether committed or not (dissertation, §4.1).
    pub(super) fn configuration(cx: &Context) -> Configuration {
        cx.disk.configurations.latest()
    }

    /// The other members.
    pub(super) fn other_members(cx: &Context) -> impl Iterator<Item = NodeId> + use<> {
        Server::configuration(cx).all_members().without(cx.me).iter()
    }

    /// A message has arrived.
    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        if self.should_ignore_vote_request(&message, cx) {
            return;
        }
        // A server that hears of a higher term follows in it, even if it leads: its own term is over (§5.1).
        if let Some(term) = message.term().filter(|term| *term > cx.disk.current_term) {
            self.adopt_term(term, from, cx);
        }
        match message {
            Message::RequestVote(candidacy) => self.on_request_vote(candidacy, cx),
            Message::RequestVoteReply { term, vote_granted } => {
                self.on_request_vote_reply(from, term, vote_granted, cx);
            }
            Message::PreVote(candidacy) => self.on_pre_vote(candidacy, cx),
            Message::PreVoteReply { for_term, vote_granted, .. } => {
                self.on_pre_vote_reply(from, for_term, vote_granted, cx);
            }
            Message::AppendEntries(append) => self.on_append_entries(&append, cx),
            Message::AppendEntriesReply(reply) => self.on_append_reply(from, reply, cx),
            Message::ClientRequest { origin, op } => self.on_client_request(origin, op, cx),
            Message::InstallSnapshot(install) => self.on_install_snapshot(install, cx),
            Message::InstallSnapshotReply { term, last_included_index, round } => {
                self.on_install_snapshot_reply(from, term, last_included_index, round, cx);
            }
            Message::TimeoutNow { term, leader_id } => self.on_timeout_now(term, leader_id, cx),
            Message::ClientReply { .. } => {}
        }
    }

    /// A timer has fired.
    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Election => self.on_election_timeout(cx),
            Timer::Heartbeat => self.on_heartbeat_timer(cx),
            Timer::Transfer => self.on_transfer_timeout(cx),
            Timer::Retry | Timer::Workload => {}
        }
    }

    /// Somebody wants an election here and now.
    pub fn on_forced_election_timeout(&mut self, cx: &mut Context) {
        if !self.can_start_election(cx) {
            narrate!(cx, story::NO_MEMBER);
        } else if !matches!(self.role, Role::Leader(_)) && !self.must_wait_for_lease_expiry(cx) {
            let term = cx.disk.current_term + 1;
            narrate!(cx, story::TOLD, term);
            self.start_pre_vote_or_election(cx);
        }
    }

    /// A higher term has begun: this server follows in it, and has not voted in it.
    fn adopt_term(&mut self, term: u64, from: NodeId, cx: &mut Context) {
        let old = cx.disk.current_term;
        match self.role {
            Role::Leader(_) => {
                narrate!(cx, story::STEPS_DOWN, term, from, old);
                self.step_down(cx);
                self.reset_election_timer(cx);
            }
            Role::Candidate { .. } | Role::PreCandidate { .. } => {
                narrate!(cx, story::GIVES_UP, term, from);
            }
            Role::Follower => {}
        }
        (cx.disk.current_term, cx.disk.voted_for) = (term, None);
        (self.role, self.leader_id) = (Role::Follower, None);
    }

    /// A leader becomes a follower, and drops what it had begun.
    pub(super) fn step_down(&mut self, cx: &mut Context) {
        self.report_unfinished_change(cx);
        (self.role, self.leader_id) = (Role::Follower, None);
        cx.cancel_timer(Timer::Heartbeat);
        cx.cancel_timer(Timer::Transfer);
    }

    /// A client wants something (§5.3, §8).
    fn on_client_request(&mut self, origin: RequestId, op: Op, cx: &mut Context) {
        // A busy leader's heartbeat timer never fires.
        self.check_quorum(cx);
        self.abort_change_if_new_server_silent(cx);
        let client = origin.client;
        let Role::Leader(leader) = &self.role else {
            // A follower names the leader, and the client asks there.
            let answer = client::not_leader(client, self.leader_id, cx);
            return cx.send(client, Message::ClientReply { origin, answer });
        };
        if let Some(response) = self.store.answered(origin) {
            // Done before: the client gets the same response again, and the command isn't executed twice (§8).
            narrate!(cx, client::TWICE, client);
            cx.send(client, Message::ClientReply { origin, answer: Answer::Done(response) });
        } else if let Some(transfer) = leader.transfer {
            narrate!(cx, story::HANDS_OVER, transfer.target, client);
            cx.send(client, Message::ClientReply { origin, answer: Answer::NotLeader(None) });
        } else if op.value.is_none() && cx.config.reads != ReadMode::Log {
            self.on_read(origin, op, cx);
        } else {
            self.append_and_replicate(LogCommand::Op { origin: Some(origin), op }, cx);
        }
    }

    /// Somebody wants something of this very server, without a client.
    pub fn on_request_without_client(&mut self, op: Op, cx: &mut Context) {
        if matches!(self.role, Role::Leader(_)) {
            self.append_and_replicate(LogCommand::Op { origin: None, op }, cx);
        } else {
            narrate!(cx, story::REFUSES_WRITE, op.to_string());
        }
    }

    /// Executes what is committed, in the order of the log, so that all state machines go through the same states
    /// (§5.3).
    pub(super) fn apply_committed(&mut self, cx: &mut Context) {
        while self.last_applied < self.commit_index {
            let Some(Entry { term, command }) = cx.disk.log.get(self.last_applied + 1) else { break };
            self.last_applied += 1;
            let LogCommand::Op { origin, op } = command else { continue };
            let response = self.store.apply(*origin, op);
            // The leader answers after the entry is applied: its own entries are those that it was asked for.
            let asked_here = matches!(self.role, Role::Leader(_)) && *term == cx.disk.current_term;
            if let Some(origin) = origin.filter(|_| asked_here) {
                let answer = Answer::Done(response);
                cx.send(origin.client, Message::ClientReply { origin, answer });
            }
        }
        self.compact_log_if_due(cx);
    }
}
