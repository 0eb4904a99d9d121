//! A server's volatile state (Figure 2), and the rules that apply to all servers regardless of role.

use super::configuration::Configuration;
use super::disk::{Entry, LogCommand};
use super::leases::may_have_granted_lease_before_restart;
use super::membership::PendingMembershipChange;
use super::message::Message;
use super::reads::{LeaderReadState, ReadMode};
use super::transfer::LeadershipTransfer;
use super::{Context, Timer, etcd, story};
use netsplit_kit::client::{self, Answer};
use netsplit_kit::kv::{Op, RequestId, Store};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, SortedMap, narrate, ran};
use serde::Serialize;

/// The volatile state of a server.
#[derive(Clone, Debug, Serialize)]
pub struct Server {
    #[serde(skip)]
    pub me: NodeId,
    pub role: Role,
    /// The highest index known to be committed. It is lost in a crash and learnt again from the leader.
    pub commit_index: u64,
    /// The highest index applied to the state machine. After a crash, the log is applied again from the last
    /// snapshot.
    pub last_applied: u64,
    /// The leader of the current term, if known. Clients are redirected to it.
    pub leader_id: Option<NodeId>,
    /// When this server last heard from a leader of the current term, by its local clock.
    pub heard: Option<Micros>,
    /// The most recently chosen random election timeout.
    pub timeout: Micros,
    /// The state machine.
    pub store: Store,
    /// For each client whose latest request was forwarded to this server, the follower that passes the reply back.
    pub forwarders: SortedMap<NodeId, NodeId>,
}

/// The three roles of §5.1, plus the role that pre-vote adds.
#[derive(Clone, Debug, Serialize)]
pub enum Role {
    /// Responds to requests from leaders and candidates.
    Follower,
    /// Checks whether it could win an election for the next term before starting one (dissertation, §9.6).
    PreCandidate {
        /// The servers that have granted a pre-vote.
        votes: Tally,
    },
    /// Requests votes in order to become leader.
    Candidate {
        /// The servers that have granted their vote.
        votes: Tally,
        /// The servers that have replied, whether or not they granted their vote.
        answers: Tally,
    },
    /// Appends commands to the log, which fixes their order, and replicates them.
    Leader(LeaderState),
}

/// The volatile state of a leader, reinitialised after each election.
#[derive(Clone, Debug, Serialize)]
pub struct LeaderState {
    /// Each server's replication progress, indexed by id. The leader's own slot is unused.
    pub peers: Vec<FollowerProgress>,
    /// Whether too few servers have replied recently for the leader to commit anything. For display only; no
    /// rule depends on it.
    pub cut_off: bool,
    /// State for serving reads that bypass the log.
    pub reads: LeaderReadState,
    pub transfer: Option<LeadershipTransfer>,
    pub change: Option<PendingMembershipChange>,
    /// Whether an example has made this server the leader, and it has yet to append its no-op.
    pub owes_noop: bool,
}

/// The leader's record of one follower's replication progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct FollowerProgress {
    /// The index of the next entry to send. Optimistically initialised to the leader's last index plus one.
    pub next_index: u64,
    /// The highest index at which the follower's log is known to match the leader's; 0 until the first
    /// successful reply.
    pub match_index: u64,
    /// The last index covered by the most recent batch or snapshot sent to the follower.
    pub sent_index: u64,
    /// When the follower last replied.
    pub answered: Micros,
    /// The latest heartbeat round that the follower has acknowledged.
    pub round: u64,
}

impl LeaderState {
    /// Returns the highest value that a majority has reached, using `mine` as the leader's own value. The
    /// leader counts only if it is a member.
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
    /// Starts a server from the state on its disk. All other state takes its initial value.
    pub fn start(cx: &mut Context) -> Self {
        if !cx.config.persist {
            cx.disk.current_term = 0;
            cx.disk.voted_for = None;
        }
        if cx.now > 0 {
            ran!(cx, "recover", cx.disk.current_term, cx.disk.voted_for);
        }
        Server::boot(cx)
    }

    /// Starts as a follower, without forgetting anything.
    pub(super) fn boot(cx: &mut Context) -> Self {
        let mut server = Server {
            me: cx.me,
            role: Role::Follower,
            commit_index: 0,
            last_applied: 0,
            leader_id: None,
            heard: may_have_granted_lease_before_restart(cx).then_some(cx.now),
            timeout: 0,
            store: Store::default(),
            forwarders: SortedMap::default(),
        };
        server.restore_from_snapshot(cx);
        server.restore_applied_entries(cx);
        if server.can_start_election(cx) && !etcd::has_lost_its_data(cx) {
            server.reset_election_timer(cx);
        }
        server
    }

    pub(super) fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// Returns the configuration in effect: the latest in the log, whether committed or not (dissertation,
    /// §4.1).
    pub(super) fn configuration(cx: &Context) -> Configuration {
        cx.disk.configurations.latest()
    }

