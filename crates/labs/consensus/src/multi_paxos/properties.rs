//! The log's properties, checked after every event. Each slot has at most one chosen command, and servers
//! that have executed the same slots have the same state.

use super::disk::{Command, Entry};
use super::server::Role;
use super::{Config, MultiPaxos, Server, story};
use crate::committed::{self, Write};
use netsplit_kit::durability::{Copies, DurabilityMonitor};
use netsplit_kit::kv::Store;
use netsplit_kit::linearizability_monitor::{self, LinearizabilityMonitor};
use netsplit_kit::liveness::{self, LivenessMonitor};
use netsplit_kit::model::Model;
use netsplit_kit::quorum::Tally;
use netsplit_sim::SharedVec;
use netsplit_sim::prelude::*;

/// The sequential model that clients' operations are checked against.
pub const MODEL: Model = Model::KeyValue;

netsplit_sim::properties! {
    AGREEMENT "Agreement":
        "At most one command is ever chosen for each slot.";
    SAME_STATE "Same State":
        "Servers that have executed the log up to the same slot have the same data.";
    LINEARIZABILITY "Linearizability":
        linearizability_monitor::ABOUT;
    LIVENESS "Liveness":
        liveness::ABOUT, eventually liveness::DEADLINE;
    DURABILITY "Durability":
        committed::ABOUT, durability;
}

/// A server's progress when the monitors last checked it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Progress {
    /// The last slot of the server's gap-free log.
    log: u64,
    /// The number of chosen commands that the server has learned after the first gap.
    beyond: usize,
    executed: u64,
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    progress: Vec<Progress>,
    /// The command chosen for each slot, and the server at which the choice was first observed.
    chosen: SharedVec<Option<(NodeId, Command)>>,
    /// The proposals that aren't known to be chosen.
    votes: Vec<OpenProposal>,
    /// The store's contents after each slot, and the server that first reached that state.
    states: SharedVec<Option<(NodeId, Store)>>,
    answers: LinearizabilityMonitor,
    writes: DurabilityMonitor<Write>,
    waits: LivenessMonitor,
    /// Whether an example has given a log whose slots have three digits, for which the cards need more room.
    pub began_with_long_log: bool,
}

#[derive(Clone, Debug)]
struct OpenProposal {
    slot: u64,
    entry: Entry,
    accepted_by: Tally,
}

impl Properties for MultiPaxos {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let place = seen.node.index();
        let slot = &seen.nodes[place];
        if place >= seen.config.total_servers() as usize {
            monitors.waits.observe_client(seen);
            if slot.state.is_none() {
                monitors.answers.give_up(seen.node, None);
            }
            if !seen.operations.is_empty() {
                monitors.answers.observe(MODEL, &seen.operations, LINEARIZABILITY, report);
            }
            return;
        }

        let leads =
            matches!(server_of(slot), Some(Server { role: Role::Leader(leader), .. }) if leader.leads);
        monitors.waits.observe_server(seen, leads);
        if monitors.progress.is_empty() {
            monitors.progress = vec![Progress::default(); seen.config.total_servers() as usize];
            monitors.register_given_writes(seen.nodes, report);
        }
        monitors.count_votes(seen, report);
        let before = monitors.progress[place];
        let after = Progress::of(slot);
        if before != after {
            monitors.progress[place] = after;
            monitors.compare_learned(seen.node, slot, before, report);
            monitors.same_state(seen.node, slot, before, report);
        }
        monitors.durability(seen, report);
    }

    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], _: &Config) {
        run.assume_disks_survive(&["server"]);
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        property != LIVENESS || liveness::fits_deadline(config.timeout_max, config.client_timeout)
    }

    /// Requires a lossless network that is fast enough for the timeout. Otherwise any number of elections can
    /// fail.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        network.loss == 0 && config.heartbeat + 2 * network.delay_max < config.timeout_min
    }

    fn waiting_since(_property: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.waits.waiting_since()
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        monitors.waits.describe_wait().filter(|_| property == LIVENESS)
    }
}

impl Monitors {
    /// Registers the writes that an example has given with the linearizability monitor, because clients can read
    /// them. Those in the longest log have taken effect, and later ones might.
    fn register_given_writes(&mut self, nodes: &[NodeState<MultiPaxos>], report: &mut PropertyReport) {
        let Some(log) = nodes.iter().map(|node| &node.disk.log).max_by_key(|log| log.last_index()) else {
            return;
        };
        for entry in log.from(1) {
            if let Command::Op { op, .. } = &entry.command {
                self.answers.apply_write_without_client(op, LINEARIZABILITY, report);
            }
        }

        let mut open = Vec::new();
        for (slot, entry) in nodes.iter().flat_map(|node| node.disk.beyond.iter().chain(&node.disk.accepted))
        {
            if let Command::Op { op, .. } = &entry.command
                && *slot > log.last_index()
                && !open.contains(&(slot, op))
            {
                open.push((slot, op));
                self.answers.allow_write_without_client(op);
            }
        }
    }

