//! Reads that do not go through the log: `ReadIndex` (dissertation, §6.4), step by step. A leader that has a lease
//! answers at once: `leases` (§6.4.1).
//!
//! Both rest on *rounds*: each `AppendEntries` says in which round of heartbeats it was sent, and each reply to which
//! round it answers. When a majority has answered a round, nobody else led when it began.

use super::leases::uses_leases;
use super::message::Message;
use super::server::{LeaderState, Role, Server};
use super::{Context, story};
use netsplit_kit::client::Answer;
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::{Micros, Value, narrate};
use serde::Serialize;
use std::collections::VecDeque;

netsplit_sim::choices! {
    /// How a leader answers reads.
    pub enum ReadMode {
        /// As an entry of the log.
        Log "log",
        /// From the state machine, after a round of heartbeats (dissertation, §6.4).
        ReadIndex "read-index" => "ReadIndex",
        /// From the state machine under a lease, or else as with `ReadIndex` (§6.4.1).
        Lease "lease",
        /// From the state machine, without any check: a deposed leader returns stale data.
        Local "local",
    }
}

impl ReadMode {
    /// Whether a read can have to wait for a round of heartbeats.
    pub fn uses_rounds(self) -> bool {
        matches!(self, ReadMode::ReadIndex | ReadMode::Lease)
    }
}

/// A read that waits.
#[derive(Clone, Debug, Serialize)]
pub struct PendingRead {
    /// Who asks.
    pub origin: RequestId,
    /// For what.
    pub op: Op,
    /// Its readIndex and the round that must be answered first; none while the leader has committed nothing of its
    /// term.
    pub index: Option<(u64, u64)>,
}

/// What a leader keeps for reads. Rounds are begun and confirmed in `leases`, which goes by when they began.
#[derive(Clone, Debug, Default, Serialize)]
pub struct LeaderReadState {
    /// The latest round of heartbeats.
    pub round: u64,
    /// The latest that a majority has answered.
    pub answered: u64,
    /// Rounds since then that may still give a lease, with the time at which they began.
    pub begun: VecDeque<(u64, Micros)>,
    /// When the latest round began that a majority has answered: where the lease starts, on this leader's clock.
    pub lease_start: Option<Micros>,
    /// The shortest election timeout with which it has begun a round. Raising that setting must not extend a lease afterwards.
    /// The digest leaves it out, so that older links stay valid.
    #[serde(skip)]
    pub shortest_timeout: Option<Micros>,
    /// Whether it gave its lease up for the rest of its term.
    pub lease_over: bool,
    /// What waits, in the order of arrival.
    pub waiting: Vec<PendingRead>,
}

impl LeaderReadState {
    /// Whether it was never used. Left out of the digest then, as before there were reads outside the log.
    pub(super) fn is_unused(&self) -> bool {
        self.round == 0 && self.waiting.is_empty() && !self.lease_over
    }
}

impl Server {
    /// A client asks the leader for a read that need not go through the log.
    pub(super) fn on_read(&mut self, origin: RequestId, op: Op, cx: &mut Context) {
        if cx.config.reads == ReadMode::Local {
            narrate!(cx, story::READS_LOCALLY, op.to_string());
            return self.answer_read_from_state_machine(origin, &op, cx);
        }
        if self.try_answer_read_under_lease(origin, &op, cx) {
            return;
        }
        let Role::Leader(leader) = &mut self.role else { return };
        if leader.reads.waiting.iter().any(|read| read.origin == origin) {
            return;
        }
        leader.reads.waiting.push(PendingRead { origin, op, index: None });
        if !self.has_committed_in_its_term(cx) {
            let term = cx.disk.current_term;
            narrate!(cx, story::READ_WAITS, term, origin.client);
        }
        self.assign_read_index_to_pending_reads(cx);
    }

    /// Step 1: a new leader can't know what is committed before it has committed an entry of its own term. Until then
    /// reads wait.
    pub(super) fn has_committed_in_its_term(&self, cx: &Context) -> bool {
        cx.disk.log.term(self.commit_index) == Some(cx.disk.current_term)
    }

    /// Step 2: the read must see everything that is committed now, so the leader notes up to where that is (readIndex).
    /// Step 3: it asks the others whether it still leads, because a newer leader may have committed more.
    pub(super) fn assign_read_index_to_pending_reads(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &self.role else { return };
        let is_new = |read: &PendingRead| read.index.is_none();
        if !leader.reads.waiting.iter().any(is_new) || !self.has_committed_in_its_term(cx) {
            return;
        }
        let Role::Leader(leader) = &mut self.role else { return };
        let (read_index, round) = (self.commit_index, leader.reads.round + 1);
        for read in leader.reads.waiting.iter_mut().filter(|read| is_new(read)) {
            read.index = Some((read_index, round));
            let said = Value::Text(read.op.to_string());
            narrate!(cx, story::READ_INDEX, read_index, said);
        }
        if !uses_leases(cx.config) {
            leader.reads.begin_heartbeat_round(cx.now, cx.config); // With leases every broadcast begins one.
        }
        self.broadcast_append_entries(cx);
        self.confirm_round_and_answer_reads(cx);
    }

    /// A round counts when a majority has answered it or a later one.
    pub(super) fn confirm_round_and_answer_reads(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        let round = leader.majority_value(leader.reads.round, cx, |peer| peer.round);
        if round > leader.reads.answered {
            leader.reads.confirm_heartbeat_round(round);
            self.answer_reads(cx);
        }
    }

    /// Steps 4 and 5: once a majority has answered and the state machine has caught up with the readIndex, the read is
    /// answered from there.
    fn answer_reads(&mut self, cx: &mut Context) {
        let Role::Leader(LeaderState { reads, .. }) = &mut self.role else { return };
        let (answered, applied) = (reads.answered, self.last_applied);
        let ready = |read: &PendingRead| {
            read.index.is_some_and(|(index, round)| index <= applied && round <= answered)
        };
        let (ready, waiting) = std::mem::take(&mut reads.waiting).into_iter().partition(ready);
        reads.waiting = waiting;
        for PendingRead { origin, op, .. } in ready {
            narrate!(cx, story::STILL_LEADS, op.to_string());
            self.answer_read_from_state_machine(origin, &op, cx);
        }
    }

    pub(super) fn answer_read_from_state_machine(&self, origin: RequestId, op: &Op, cx: &mut Context) {
        let answer = Answer::Done(self.store.read(&op.key));
        cx.send(origin.client, Message::ClientReply { origin, answer });
    }
}
