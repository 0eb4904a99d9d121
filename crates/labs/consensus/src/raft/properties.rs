//! The five properties of Figure 3 and the linearizability that they provide (§8), checked after every event.
//!
//! Each check looks only at what has changed on the node that handled the event. Log prefixes are compared by
//! fingerprint, so an event that changes nothing costs only a few comparisons.

use super::disk::{Disk, Entry, Log, LogCommand};
use super::election::is_leader_stickiness_on;
use super::leases::{HUNDRED_PERCENT, uses_leases};
use super::reads::ReadMode;
use super::server::{Role, Server};
use super::{Config, Raft, param, story};
use crate::committed::{self, Write};
use netsplit_kit::durability::DurabilityMonitor;
use netsplit_kit::linearizability_monitor::{self, LinearizabilityMonitor};
use netsplit_kit::liveness::{self, LivenessMonitor};
use netsplit_kit::model::Model;
use netsplit_kit::quorum::Tally;
use netsplit_sim::prelude::*;
use netsplit_sim::{NodeSet, SharedVec};
use netsplit_text::shown;
use std::rc::Rc;

/// The sequential model that clients' operations are checked against.
pub const MODEL: Model = Model::KeyValue;

// The first five properties are from Figure 3, linearizability is from §8, and liveness is from §5.6.
netsplit_sim::properties! {
    ELECTION_SAFETY "Election Safety":
        "At most one leader is elected per term.";
    LEADER_APPEND_ONLY "Leader Append-Only":
        "A leader adds entries to its log but never changes or deletes any.";
    LOG_MATCHING "Log Matching":
        "Logs that share an entry agree on everything before it. If two logs have an entry with the same \
         index and term, they are identical up to that index.";
    LEADER_COMPLETENESS "Leader Completeness":
        "Every committed entry is in the logs of all later leaders.";
    STATE_MACHINE_SAFETY "State Machine Safety":
        "No two servers apply different entries at the same index.";
    LINEARIZABILITY "Linearizability":
        linearizability_monitor::ABOUT;
    LIVENESS "Liveness":
        "Once faults stop, every waiting client eventually gets a reply. A leader is eventually elected, \
         too. After a server has been removed, both are only guaranteed if servers ignore candidates while \
         they hear from a leader.", eventually liveness::DEADLINE;
    DURABILITY "Durability":
        committed::ABOUT, durability;
}

/// What the monitors compare from one event to the next.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct ServerSummary {
    leads: Option<u64>,
    last_index: u64,
    fingerprint: u64,
    commit_index: u64,
    last_applied: u64,
}

/// A committed entry, with the term in which it was committed and the fingerprint of the log up to that
/// entry.
#[derive(Clone, Debug)]
struct Committed {
    term: u64,
    fingerprint: u64,
    entry: Entry,
}

#[derive(Clone, Debug, Default)]
pub struct PropertyMonitors {
    servers: Vec<ServerSummary>,
    /// The first leader elected in each term.
    leaders: Rc<SortedMap<u64, NodeId>>,
    /// The committed entries, by index.
    committed: SharedVec<Committed>,
    /// The entry applied at each index, and the server that applied it first.
    applied: SharedVec<(NodeId, Entry)>,
    replies: LinearizabilityMonitor,
    writes: DurabilityMonitor<Write>,
    waits: LivenessMonitor,
    /// Every server that a leader has counted as a member.
    members: Tally,
}

/// A server's state before and after one event.
struct ServerTransition<'a> {
    node: NodeId,
    disk: &'a Disk,
    slots: &'a [NodeState<Raft>],
    before: ServerSummary,
    after: ServerSummary,
}

impl ServerTransition<'_> {
    /// Returns the term for which the server has just been elected.
    fn elected(&self) -> Option<u64> {
        self.after.leads.filter(|term| self.before.leads != Some(*term))
    }
}

