//! The properties of atomic broadcast for primary–backup systems (§II-B and §III of the paper), checked at
//! every delivery. Prefix consistency comes from ZooKeeper's TLA+ specification, and the client guarantees
//! from Hunt 2010, §2.3.
//!
//! The first transaction delivered at each index defines the reference order. As long as every server follows
//! that order, no further comparison is needed.

use super::disk::{History, Transaction, zxid};
use super::{Config, LeaderState, Phase, Server, Step, Zab, story};
use crate::committed::{self, Write};
use netsplit_kit::durability::DurabilityMonitor;
use netsplit_kit::linearizability_monitor::{self, LinearizabilityMonitor};
use netsplit_kit::liveness::{self, LivenessMonitor};
use netsplit_kit::model::Model;
use netsplit_kit::starting_values::NO_CLIENT;
use netsplit_sim::prelude::*;
use netsplit_sim::{Operation, SharedVec};

/// The data model that clients see. Reads are linearizable only after a sync.
pub const MODEL: Model = Model::KeyValue;

netsplit_sim::properties! {
    INTEGRITY "Integrity":
        "No transaction comes out of nowhere. If a server delivers a transaction, a primary has broadcast it.";
    TOTAL_ORDER "Total Order":
        "All servers deliver transactions in the same order. If a server delivers transaction A before B, \
         every server that delivers B has already delivered A.";
    AGREEMENT "Agreement":
        "Committed histories never fork. If one server delivers transaction A and another delivers B, at \
         least one of them delivers both.";
    LOCAL_PRIMARY_ORDER "Local Primary Order":
        "A server delivers a primary's transactions in the order in which the primary broadcast them, \
         without gaps.";
    GLOBAL_PRIMARY_ORDER "Global Primary Order":
        "Transactions of an earlier primary are delivered before those of a later one.";
    PRIMARY_INTEGRITY "Primary Integrity":
        "A primary broadcasts nothing until it has delivered every transaction from earlier epochs that any \
         server ever delivers.";
    PREFIX_CONSISTENCY "Prefix Consistency":
        "For any two servers, the sequence of transactions that one has delivered is a prefix of the \
         other's.";
    FIFO_CLIENT_ORDER "FIFO Client Order":
        "A client's requests take effect in the order in which it sent them: a read reflects the client's own \
         writes and everything that it has read before.";
    LINEARIZABILITY "Linearizability":
        linearizability_monitor::ABOUT;
    LIVENESS "Liveness":
        liveness::ABOUT, eventually liveness::DEADLINE;
    DURABILITY "Durability":
        "A committed write is never lost. It stays on at least one disk, and every later leader has it.",
        durability;
}

/// A server's progress as of the previous check.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Progress {
    delivered: u64,
    delivered_fingerprint: u64,
    last: u64,
    fingerprint: u64,
}

/// A primary that has broadcast at least one transaction.
#[derive(Clone, Debug)]
struct Primary {
    epoch: u64,
    server: NodeId,
    /// The transactions that the primary had delivered before its first broadcast.
    delivered: History,
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    progress: Vec<Progress>,
    /// The reference order: at each index, the first transaction that any server delivered there.
    order: History,
    /// Whether two servers have delivered different transactions at the same index. If so, there is no single
    /// order to check replies against.
    has_forked: bool,
    /// For each transaction in `order`, the server that delivered it first.
    first: SharedVec<NodeId>,
    primaries: Vec<Primary>,
    /// Every transaction that a primary has broadcast.
    broadcast: SharedVec<Transaction>,
    answers: LinearizabilityMonitor,
    writes: DurabilityMonitor<Write>,
    /// For each leader, the length of `order` when it was elected, or 0 once its history has been checked.
    inherited: SortedMap<NodeId, u64>,
    /// Whether a client has done a read without a sync. If so, the run needn't be linearizable.
    has_plain_reads: bool,
    /// For each client, a lower bound on how much of `order` the client has observed, as an index.
    views: SortedMap<NodeId, u64>,
    waits: LivenessMonitor,
}

impl Properties for Zab {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let place = seen.node.index();
        let slot = &seen.nodes[place];
        if place >= seen.config.servers as usize {
            monitors.waits.observe_client(seen);
            monitors.replies(seen, report);
            return;
        }

