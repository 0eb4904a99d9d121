//! Checks the properties of the atomic commitment problem after every event. Also checks that no money is
//! lost, which follows from those properties.
//!
//! The numbering follows Babaoglu and Toueg (*Understanding Non-Blocking Atomic Commitment*, 1993). Bernstein
//! et al. (1987, 7.3) number the same conditions differently:
//!
//! | here | Bernstein et al. | condition |
//! |---|---|---|
//! | AC1 | AC1 | all processes reach the same decision |
//! | AC2 | AC3 | Commit only if every vote is Yes |
//! | AC3 | AC4 | Commit if every vote is Yes and nothing fails |
//! | AC4 | AC2 | no process reverses a decision |
//! | Termination | AC5 | once all failures are repaired, every process decides |

use super::coordinator::RecentReplies;
use super::disk::{Event, Record};
use super::message::State;
use super::participant::{Participation, Stage};
use super::transaction::{Decision, Transfer, Tx};
use super::{Body, Commit, Config, Phase, Replies, assumptions, story};
use netsplit_kit::durability::{Copies, DurabilityMonitor, Durable, Loss};
use netsplit_kit::quorum::Tally;
use netsplit_sim::prelude::*;
use netsplit_sim::{Operation, SharedMap};
use std::collections::BTreeMap;

/// How long a process may stay undecided after the last fault, in µs.
const DECIDED_WITHIN: u64 = 5_000_000;

/// The longest timeout that is compatible with the deadline, in µs. With anything longer, a few consecutive
/// timeouts would exceed the deadline.
const SLOW_TIMEOUT: Micros = DECIDED_WITHIN / 4;

/// The shortest wait that counts as blocking, in µs. During a shorter wait, a reply might still be in flight,
/// no matter how often the bank has asked.
const BLOCKED_AFTER: Micros = 1_000_000;

netsplit_sim::properties! {
    AGREEMENT "AC1 Agreement":
        "No two processes decide differently. The client is told the same decision.";
    ALL_YES "AC2 Commit Needs All Yes":
        "A process commits only if every participant has voted Yes.";
    JUSTIFIED "AC3 Abort Justified":
        "No transaction is aborted without a reason. If every participant votes Yes and nothing fails, the \
         transaction is committed.";
    STABLE "AC4 Stable": "No process ever reverses its decision.";
    MONEY "Money Conserved":
        "Money is neither lost nor created. A transfer takes effect at every bank or at none.";
    NON_BLOCKING "Non-blocking":
        "A crash never blocks the surviving participants. A participant that stays up never has to wait \
         until a crashed process has recovered.";
    TERMINATION "Termination":
        "Every transaction is eventually decided. Once all failures are repaired and no new ones occur, \
         every process that knows of the transaction eventually decides.", eventually DECIDED_WITHIN;
    DURABILITY "Durability":
        "A committed transaction is never forgotten. Once the client or a participant learns of the commit, the \
         decision stays on record, and each participant's part of the transaction survives on its disk.",
        durability;
}

/// The properties at risk if a timeout expires early, but only ever leads to a safe decision.
pub const NEEDS_PATIENCE: &[usize] = &[JUSTIFIED];
/// The properties at risk if three-phase commit assumes that a running process has crashed.
pub const NEEDS_SYNCHRONY: &[usize] = &[AGREEMENT, JUSTIFIED, STABLE, MONEY, NON_BLOCKING];

#[derive(Clone, Copy, Debug, Default)]
struct Decisions {
    transfer: Option<Transfer>,
    yes: Tally,
    /// The banks that have lost their Yes records.
    forgotten: Tally,
    /// The banks that have lost their disks since they voted Yes.
    wiped: Tally,
    /// The processes that have ever decided Commit.
    commit: Tally,
    abort: Tally,
    /// Whether an example began in the middle of this transaction, so that earlier faults are unknown.
    is_given: bool,
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// The number of log records read so far from each node, including records that were later lost.
    records_read: Vec<u64>,
    /// The sum of each bank's committed transfers, in euros.
    transferred: Vec<i64>,
    decisions: SharedMap<Tx, Decisions>,
    /// Each node's undecided transactions, with the time at which each wait began.
    undecided: Vec<BTreeMap<Tx, Micros>>,
    /// The time until which a slow timer might still be running, even if its setting has since been lowered.
    excused_until: Micros,
    /// What each coordinator had counted after its last event, so that the picture can show it after a crash.
    replies: Vec<RecentReplies>,
    /// The longest time that a coordinator's message has had to wait behind other transactions' messages.
    queued: Micros,
    /// The banks that were taking part in a transfer when they last ran.
    in_doubt: Tally,
    /// The commits that a client or a bank knows of, until all of their banks have forced them to disk.
    commits: DurabilityMonitor<Tx>,
    /// Whether an example has written records that haven't been read yet.
    has_given_records: bool,
}