impl Properties for Raft {
    type Monitors = PropertyMonitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(
        monitors: &mut PropertyMonitors,
        seen: &MonitorContext<Self>,
        report: &mut PropertyReport,
    ) {
        let place = seen.node.index();
        if place >= seen.config.total_servers() as usize {
            monitors.waits.observe_client(seen);
            monitors.linearizability(seen, report);
            return;
        }
        if monitors.servers.len() <= place {
            monitors.record_baseline(seen);
        }
        let slot = &seen.nodes[place];
        let before = monitors.servers[place];
        let after = ServerSummary::of(slot);
        if before == after {
            return;
        }
        monitors.servers[place] = after;
        monitors.liveness(seen, after.leads.is_some(), report);

        let change = ServerTransition { node: seen.node, disk: &slot.disk, slots: seen.nodes, before, after };
        monitors.election_safety(&change, report);
        two_leaders(&change, report);
        leader_append_only(&change, report);

        let has_log_changed =
            (before.last_index, before.fingerprint) != (after.last_index, after.fingerprint);
        let has_discarded =
            has_log_changed && slot.disk.log.fingerprint(before.last_index) != before.fingerprint;
        if has_log_changed {
            let kept = if has_discarded { 0 } else { before.last_index };
            log_matching(&change, kept, seen.config.total_servers() as usize, report);
        }
        monitors.leader_completeness(&change, &seen.faults.wiped, report);
        monitors.state_machine_safety(&change, report);
        if has_discarded {
            let has_copy = |write: &Write| seen.nodes.iter().any(|node| stores(&node.disk, write));
            monitors.writes.unsettle();
            monitors.writes.check(seen.node, has_copy, DURABILITY, report);
        }
    }

    fn check_assumptions(
        run: &mut Assumptions,
        _: &PropertyMonitors,
        _: &[NodeState<Self>],
        config: &Config,
    ) {
        run.assume_disks_survive(&["server"]);
        if uses_leases(config) {
            run.only_for(&[LINEARIZABILITY], |run| assume_clocks_suit_leases(run, config));
        }
        if config.reads == ReadMode::Local {
            run.give_up(&[LINEARIZABILITY], &[param::reads.key]);
        }
        // A new leader's reads wait for a write that might never come.
        if config.reads.uses_rounds() && !config.noop {
            run.give_up(&[LIVENESS], &[param::noop.key, param::reads.key]);
        }
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        property != LIVENESS || liveness::fits_deadline(config.timeout_max, config.client_timeout)
    }

    /// Requires a lossless network that is fast enough for the election timeout. Otherwise any number of
    /// elections can fail.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        network.loss == 0 && config.heartbeat + 2 * network.delay_max < config.timeout_min
    }

    fn waiting_since(_property: usize, monitors: &PropertyMonitors) -> Option<Micros> {
        monitors.waits.waiting_since()
    }

    fn describe_wait(property: usize, monitors: &PropertyMonitors) -> Option<StoryLine> {
        monitors.waits.describe_wait().filter(|_| property == LIVENESS)
    }
}

impl PropertyMonitors {
    /// Updates the liveness monitor. Basic Raft doesn't guarantee progress once a server has been removed,
    /// because that server can depose every leader (dissertation, §4.2.3).
    fn liveness(&mut self, seen: &MonitorContext<Raft>, leads: bool, report: &mut PropertyReport) {
        self.waits.observe_server(seen, leads);
        if leads {
            let members = seen.nodes[seen.node.index()].disk.configurations.latest().all_members();
            self.members = self.members.union(members);
            if self.members != members && !is_leader_stickiness_on(seen.config) {
                report.mark_undecided(LIVENESS);
            }
        }
    }

    /// Passes a client's operations to the linearizability monitor. If the client has crashed, its
    /// outstanding requests have unknown outcomes.
    fn linearizability(&mut self, seen: &MonitorContext<Raft>, report: &mut PropertyReport) {
        if seen.nodes[seen.node.index()].state.is_none() {
            self.replies.give_up(seen.node, None);
        }
        if !seen.operations.is_empty() {
            self.replies.observe(MODEL, &seen.operations, LINEARIZABILITY, report);
        }
    }

    /// Records the servers' initial logs as the baseline, so that preset entries don't count as changes.
    fn record_baseline(&mut self, seen: &MonitorContext<Raft>) {
        let first = |slot: &NodeState<Raft>| ServerSummary {
            last_index: slot.disk.log.last_index(),
            fingerprint: slot.disk.log.fingerprint(slot.disk.log.last_index()),
            ..ServerSummary::default()
        };
        self.servers = seen.nodes.iter().take(seen.config.total_servers() as usize).map(first).collect();
    }