        let phase = server_of(slot).map(|server| &server.phase);
        let leads = matches!(phase, Some(Phase::Leading(LeaderState { step: Step::Broadcast, .. })));
        monitors.waits.observe_server(seen, leads);
        if matches!(phase, Some(Phase::Leading(_))) {
            monitors.check_leader(leads, seen, report);
        } else {
            monitors.inherited.remove(&seen.node);
        }

        monitors.progress.resize(seen.config.servers as usize, Progress::default());
        let before = monitors.progress[place];
        let after = Progress::of(slot);
        if before == after {
            return;
        }
        monitors.progress[place] = after;
        let history = &slot.disk.history;
        if history.fingerprint(before.last) != before.fingerprint {
            let has_copy = |write: &Write| seen.nodes.iter().any(|node| stores(&node.disk.history, write));
            monitors.writes.unsettle();
            monitors.writes.check(seen.node, has_copy, DURABILITY, report);
        }

        let Some(server) = server_of(slot) else { return };
        monitors.note_broadcasts(seen.node, server, slot, before, report);
        // A server whose history is replaced can deliver all of it again in the same event.
        let continues = after.delivered >= before.delivered
            && history.fingerprint(before.delivered) == before.delivered_fingerprint;
        let checked = if continues { before.delivered } else { 0 };
        if after.delivered > checked {
            monitors.deliveries(seen.node, history, checked, after.delivered, report);
        }
    }

    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], _: &Config) {
        run.assume_disks_survive(&["server"]);
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        match property {
            LINEARIZABILITY => config.sync,
            // Each election also waits for a better candidate.
            LIVENESS => liveness::fits_deadline(config.timeout_max + config.settle, config.client_timeout),
            _ => true,
        }
    }

    /// A new leader must complete two round trips before its followers time out, or the election starts
    /// again. Message loss doesn't affect streams.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        config.heartbeat.max(config.settle) + 4 * network.delay_max < config.timeout_min
    }

    fn waiting_since(_property: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.waits.waiting_since()
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        monitors.waits.describe_wait().filter(|_| property == LIVENESS)
    }
}

impl Monitors {
    /// Records a transaction from before the run, which an example has given.
    pub(super) fn assume_broadcast(&mut self, transaction: Transaction) {
        self.broadcast.push(transaction);
    }

    /// Returns how many transactions at the start of a history some server has delivered.
    pub(super) fn delivered_prefix(&self, history: &History) -> u64 {
        history.common_prefix(&self.order)
    }

    /// Followers adopt an established leader's history, so their copies can't save a write that it lacks. A slow
    /// leader can rightly lack the writes that a successor has committed since its election.
    fn check_leader(
        &mut self,
        is_established: bool,
        seen: &MonitorContext<Zab>,
        report: &mut PropertyReport,
    ) {
        let inherited = self.inherited.get(&seen.node).copied().unwrap_or(self.order.last_index());
        self.inherited.insert(seen.node, if is_established { 0 } else { inherited });
        if !is_established || inherited == 0 {
            return;
        }
        let history = &seen.nodes[seen.node.index()].disk.history;
        if let Some(write) =
            self.writes.items().find(|write| write.index <= inherited && !stores(history, write))
        {
            let line = sentence!(story::LEADS_WITHOUT, seen.node, write.op.to_string());
            report.add_violation(DURABILITY, &[seen.node], line);
        }
    }

    /// Checks the replies that a client has received. A client that restarts begins a new session.
    fn replies(&mut self, seen: &MonitorContext<Zab>, report: &mut PropertyReport) {
        if seen.nodes[seen.node.index()].state.is_none() {
            self.answers.give_up(seen.node, None);
            self.views.remove(&seen.node);
        }
        if seen.operations.is_empty() {
            return;
        }

        let operations = &seen.operations;
        let ended = || operations.ended.iter().filter_map(|number| operations.operation_by_number(*number));
        if self.has_forked {
            report.mark_undecided(FIFO_CLIENT_ORDER);
        } else {
            for operation in ended() {
                self.fifo_client_order(operation, report);
            }
        }

        let mut touched =
            ended().chain(operations.history.iter_from(operations.first_new_operation as usize));
        if !seen.config.sync && touched.any(|operation| operation.value.is_none()) {
            self.has_plain_reads = true;
            report.mark_undecided(LINEARIZABILITY);
        }
        self.linearizability(seen, report);
    }