impl Durable for Tx {
    const IS_NARRATED: bool = false;

    fn loss(&self, _: NodeId) -> Loss {
        let line = sentence!(story::DECISION_LOST, *self);
        Loss { nodes: vec![self.coordinator], line }
    }
}

impl Properties for Commit {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let node = seen.node;
        let place = node.index();
        let slot = &seen.nodes[place];
        monitors.records_read.resize(seen.nodes.len(), 0);
        monitors.transferred.resize(seen.nodes.len(), 0);
        if std::mem::take(&mut monitors.has_given_records) {
            (0..seen.nodes.len()).for_each(|other| monitors.read_log(other.into(), seen, report));
        }
        monitors.read_log(node, seen, report);
        for &number in seen.operations.ended {
            if let Some(operation) = seen.operations.operation_by_number(number) {
                monitors.on_reply(operation, report);
            }
        }

        if u64::from(node.0) >= seen.config.coordinators {
            monitors.check_balance(node, slot.disk.balance, seen.config.balance as i64, report);
            monitors.check_total(seen, report);
            if slot.state.is_none() {
                monitors.observe_lost_votes(seen, report);
            }
        }
        if let Some(Commit::Coordinator(coordinator)) = &slot.state {
            monitors.replies.resize(seen.config.coordinators as usize, RecentReplies::default());
            monitors.replies[place].observe(coordinator.replies);
            let ahead = coordinator.outbox.backlog().saturating_sub(seen.config.participants);
            monitors.queued = monitors.queued.max(ahead * seen.config.send_gap);
        }
        monitors.check_decisions(seen, report);
        monitors.observe_waits(seen);
        if Self::is_property_enabled(NON_BLOCKING, seen.config) {
            non_blocking(seen, report);
        }
    }

    fn check_after_message_loss(
        monitors: &mut Monitors,
        seen: &MonitorContext<Self>,
        report: &mut PropertyReport,
    ) {
        monitors.check_decisions(seen, report);
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        match property {
            NON_BLOCKING => config.trusts_timeouts(),
            MONEY => config.accounts,
            _ => true,
        }
    }

    fn check_assumptions(run: &mut Assumptions, monitors: &Monitors, _: &[NodeState<Self>], config: &Config) {
        assumptions::check(run, config, monitors.queued);
    }

    /// Returns whether the deadline is achievable. There must be time to try every process in turn and to
    /// send the queued messages, and a new coordinator must get its replies before it is replaced. With
    /// message loss, no deadline is long enough.
    fn do_liveness_assumptions_hold(
        slots: &[NodeState<Self>],
        config: &Config,
        network: &NetworkConfig,
    ) -> bool {
        let round_trip = config.round_trip(network.delay_max);
        // A ballot's random timeout is up to twice the decision timeout.
        let rounds = if config.replicated { 2 * (config.coordinators + 1) } else { config.participants + 1 };
        let queued = slots.iter().filter_map(|slot| slot.state.as_ref()).map(|state| match state {
            Commit::Participant(participant) => participant.outbox.backlog(),
            Commit::Coordinator(coordinator) => coordinator.outbox.backlog(),
        });
        let needed = config.vote_timeout.max(config.lock_timeout)
            + rounds * (config.decision_timeout + round_trip)
            + 2 * config.ack_timeout
            + queued.max().unwrap_or(0) * config.send_gap;

        let has_failover = config.replicated || config.is_three_phase();
        network.loss == 0
            && config.longest_timeout() <= SLOW_TIMEOUT
            && needed < DECIDED_WITHIN
            && (!has_failover || config.decision_timeout >= 2 * round_trip)
    }

    /// With slow timeouts, a wait of any length is allowed, but Termination isn't reported as fulfilled until
    /// the wait ends.
    fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], config: &Config) -> bool {
        config.longest_timeout() <= SLOW_TIMEOUT || slots.iter().all(|slot| undecided(slot).is_empty())
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        let oldest = monitors.undecided.iter().flat_map(BTreeMap::values).min()?;
        Some(monitors.excused_until.max(*oldest))
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let nodes = monitors.undecided.iter().enumerate();
        let waits = nodes.flat_map(|(node, waits)| waits.iter().map(move |(tx, since)| (*since, node, *tx)));
        let (since, node, tx) = waits.min().filter(|_| property == TERMINATION)?;
        Some(sentence!(story::UNDECIDED, NodeId::from(node), tx, Value::Time(since)))
    }
}