    fn election_safety(&mut self, change: &ServerTransition, report: &mut PropertyReport) {
        let Some(term) = change.elected() else { return };
        match self.leaders.get(&term) {
            Some(first) if *first != change.node => {
                let line = sentence!(story::TWO_LEADERS, change.node, term, *first);
                report.add_violation(ELECTION_SAFETY, &[change.node, *first], line);
            }
            Some(_) => {}
            None => {
                Rc::make_mut(&mut self.leaders).insert(term, change.node);
            }
        }
    }

    /// Checks Leader Completeness. An entry counts as committed in the term of the first leader to commit it,
    /// and must be in the log of every leader of a later term. This is checked both when a leader is elected
    /// and when an entry is committed.
    fn leader_completeness(
        &mut self,
        change: &ServerTransition,
        wiped: &NodeSet,
        report: &mut PropertyReport,
    ) {
        let Some(term) = change.after.leads else { return };
        if change.elected().is_some() {
            // A wiped server counts terms from 0 again, so a later leader can have a lower term.
            let earlier = self.committed_before(if wiped.contains(change.node) { u64::MAX } else { term });
            self.check_completeness(change.node, term, &change.disk.log, earlier, report);
        }

        let count = self.committed.len() as u64;
        if change.after.commit_index <= count {
            return;
        }
        for index in count + 1..=change.after.commit_index {
            let Some(entry) = change.disk.log.recorded(index) else { return };
            let fingerprint = change.disk.log.fingerprint(index);
            self.committed.push(Committed { term, fingerprint, entry: entry.clone() });
        }
        for (place, slot) in change.slots.iter().enumerate() {
            if let Some(later) = leads(slot).filter(|later| *later > term) {
                let all = self.committed.len() as u64;
                self.check_completeness(NodeId::from(place), later, &slot.disk.log, all, report);
            }
        }
    }

    /// Returns the highest index that was committed in a term before `term`.
    fn committed_before(&self, term: u64) -> u64 {
        let mut index = self.committed.len();
        while index > 0 && self.committed.get(index - 1).is_some_and(|committed| committed.term >= term) {
            index -= 1;
        }
        index as u64
    }

    fn check_completeness(
        &self,
        leader: NodeId,
        term: u64,
        log: &Log,
        up_to: u64,
        report: &mut PropertyReport,
    ) {
        let is_present = |index: u64| {
            let committed = self.committed.get(index as usize - 1);
            committed.is_none_or(|committed| committed.fingerprint == log.fingerprint(index))
        };
        if up_to == 0 || is_present(up_to) {
            return;
        }
        let Some(index) = (1..=up_to).find(|index| !is_present(*index)) else { return };
        let Some(lost) = self.committed.get(index as usize - 1) else { return };
        let line =
            sentence!(story::LEADER_LACKS, leader, term, index, lost.term, lost.entry.command.to_string());
        report.add_violation(LEADER_COMPLETENESS, &[leader], line);
    }

    fn state_machine_safety(&mut self, change: &ServerTransition, report: &mut PropertyReport) {
        let from = if change.after.last_applied < change.before.last_applied {
            0
        } else {
            change.before.last_applied
        };
        for index in from + 1..=change.after.last_applied {
            let Some(entry) = change.disk.log.recorded(index) else { return };
            match self.applied.get(index as usize - 1) {
                Some((_, first)) if first == entry => continue,
                Some((other, first)) => {
                    let node = change.node.into();
                    let new = describe(entry);
                    let old = describe(first);
                    let line = if *other == change.node {
                        committed::contradiction([node, index.into(), new, old])
                    } else {
                        sentence!(story::APPLIED_OTHER, node, index, new, *other, old)
                    };
                    report.add_violation(STATE_MACHINE_SAFETY, &[change.node, *other], line);
                }
                None => {
                    self.applied.push((change.node, entry.clone()));
                    if let LogCommand::Op { origin: None, op } = &entry.command {
                        self.replies.apply_write_without_client(op, LINEARIZABILITY, report);
                    }
                }
            }
            if let LogCommand::Op { origin, op } = &entry.command {
                committed::watch(&mut self.writes, index, *origin, op);
            }
        }
    }
}

impl ServerSummary {
    fn of(slot: &NodeState<Raft>) -> Self {
        let server = server_of(slot);
        let last_index = slot.disk.log.last_index();
        ServerSummary {
            leads: leads(slot),
            last_index,
            fingerprint: slot.disk.log.fingerprint(last_index),
            commit_index: server.map_or(0, |server| server.commit_index),
            last_applied: server.map_or(0, |server| server.last_applied),
        }
    }
}

