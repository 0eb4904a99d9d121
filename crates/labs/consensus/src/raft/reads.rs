//! Reads that bypass the log: `ReadIndex` (dissertation, §6.4), step by step. A leader that holds a lease can
//! answer immediately instead; see `leases` (§6.4.1).
//!
//! Both rely on numbered *rounds* of heartbeats. Each `AppendEntries` carries its round, and each reply
//! echoes it. Once a majority has acknowledged a round, the leader knows that there was no newer leader when
//! the round started.

use super::leases::uses_leases;
use super::server::{LeaderState, Role, Server};
use super::{Context, story};
use netsplit_kit::client::Answer;
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::{Micros, Value, narrate, ran};
use serde::Serialize;
use std::collections::VecDeque;

netsplit_sim::choices! {
    pub enum ReadMode {
        /// By appending each read to the log.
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
    /// Returns whether a read in this mode might have to wait for a round of heartbeats.
    pub fn uses_rounds(self) -> bool {
        matches!(self, ReadMode::ReadIndex | ReadMode::Lease)
    }
}

/// A read that the leader can't answer yet.
#[derive(Clone, Debug, Serialize)]
pub struct PendingRead {
    /// The client request to reply to.
    pub origin: RequestId,
    /// The read operation.
    pub op: Op,
    /// The read's `readIndex`, and the round that a majority must acknowledge before the read is answered.
    /// `None` until the leader has committed an entry from its own term.
    pub index: Option<(u64, u64)>,
}

/// A leader's state for reads that bypass the log. The methods that start and confirm rounds are in `leases`,
/// because that module needs each round's start time.
#[derive(Clone, Debug, Default, Serialize)]
pub struct LeaderReadState {
    /// The latest round of heartbeats.
    pub round: u64,
    /// The latest round that a majority has acknowledged.
    pub answered: u64,
    /// The unacknowledged rounds that could still extend the lease, each with its start time.
    pub begun: VecDeque<(u64, Micros)>,
    /// The start of the lease on this leader's clock: the time when the latest acknowledged round started.
    pub lease_start: Option<Micros>,
    /// The lowest value that the minimum election timeout has had at the start of any of this leader's
    /// rounds. Tracking it ensures that raising the setting can't extend a lease retroactively.
    pub shortest_timeout: Option<Micros>,
    /// Whether the leader has given up its lease for the rest of its term.
    pub lease_over: bool,
    /// The pending reads, in order of arrival.
    pub waiting: Vec<PendingRead>,
}

impl Server {
    /// Handles a read that bypasses the log: answers it immediately if the read mode allows, and otherwise
    /// queues it.
    pub(super) fn on_read(&mut self, origin: RequestId, op: Op, cx: &mut Context) {
        ran!(cx, "on-read");
        if cx.config.reads == ReadMode::Local {
            ran!(cx, "read-locally" => story::READS_LOCALLY, op.to_string());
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

    /// Step 1: returns whether this leader has committed an entry from its own term. Until then it can't know
    /// which entries are committed, so reads must wait.
    pub(super) fn has_committed_in_its_term(&self, cx: &Context) -> bool {
        cx.disk.log.term(self.commit_index) == Some(cx.disk.current_term)
    }

    /// Step 2: saves the commit index as the `readIndex` of each new read, which must see everything
    /// committed so far. Step 3: starts a round of heartbeats to confirm leadership, because a newer leader
    /// might have committed more.
    pub(super) fn assign_read_index_to_pending_reads(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &self.role else { return };
        let is_new = |read: &PendingRead| read.index.is_none();
        if !leader.reads.waiting.iter().any(is_new) || !self.has_committed_in_its_term(cx) {
            return;
        }
        let Role::Leader(leader) = &mut self.role else { return };
        let read_index = self.commit_index;
        let round = leader.reads.round + 1;
        ran!(cx, "read-index", read_index);
        ran!(cx, "begin-round", round);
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

    /// Confirms the latest round that a majority has acknowledged, and answers the reads that were waiting
    /// for it. A reply to a later round also counts for earlier ones.
    pub(super) fn confirm_round_and_answer_reads(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        let round = leader.majority_value(leader.reads.round, cx, |peer| peer.round);
        if round > leader.reads.answered {
            ran!(cx, "confirm", round);
            leader.reads.confirm_heartbeat_round(round);
            if leader.reads.lease_start.is_some() {
                ran!(cx, "lease");
            }
            self.answer_reads(cx);
        }
    }

    /// Steps 4 and 5: answers each read from the state machine once its round is confirmed and the state
    /// machine has reached its `readIndex`.
    fn answer_reads(&mut self, cx: &mut Context) {
        let Role::Leader(LeaderState { reads, .. }) = &mut self.role else { return };
        let answered = reads.answered;
        let applied = self.last_applied;
        let ready = |read: &PendingRead| {
            read.index.is_some_and(|(index, round)| index <= applied && round <= answered)
        };
        let (ready, waiting) = std::mem::take(&mut reads.waiting).into_iter().partition(ready);
        reads.waiting = waiting;
        for PendingRead { origin, op, .. } in ready {
            ran!(cx, "answer-read" => story::STILL_LEADS, op.to_string());
            self.answer_read_from_state_machine(origin, &op, cx);
        }
    }

    pub(super) fn answer_read_from_state_machine(&self, origin: RequestId, op: &Op, cx: &mut Context) {
        let answer = Answer::Done(self.store.read(&op.key));
        self.reply_to_client(origin, answer, cx);
    }
}