/// Looks for the decision to commit, or for anything from which the survivors could work it out again.
fn copies_of_commit(tx: Tx, banks: Option<Tally>, seen: &MonitorContext<Commit>) -> Copies {
    let implies_commit = |event: Event| match event {
        Event::Decided(decision) | Event::Ready(decision) => decision == Decision::Commit,
        Event::Acceptor(acceptor) => Some(acceptor.accepted.yes) == banks,
        _ => false,
    };
    let has_record = |NodeState { state, disk, .. }: &NodeState<Commit>| {
        let erased = if state.is_some() { 0 } else { disk.log.len() - disk.log.forced() };
        disk.log
            .iter()
            .rev()
            .skip(erased as usize)
            .any(|record| record.tx == tx && implies_commit(record.event))
    };
    let is_committable = |slot: &NodeState<Commit>| match &slot.state {
        Some(Commit::Participant(bank)) => {
            bank.parts.iter().any(|part| part.tx == tx && part.stage == Stage::Committable)
        }
        _ => false,
    };

    Copies::from(has_record(&seen.nodes[tx.coordinator.index()]) || seen.nodes.iter().any(has_record))
        .or_transient(|| seen.nodes.iter().any(is_committable))
        .or_in_flight(seen, |message| {
            message.tx == tx
                && matches!(
                    message.body,
                    Body::Decision(Decision::Commit)
                        | Body::PreCommit
                        | Body::State(State::Committable | State::Committed)
                )
        })
}

/// The transactions that a process still has to decide.
fn undecided(slot: &NodeState<Commit>) -> Vec<Tx> {
    match &slot.state {
        Some(Commit::Participant(participant)) => participant.parts.iter().map(|part| part.tx).collect(),
        Some(Commit::Coordinator(coordinator)) => {
            let open = coordinator.active.iter().filter(|run| !matches!(run.phase, Phase::Committed { .. }));
            open.map(|run| run.tx).collect()
        }
        None => Vec::new(),
    }
}

impl Monitors {
    /// Records the votes of an example's transaction in advance, because its logs are read one at a time.
    pub(super) fn on_given(&mut self, tx: Tx, transfer: Transfer, yes: Tally, in_doubt: Tally) {
        let state = Decisions { transfer: Some(transfer), yes, is_given: true, ..Decisions::default() };
        self.decisions.insert(tx, state);
        self.in_doubt = in_doubt;
        self.has_given_records = true;
    }

    fn read_log(&mut self, node: NodeId, seen: &MonitorContext<Commit>, report: &mut PropertyReport) {
        let place = node.index();
        let (end, appended) = seen.nodes[place].disk.log.appended_since(self.records_read[place]);
        self.records_read[place] = end;
        for record in appended {
            self.on_record(node, *record, seen.faulty, report);
        }
    }

    pub(super) fn replies(&self, coordinator: NodeId, tx: Tx) -> Option<Replies> {
        self.replies.get(coordinator.index())?.about(tx)
    }

    pub(super) fn transfer(&self, tx: Tx) -> Option<Transfer> {
        self.decisions.get(&tx)?.transfer
    }

    /// Termination: times each transaction's wait separately, because a busy process is always waiting for
    /// something.
    fn observe_waits(&mut self, seen: &MonitorContext<Commit>) {
        let now = seen.when.at;
        let place = seen.node.index();
        self.undecided.resize_with(seen.nodes.len(), BTreeMap::new);
        let before = &self.undecided[place];
        let waits = undecided(&seen.nodes[place]).into_iter();
        self.undecided[place] = waits.map(|tx| (tx, before.get(&tx).copied().unwrap_or(now))).collect();

        let longest = seen.config.longest_timeout();
        if longest > SLOW_TIMEOUT {
            self.excused_until = self.excused_until.max(now + 2 * longest);
        }
    }

    /// Money Conserved: checks that the balances add up to the initial total whenever no bank is in doubt.
    fn check_total(&mut self, seen: &MonitorContext<Commit>, report: &mut PropertyReport) {
        if let Some(Commit::Participant(bank)) = &seen.nodes[seen.node.index()].state {
            self.in_doubt = self.in_doubt.without(seen.node);
            if bank.parts.iter().any(|part| part.stage != Stage::Waiting) {
                self.in_doubt.add(seen.node);
            }
        }

        let banks = &seen.nodes[seen.config.coordinators as usize..];
        let first = (seen.config.balance * seen.config.participants) as i64;
        let now: i64 = banks.iter().map(|slot| slot.disk.balance).sum();
        if now != first && self.in_doubt.count() == 0 {
            let line = sentence!(story::MONEY_MISSING, Value::Int(now), Value::Int(first));
            report.add_violation(MONEY, &[seen.node], line);
        }
    }