    /// Counts the servers that have accepted each proposal. A command is chosen once a majority has accepted
    /// it, even if no server ever learns that (§2.1).
    fn count_votes(&mut self, seen: &MonitorContext<MultiPaxos>, report: &mut PropertyReport) {
        let node = &seen.nodes[seen.node.index()];
        let Some(server) = server_of(node) else { return };
        // Beyond this slot, the server can't know who the members are.
        let horizon = server.executed + if seen.config.staged { seen.config.window } else { 1 };
        for (slot, entry) in &node.disk.accepted {
            if is_chosen(&self.chosen, *slot, entry) {
                continue;
            }
            let found = self.votes.iter().position(|open| open.slot == *slot && open.entry == *entry);
            let place = found.unwrap_or_else(|| {
                self.votes.push(OpenProposal {
                    slot: *slot,
                    entry: entry.clone(),
                    accepted_by: Tally::default(),
                });
                self.votes.len() - 1
            });
            let votes = &mut self.votes[place].accepted_by;
            let members = server.members.at(*slot);
            votes.add(seen.node);
            if *slot <= horizon && votes.among(members).is_majority(members.count()) {
                self.agreement(seen.node, *slot, entry, report);
            }
        }

        // A server accepts no more proposals for a slot once it has learned the chosen command.
        let learned_by_all = self.progress.iter().map(|server| server.log).min().unwrap_or(0);
        self.votes
            .retain(|open| open.slot > learned_by_all && !is_chosen(&self.chosen, open.slot, &open.entry));
    }

    /// An accepted command can be overwritten in any event, whereas only a wipe removes a learned one.
    fn durability(&mut self, seen: &MonitorContext<MultiPaxos>, report: &mut PropertyReport) {
        if seen.is_wipe {
            self.writes.unsettle();
        }

        let disks = || seen.nodes.iter().map(|node| &node.disk);
        let is_learned = |write: &Write| disks().any(|disk| holds(disk.chosen(write.index), write));
        // Without stable storage, a crashed server's votes are gone, although only the restart erases them.
        let acceptors =
            || seen.nodes.iter().filter(|node| seen.config.stable || node.health != Health::Crashed);
        let is_accepted =
            |write: &Write| acceptors().any(|node| holds(node.disk.accepted.get(&write.index), write));
        let find = |write: &Write| Copies::from(is_learned(write)).or_transient(|| is_accepted(write));
        self.writes.check(seen.node, find, DURABILITY, report);
    }

    fn compare_learned(
        &mut self,
        node: NodeId,
        slot: &NodeState<MultiPaxos>,
        before: Progress,
        report: &mut PropertyReport,
    ) {
        let log = (before.log + 1..).zip(slot.disk.log.from(before.log + 1));
        let beyond = slot.disk.beyond.iter().map(|(slot, entry)| (*slot, entry));
        for (number, entry) in log.chain(beyond) {
            self.agreement(node, number, entry, report);
        }
    }

    /// Records that `entry` is chosen for `slot`, as just observed at `node`. Reports a violation if the slot
    /// already has a different command.
    fn agreement(&mut self, node: NodeId, slot: u64, entry: &Entry, report: &mut PropertyReport) {
        match element(&mut self.chosen, slot) {
            Some((_, command)) if *command == entry.command => return,
            Some((other, command)) => {
                let new = Value::Text(entry.command.to_string());
                let old = Value::Text(command.to_string());
                let line = if *other == node {
                    committed::contradiction([node.into(), slot.into(), new, old])
                } else {
                    sentence!(story::TWO_COMMANDS, node, new, slot, *other, old)
                };
                report.add_violation(AGREEMENT, &[node, *other], line);
            }
            none => *none = Some((node, entry.command.clone())),
        }
        if let Command::Op { origin, op } = &entry.command {
            committed::watch(&mut self.writes, slot, *origin, op);
        }
    }

    fn same_state(
        &mut self,
        node: NodeId,
        slot: &NodeState<MultiPaxos>,
        before: Progress,
        report: &mut PropertyReport,
    ) {
        let Some(Server { executed, early, store, .. }) = server_of(slot) else { return };
        if *executed == before.executed || *executed == 0 || !early.is_empty() {
            return;
        }
        match element(&mut self.states, *executed) {
            Some((_, same)) if same == store => {}
            Some((other, _)) if *other == node => {
                let line = sentence!(story::STATE_CHANGED, node, *executed);
                report.add_violation(SAME_STATE, &[node], line);
            }
            Some((other, _)) => {
                let line = sentence!(story::STATES_DIFFER, node, *other, *executed);
                report.add_violation(SAME_STATE, &[node, *other], line);
            }
            none => *none = Some((node, store.clone())),
        }
    }
}

fn holds(entry: Option<&Entry>, write: &Write) -> bool {
    let command = entry.map(|entry| &entry.command);
    matches!(command, Some(Command::Op { origin, op }) if *origin == write.origin && *op == write.op)
}

fn is_chosen(chosen: &SharedVec<Option<(NodeId, Command)>>, slot: u64, entry: &Entry) -> bool {
    matches!(chosen.get(slot as usize - 1), Some(Some((_, command))) if *command == entry.command)
}

/// Returns the element for `slot` (counted from 1), growing the list if necessary.
fn element<T: Clone>(list: &mut SharedVec<Option<T>>, slot: u64) -> &mut Option<T> {
    while (list.len() as u64) < slot {
        list.push(None);
    }
    list.get_mut(slot as usize - 1).expect("the list is as long as that")
}

impl Progress {
    fn of(slot: &NodeState<MultiPaxos>) -> Self {
        let executed = server_of(slot).map_or(0, |server| server.executed);
        Progress { log: slot.disk.log.last_index(), beyond: slot.disk.beyond.len(), executed }
    }
}

fn server_of(slot: &NodeState<MultiPaxos>) -> Option<&Server> {
    match &slot.state {
        Some(MultiPaxos::Server(server)) => Some(server),
        _ => None,
    }
}