    /// Returns the members of the current configuration, excluding this server.
    pub(super) fn other_members(cx: &Context) -> impl Iterator<Item = NodeId> + use<> {
        Server::configuration(cx).all_members().without(cx.me).iter()
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        if etcd::exit_if_data_is_missed(from, &message, cx) || self.should_ignore_vote_request(&message, cx) {
            return;
        }
        // On seeing a higher term, any server adopts that term and becomes a follower, even a leader (§5.1).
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
            Message::ClientRequest { origin, op } => self.on_client_request(from, origin, op, cx),
            Message::InstallSnapshot(install) => self.on_install_snapshot(install, cx),
            Message::InstallSnapshotReply { term, last_included_index, round } => {
                self.on_install_snapshot_reply(from, term, last_included_index, round, cx);
            }
            Message::TimeoutNow { term, leader_id } => self.on_timeout_now(term, leader_id, cx),
            Message::ClientReply { origin, answer } => etcd::pass_reply_on(origin, answer, cx),
        }
    }

    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Election => self.on_election_timeout(cx),
            Timer::Heartbeat => self.on_heartbeat_timer(cx),
            Timer::Transfer => self.on_transfer_timeout(cx),
            Timer::Retry | Timer::Workload => {}
        }
    }

    /// Handles the user's command to start an election immediately.
    pub fn on_forced_election_timeout(&mut self, cx: &mut Context) {
        if !self.can_start_election(cx) || etcd::has_lost_its_data(cx) {
            narrate!(cx, story::NO_MEMBER);
        } else if !self.is_leader() && !self.must_wait_for_lease_expiry(cx) {
            let term = cx.disk.current_term + 1;
            narrate!(cx, story::TOLD, term);
            self.start_pre_vote_or_election(cx);
        }
    }

    /// Moves to a higher term as a follower that has not yet voted.
    fn adopt_term(&mut self, term: u64, from: NodeId, cx: &mut Context) {
        let old = cx.disk.current_term;
        ran!(cx, "later-term", term, old);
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
        cx.disk.current_term = term;
        cx.disk.voted_for = None;
        self.role = Role::Follower;
        self.leader_id = None;
    }

    /// Turns a leader into a follower, abandoning any work in progress.
    pub(super) fn step_down(&mut self, cx: &mut Context) {
        self.report_unfinished_change(cx);
        self.role = Role::Follower;
        self.leader_id = None;
        cx.cancel_timer(Timer::Heartbeat);
        cx.cancel_timer(Timer::Transfer);
    }

    /// Handles a client request (§5.3, §8).
    fn on_client_request(&mut self, from: NodeId, origin: RequestId, op: Op, cx: &mut Context) {
        // Run these checks here too, because a busy leader's heartbeat timer never fires.
        self.check_quorum(cx);
        self.abort_change_if_new_server_silent(cx);
        let client = origin.client;
        self.note_forwarder(from, client);
        if !self.is_leader() && etcd::is_serializable_read(&op, cx) {
            ran!(cx, "read-locally" => story::READS_SERIALIZABLY, op.to_string());
            return self.answer_read_from_state_machine(origin, &op, cx);
        }
        if etcd::refuses_requests(cx) {
            narrate!(cx, story::LEARNER_REFUSES, client);
            return self.reply_to_client(origin, Answer::NotLeader(None), cx);
        }
        let Role::Leader(leader) = &self.role else {
            if let Some(leader) = self.forwards_to(from, client, cx) {
                narrate!(cx, story::FORWARDS, op.to_string(), leader);
                return cx.send(leader, Message::ClientRequest { origin, op });
            }
            // Redirect the client to the leader, if one is known.
            ran!(cx, "redirect", self.leader_id);
            let answer = client::not_leader(client, self.leader_id, cx);
            return self.reply_to_client(origin, answer, cx);
        };
        if let Some(response) = self.store.answered(origin) {
            // A duplicate request: resend the stored response instead of executing the command twice (§8).
            ran!(cx, "repeat" => client::TWICE, client);
            self.reply_to_client(origin, Answer::Done(response), cx);
        } else if let Some(transfer) = leader.transfer {
            ran!(cx, "turn-away" => story::HANDS_OVER, transfer.target, client);
            self.reply_to_client(origin, Answer::NotLeader(None), cx);
        } else if op.value.is_none() && cx.config.reads != ReadMode::Log {
            self.on_read(origin, op, cx);
        } else {
            ran!(cx, "append", cx.disk.log.last_index() + 1);
            self.append_and_replicate(LogCommand::Op { origin: Some(origin), op }, cx);
        }
    }

    /// Sends a reply back the way that its request came.
    pub(super) fn reply_to_client(&self, origin: RequestId, answer: Answer, cx: &mut Context) {
        let next = self.forwarders.get(&origin.client).copied().unwrap_or(origin.client);
        cx.send(next, Message::ClientReply { origin, answer });
    }

    /// Handles an operation submitted directly to this server rather than through a client.
    pub fn on_request_without_client(&mut self, op: Op, cx: &mut Context) {
        if self.is_leader() {
            ran!(cx, "append", cx.disk.log.last_index() + 1);
            self.append_and_replicate(LogCommand::Op { origin: None, op }, cx);
        } else {
            narrate!(cx, story::REFUSES_WRITE, op.to_string());
        }
    }

    /// Applies committed entries in log order, so that all state machines go through the same states (§5.3).
    pub(super) fn apply_committed(&mut self, cx: &mut Context) {
        ran!(cx, "apply", self.commit_index);
        while self.last_applied < self.commit_index {
            let Some(Entry { term, command }) = cx.disk.log.get(self.last_applied + 1) else { break };
            self.last_applied += 1;
            let LogCommand::Op { origin, op } = command else { continue };
            let response = self.store.apply(*origin, op);
            // The leader replies once the entry is applied, but only if the entry is from its own term, which
            // means that it received the request itself.
            let asked_here = self.is_leader() && *term == cx.disk.current_term;
            if let Some(origin) = origin.filter(|_| asked_here) {
                ran!(cx, "answer", origin.client);
                let answer = Answer::Done(response);
                self.reply_to_client(origin, answer, cx);
            }
        }
        self.store_applied_entries(cx);
        self.compact_log_if_due(cx);
    }
}