    /// Durability: once every bank has forced a commit, only a wipe can lose it, which `all_or_nothing` reports.
    fn check_decisions(&mut self, seen: &MonitorContext<Commit>, report: &mut PropertyReport) {
        let banks = |tx: &Tx| Some(self.decisions.get(tx)?.transfer?.participants());
        self.commits.release(|tx| {
            let has_forced = |bank: NodeId| {
                let disk = &seen.nodes[bank.index()].disk;
                disk.log.forced() == disk.log.len() && disk.decision(*tx) == Some(Decision::Commit)
            };
            banks(tx).is_some_and(|banks| banks.iter().all(has_forced))
        });
        if seen.nodes[seen.node.index()].state.is_none() {
            self.commits.unsettle();
        }
        self.commits.check(seen.node, |tx| copies_of_commit(*tx, banks(tx), seen), DURABILITY, report);
    }

    /// A crash takes a bank's unforced Yes records, and a wipe takes all of them.
    fn observe_lost_votes(&mut self, seen: &MonitorContext<Commit>, report: &mut PropertyReport) {
        let log = &seen.nodes[seen.node.index()].disk.log;
        let lost: Vec<Tx> = if seen.is_wipe {
            self.decisions
                .iter()
                .filter(|(_, state)| state.yes.contains(seen.node))
                .map(|(tx, _)| *tx)
                .collect()
        } else {
            let votes = log.from(log.forced()).filter(|record| matches!(record.event, Event::Yes(_)));
            votes.map(|record| record.tx).collect()
        };

        for tx in lost {
            let state = self.decisions.get_or_insert_default(tx);
            state.forgotten.add(seen.node);
            if seen.is_wipe {
                state.wiped.add(seen.node);
            }
            all_or_nothing(state, tx, report);
        }
    }

    fn on_record(
        &mut self,
        node: NodeId,
        Record { tx, event }: Record,
        faulty: bool,
        report: &mut PropertyReport,
    ) {
        let state = self.decisions.get_or_insert_default(tx);
        match event {
            Event::Start(transfer) => state.transfer = Some(transfer),
            Event::Yes(_) => {
                state.yes.add(node);
                state.forgotten = state.forgotten.without(node);
                state.wiped = state.wiped.without(node);
            }
            Event::Decided(decision) => {
                // A process that loses a commit in a crash applies it again when it relearns the decision, so
                // count only the first application.
                let is_new_commit = decision == Decision::Commit && !state.commit.contains(node);
                if is_new_commit && let Some(transfer) = state.transfer {
                    self.transferred[node.index()] += transfer.change(node);
                    if transfer.participants().contains(node)
                        && !self.commits.items().any(|other| *other == tx)
                    {
                        self.commits.watch(tx);
                    }
                }
                state.add(node, decision);
                stable(state, node, tx, decision, report);
                agreement(state, node, tx, decision, report);
                commit_needs_all_yes(state, node, tx, decision, report);
                all_or_nothing(state, tx, report);
            }
            Event::End | Event::Ready(_) | Event::Acceptor(_) => return,
        }
        abort_justified(state, tx, node, faulty, report);
    }

    /// AC1 for clients: the reply to a client counts as the coordinator's decision, even if no decision is in
    /// the log.
    fn on_reply(&mut self, operation: &Operation, report: &mut PropertyReport) {
        let decision = match operation.ended {
            Some((_, Outcome::Ok(_))) => Decision::Commit,
            Some((_, Outcome::Fail(_))) => Decision::Abort,
            _ => return,
        };
        let Some(tx) = Tx::named(&operation.key, operation.client) else { return };
        let state = self.decisions.get_or_insert_default(tx);
        state.add(tx.coordinator, decision);
        if decision == Decision::Commit {
            self.commits.watch(tx);
        }
        agreement(state, tx.coordinator, tx, decision, report);
    }

    /// Money Conserved: checks that a bank's balance is its initial balance plus the sum of its committed
    /// transfers.
    fn check_balance(&self, node: NodeId, balance: i64, initial: i64, report: &mut PropertyReport) {
        let due = initial + self.transferred[node.index()];
        if balance != due {
            let line = sentence!(story::MONEY_WRONG, node, Value::Int(balance), Value::Int(due));
            report.add_violation(MONEY, &[node], line);
        }
    }
}