    /// Checks linearizability. Without a sync, a stale read is not a violation, but it is still narrated.
    fn linearizability(&mut self, seen: &MonitorContext<Zab>, report: &mut PropertyReport) {
        let mut found = PropertyReport::default();
        self.answers.observe(MODEL, &seen.operations, 0, &mut found);
        for line in found.violation_lines() {
            if let [client, request, reply, ..] = &*line.args {
                report.add_story_line(sentence!(story::PAST, client.clone(), request.clone(), reply.clone()));
            }
            if !self.has_plain_reads {
                report.add_violation(LINEARIZABILITY, &[seen.node], line.clone());
            }
        }
    }

    /// Advances the client's view to the first index in the reference order that explains the reply. It is a
    /// violation if the view would have to move backwards. The check relies on values only, not on the zxids
    /// that servers report.
    fn fifo_client_order(&mut self, operation: &Operation, report: &mut PropertyReport) {
        let Some((_, Outcome::Ok(result))) = &operation.ended else { return };
        let client = operation.client;
        let is_read = operation.value.is_none();
        let value = if is_read { result.as_deref() } else { operation.value.as_deref() };
        let view = self.views.get(&client).copied().unwrap_or(0);
        let write_at = |index: u64| {
            let change = &self.order.get(index)?.command;
            let op = change.op.as_ref().filter(|op| *op.key == operation.key)?;
            Some((index, change.origin.client, op.value.as_deref()))
        };

        let last_seen = (1..=view).rev().find_map(write_at);
        if is_read && last_seen.and_then(|(.., written)| written) == value {
            return;
        }

        let mut later = (view + 1..=self.order.last_index()).filter_map(write_at);
        if let Some((index, ..)) =
            later.find(|(_, by, written)| *written == value && (is_read || *by == client))
        {
            self.views.insert(client, index);
        } else if is_read
            && let Some((index, ..)) = last_seen
            && let Some(newer) = self.order.get(index)
        {
            let line = sentence!(story::WENT_BACK, client, operation.key.clone(), value, text(newer));
            report.add_violation(FIFO_CLIENT_ORDER, &[client], line);
        }
    }

    /// Records that a leader has broadcast the transactions that it has just appended to its history.
    fn note_broadcasts(
        &mut self,
        node: NodeId,
        server: &Server,
        slot: &NodeState<Zab>,
        before: Progress,
        report: &mut PropertyReport,
    ) {
        let Phase::Leading(LeaderState { epoch: Some(epoch), step: Step::Broadcast, .. }) = server.phase
        else {
            return;
        };
        let history = &slot.disk.history;
        let own = history.from(before.last + 1).filter(|transaction| transaction.term == epoch);
        let new: Vec<Transaction> = own.cloned().collect();
        // A server that has lost its disk can begin the same epoch a second time.
        let Some(begins_epoch) = new.first().map(|first| first.command.counter == 1) else { return };
        for transaction in new {
            self.broadcast.push(transaction);
        }
        if !begins_epoch && self.primaries.iter().any(|other| (other.epoch, other.server) == (epoch, node)) {
            return;
        }

        let mut delivered = history.clone();
        delivered.delete_from(server.delivered.min(before.last) + 1);
        let primary = Primary { epoch, server: node, delivered };
        let earlier = self.order.from(1).take_while(|transaction| transaction.term < epoch).count() as u64;
        self.primary_integrity(&primary, earlier, report);
        self.primaries.push(primary);
    }

    /// Checks that `primary` had delivered the first `earlier` transactions of the reference order before it
    /// began to broadcast.
    fn primary_integrity(&self, primary: &Primary, earlier: u64, report: &mut PropertyReport) {
        let shared = primary.delivered.common_prefix(&self.order);
        if shared >= earlier {
            return;
        }
        if let Some(missed) = self.order.get(shared + 1) {
            let line = sentence!(story::LACKED, primary.server, primary.epoch, text(missed));
            report.add_violation(PRIMARY_INTEGRITY, &[primary.server], line);
        }
    }