/// Leases compare durations on different servers, so only the ratio of the clocks' rates matters.
fn assume_clocks_suit_leases(run: &mut Assumptions, config: &Config) {
    run.assume_no_clock_jumps(&["server"]);
    let servers = || Tally::first(config.total_servers()).iter();
    let rate = |node| ((1_000_000 + run.clock_drift(node)).max(1) as u64, node);
    let extremes = servers().map(rate).min().zip(servers().map(rate).max());
    let Some(((low, slowest), (high, fastest))) = extremes else { return };
    let excess = ((high - low) * HUNDRED_PERCENT).div_ceil(low);
    if excess > config.drift_bound {
        let percent = |hundredths: u64| Value::Text(shown(hundredths as f64 / 100.0, 2));
        run.add_broken(sentence!(
            story::CLOCKS_APART,
            fastest,
            percent(excess),
            slowest,
            percent(config.drift_bound)
        ));
    }
}

/// Returns whether `write` is in a server's log, or in the part of it that a snapshot has replaced.
fn stores(disk: &Disk, write: &Write) -> bool {
    let command = disk.log.recorded(write.index).map(|entry| &entry.command);
    matches!(command, Some(LogCommand::Op { origin, op }) if *origin == write.origin && *op == write.op)
}

fn server_of(slot: &NodeState<Raft>) -> Option<&Server> {
    match &slot.state {
        Some(Raft::Server(server)) => Some(server),
        _ => None,
    }
}

/// Returns the server's current term if it is a leader.
fn leads(slot: &NodeState<Raft>) -> Option<u64> {
    matches!(server_of(slot)?.role, Role::Leader(_)).then_some(slot.disk.current_term)
}

/// Adds a story line when two servers are leaders in different terms. That isn't a violation, because only
/// one of them can commit anything.
fn two_leaders(change: &ServerTransition, report: &mut PropertyReport) {
    let Some(term) = change.elected() else { return };
    for (place, slot) in change.slots.iter().enumerate() {
        if let Some(other) = leads(slot).filter(|other| *other != term) {
            report.add_story_line(sentence!(story::BOTH_LEAD, change.node, term, NodeId::from(place), other));
        }
    }
}

fn leader_append_only(change: &ServerTransition, report: &mut PropertyReport) {
    let Some(term) = change.after.leads else { return };
    if change.before.leads == Some(term)
        && change.disk.log.fingerprint(change.before.last_index) != change.before.fingerprint
    {
        let line = sentence!(
            story::LEADER_REWROTE,
            change.node,
            term,
            change.before.last_index,
            change.after.last_index
        );
        report.add_violation(LEADER_APPEND_ONLY, &[change.node], line);
    }
}

/// Checks Log Matching by comparing this server's new entries with the other servers' logs.
/// The first `kept` entries have already been compared.
fn log_matching(change: &ServerTransition, kept: u64, servers: usize, report: &mut PropertyReport) {
    let after = change.after;
    let mine = &change.disk.log;
    for (place, slot) in change.slots.iter().enumerate().take(servers) {
        let theirs = &slot.disk.log;
        let end = after.last_index.min(theirs.last_index());
        let first = mine.common_prefix(theirs).max(kept) + 1;
        let Some(index) = (first..=end).find(|index| term(mine, *index) == term(theirs, *index)) else {
            continue;
        };

        let other = NodeId::from(place);
        let differ = mine.common_prefix(theirs) + 1;
        let entry_in = |log: &Log| log.recorded(differ).map_or(Value::None, describe);
        let line = sentence!(
            story::LOGS_DIFFER,
            change.node,
            other,
            term(mine, index),
            index,
            differ,
            entry_in(mine),
            entry_in(theirs)
        );
        report.add_violation(LOG_MATCHING, &[change.node, other], line);
        return;
    }
}

fn describe(entry: &Entry) -> Value {
    Value::Text(t!("{entry} from term {term}", entry = entry.command, term = entry.term))
}

/// Returns the term of the entry at `index`, even if the entry has been discarded.
fn term(log: &Log, index: u64) -> Option<u64> {
    log.recorded(index).map(|entry| entry.term)
}