impl Decisions {
    fn add(&mut self, node: NodeId, decision: Decision) {
        match decision {
            Decision::Commit => self.commit.add(node),
            Decision::Abort => self.abort.add(node),
        }
    }

    /// Returns the opposite decision and the processes that have made that decision at some point.
    fn opposite(&self, decision: Decision) -> (Decision, Tally) {
        match decision {
            Decision::Commit => (Decision::Abort, self.abort),
            Decision::Abort => (Decision::Commit, self.commit),
        }
    }
}

fn agreement(state: &Decisions, node: NodeId, tx: Tx, decision: Decision, report: &mut PropertyReport) {
    let (opposite, dissenters) = state.opposite(decision);
    if let Some(first) = dissenters.without(node).iter().next() {
        let line = sentence!(story::DISAGREE, node, decision, tx, first, opposite);
        report.add_violation(AGREEMENT, &[node, first], line);
    }
}

fn commit_needs_all_yes(
    state: &Decisions,
    node: NodeId,
    tx: Tx,
    decision: Decision,
    report: &mut PropertyReport,
) {
    if decision == Decision::Commit
        && let Some(transfer) = state.transfer
        && let Some(missing) = transfer.participants().except(state.yes).iter().next()
    {
        let line = sentence!(story::COMMIT_WITHOUT, node, tx, missing);
        report.add_violation(ALL_YES, &[node, missing], line);
    }
}

/// AC3: reports an unjustified abort. Runs on every vote as well as every decision, because a vote can come
/// after the decision.
fn abort_justified(state: &Decisions, tx: Tx, node: NodeId, faulty: bool, report: &mut PropertyReport) {
    let all_yes = state.transfer.is_some_and(|transfer| transfer.participants() == state.yes);
    if !faulty && !state.is_given && all_yes && state.abort != Tally::default() {
        report.add_violation(JUSTIFIED, &[node], sentence!(story::UNJUSTIFIED, tx));
    }
}

fn stable(state: &Decisions, node: NodeId, tx: Tx, decision: Decision, report: &mut PropertyReport) {
    let (_, dissenters) = state.opposite(decision);
    if dissenters.contains(node) {
        let line = sentence!(story::CHANGED_MIND, node, decision, tx);
        report.add_violation(STABLE, &[node], line);
    }
}

/// Money Conserved: reports a violation if a transfer was committed at one bank and aborted at another, or
/// if a bank no longer has the record that it needs to apply a committed transfer. A wipe also violates
/// Durability, even if the balance happens to be right.
fn all_or_nothing(state: &Decisions, tx: Tx, report: &mut PropertyReport) {
    let Some(transfer) = state.transfer else { return };
    let first_bank = |nodes: Tally| nodes.among(transfer.participants()).iter().next();
    let is_committed = state.commit != Tally::default();

    if is_committed && let Some(bank) = first_bank(state.wiped) {
        report.add_violation(DURABILITY, &[bank], sentence!(story::VOTE_LOST, tx, bank));
    }
    if let (Some(paid), Some(unpaid)) =
        (first_bank(state.commit), first_bank(state.abort.except(state.commit)))
    {
        let line = sentence!(story::MONEY_LOST, tx, paid, unpaid);
        report.add_violation(MONEY, &[paid, unpaid], line);
    } else if is_committed && let Some(bank) = first_bank(state.forgotten.except(state.commit)) {
        report.add_violation(MONEY, &[bank], sentence!(story::VOTE_LOST, tx, bank));
    }
}

/// Non-blocking: checks that a crashed process doesn't block a participant that has stayed up since it voted.
/// Such a participant should wait for each other process at most once, and then take over.
fn non_blocking(seen: &MonitorContext<Commit>, report: &mut PropertyReport) {
    let node = seen.node;
    let Some(Commit::Participant(participant)) = &seen.nodes[node.index()].state else { return };
    let is_blocked = |part: &&Participation| {
        let banks = part.transfer.participants();
        part.operational
            && part.leading.is_none()
            && u64::from(part.rounds) > banks.count() + 1
            && seen.local_time.saturating_sub(part.since) >= BLOCKED_AFTER
            && banks.with(part.tx.coordinator).iter().any(|other| seen.nodes[other.index()].state.is_none())
    };
    if let Some(part) = participant.parts.iter().find(is_blocked) {
        let line = sentence!(story::STILL_BLOCKED, node, u64::from(part.rounds), part.tx);
        report.add_violation(NON_BLOCKING, &[node], line);
    }
}