    /// Checks the transactions that a server has just delivered: those after index `before`, up to and
    /// including `delivered`.
    fn deliveries(
        &mut self,
        node: NodeId,
        history: &History,
        before: u64,
        delivered: u64,
        report: &mut PropertyReport,
    ) {
        let ordered = self.order.last_index();
        let common = history.common_prefix(&self.order);
        for index in common.max(before) + 1..=delivered {
            let Some(transaction) = history.get(index) else { break };
            if !self.broadcast.iter().rev().any(|other| other == transaction) {
                let line = sentence!(story::UNHEARD_OF, node, text(transaction));
                report.add_violation(INTEGRITY, &[node], line);
            }
            order_of_primaries(node, history.get(index - 1), transaction, report);
            if let Some(op) = &transaction.command.op {
                committed::watch(&mut self.writes, index, Some(transaction.command.origin), op);
            }
        }

        if common < delivered.min(ordered) {
            self.has_forked = true;
            // Only the reference order is stored, so later deliveries can't be compared with every earlier
            // delivery.
            report.mark_undecided(TOTAL_ORDER);
            return self.disagreement(node, history, common + 1, report);
        }

        for index in ordered + 1..=delivered {
            let Some(transaction) = history.get(index) else { return };
            self.order.push(transaction.clone());
            self.first.push(node);
            if let Some(op) = &transaction.command.op
                && transaction.command.origin.client == NO_CLIENT
            {
                self.answers.apply_write_without_client(op, LINEARIZABILITY, report);
            }
            for primary in self.primaries.iter().filter(|primary| primary.epoch > transaction.term) {
                self.primary_integrity(primary, index, report);
            }
        }
    }

    /// Reports the properties that are violated when two servers deliver different transactions at index
    /// `at`.
    fn disagreement(&self, node: NodeId, history: &History, at: u64, report: &mut PropertyReport) {
        let (Some(mine), Some(theirs)) = (history.get(at), self.order.get(at)) else { return };
        let Some(other) = self.first.get(at as usize - 1) else { return };
        let line = if *other == node {
            committed::contradiction([node.into(), at.into(), text(mine), text(theirs)])
        } else {
            sentence!(story::DIFFER, node, text(mine), *other, text(theirs))
        };
        report.add_violation(PREFIX_CONSISTENCY, &[node, *other], line.clone());
        let has = |history: &History, wanted: &Transaction| history.from(1).any(|one| one == wanted);
        let both = has(history, theirs) || has(&self.order, mine);
        let property = if both { TOTAL_ORDER } else { AGREEMENT };
        report.add_violation(property, &[node, *other], line);
    }
}

/// Checks primary order: a transaction must directly follow its predecessor in the same epoch, and must not
/// follow a transaction from a later epoch.
fn order_of_primaries(
    node: NodeId,
    before: Option<&Transaction>,
    next: &Transaction,
    report: &mut PropertyReport,
) {
    let last = before.map_or_default(zxid);
    let new = zxid(next);
    let args = || [node.into(), text(next), before.map_or(Value::None, text)];
    if last.epoch > new.epoch {
        report.add_violation(GLOBAL_PRIMARY_ORDER, &[node], story::OUT_OF_ORDER.fill_placeholders(args()));
    } else if new.counter > 1 && (last.epoch, last.counter + 1) != (new.epoch, new.counter) {
        report.add_violation(LOCAL_PRIMARY_ORDER, &[node], story::OUT_OF_ORDER.fill_placeholders(args()));
    }
}

fn stores(history: &History, write: &Write) -> bool {
    history.get(write.index).is_some_and(|transaction| Some(transaction.command.origin) == write.origin)
}

fn text(transaction: &Transaction) -> Value {
    Value::Text(format!("{} {}", transaction.command, zxid(transaction)))
}

impl Progress {
    fn of(slot: &NodeState<Zab>) -> Self {
        let history = &slot.disk.history;
        let delivered = server_of(slot).map_or(0, |server| server.delivered);
        let last = history.last_index();
        Progress {
            delivered,
            delivered_fingerprint: history.fingerprint(delivered),
            last,
            fingerprint: history.fingerprint(last),
        }
    }
}

fn server_of(slot: &NodeState<Zab>) -> Option<&Server> {
    match &slot.state {
        Some(Zab::Server(server)) => Some(server),
        _ => None,
    }
}
