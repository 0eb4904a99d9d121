//! The guarantees of primary-backup replication, checked after every event.

use super::message::Message;
use super::{Candidate, Config, Log, PrimaryBackup, Role, Server, param, story};
use crate::losses::on_no_server;
use netsplit_kit::kv::{Op, RequestId, Update};
use netsplit_kit::model::Model;
use netsplit_kit::quorum::Tally;
use netsplit_sim::prelude::*;
use netsplit_sim::{Operation, SharedVec};

/// The specification of the service as clients see it: a key-value store.
pub const MODEL: Model = Model::KeyValue;

netsplit_sim::properties! {
    NOTHING_LOST "No Acknowledged Write Lost":
        "An acknowledged write survives every failover. It's in the log of every later primary. Setting \
         a replication timeout gives up this guarantee.", durability;
    SAME_ORDER "Same Order": "Within a view, all servers apply the updates in the same order.";
    NO_DIRTY_READ "No Dirty Read":
        "A write that a client has read is never rolled back. It's in the log of every later primary. \
         Setting a replication timeout gives up this guarantee.";
}

#[derive(Clone, Debug)]
struct Snapshot {
    view: u64,
    node: NodeId,
    log: Log,
}

impl Default for Snapshot {
    /// Returns the empty log that n1 starts with.
    fn default() -> Self {
        Snapshot { view: 0, node: NodeId(0), log: Log::default() }
    }
}

/// Whether a write has been acknowledged to a client or read by one.
#[derive(Clone, Copy, Debug, Default)]
struct Exposure {
    /// The server whose acknowledgement has reached the writer.
    acknowledged_by: Option<NodeId>,
    /// A client that has read the write.
    reader: Option<NodeId>,
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// The log of the latest primary.
    current: Snapshot,
    /// One for each entry of `current`.
    exposures: SharedVec<Exposure>,
    /// The longest log of each view that a server is still in.
    longest: Vec<Snapshot>,
    crashed: Tally,
}

impl Properties for PrimaryBackup {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let slot = &seen.nodes[seen.node.index()];
        if u64::from(seen.node.0) >= seen.config.servers {
            let Some(PrimaryBackup::Client(_, Some((server, write)))) = &slot.state else { return };
            let ended = seen.operations.ended.iter();
            for operation in ended.filter_map(|number| seen.operations.operation_by_number(*number)) {
                monitors.on_reply(operation, *server, *write, report);
                monitors.check_copies(seen, report);
            }
            return;
        }

        monitors.same_order(seen, report);
        // Without stable storage, every server can forget the latest view, so view numbers can restart.
        let servers = &seen.nodes[..seen.config.servers as usize];
        if servers.iter().all(|server| server.disk.view < monitors.current.view) {
            monitors.current.view = 0;
        }
        if let Some(PrimaryBackup::Server(Server { role: Role::Primary(_), .. })) = &slot.state {
            // A server that restarts as the primary has forgotten its view, but is a later primary all the same.
            if monitors.crashed.contains(seen.node) {
                monitors.current.view = 0;
            }
            monitors.follow_primary(seen.node, slot, report);
        }

        let others = monitors.crashed.without(seen.node);
        monitors.crashed = if slot.state.is_none() { others.with(seen.node) } else { others };
        monitors.check_copies(seen, report);
    }

    fn check_after_message_loss(
        monitors: &mut Monitors,
        seen: &MonitorContext<Self>,
        report: &mut PropertyReport,
    ) {
        monitors.check_copies(seen, report);
    }

    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], config: &Config) {
        run.assume_disks_survive(&["server"]);
        if config.fallback > 0 {
            run.give_up(&[NOTHING_LOST, NO_DIRTY_READ], &[param::fallback.key]);
        }
    }
}

impl Monitors {
    /// Tracks the latest primary's log. If entries have been replaced, checks that every write that was
    /// acknowledged or read is still somewhere in the log.
    fn follow_primary(&mut self, node: NodeId, slot: &NodeState<PrimaryBackup>, report: &mut PropertyReport) {
        let view = slot.disk.view;
        let log = &slot.disk.log;
        if view < self.current.view {
            return;
        }
        let former = std::mem::replace(&mut self.current, Snapshot { view, node, log: log.clone() }).log;
        let kept = former.common_prefix(log);
        if kept as usize >= self.exposures.len() {
            return;
        }
        let replaced: Vec<_> = self.exposures.iter_from(kept as usize).copied().collect();
        self.exposures.truncate(kept as usize);
        for (exposure, entry) in replaced.into_iter().zip(former.from(kept + 1)) {
            self.require(&entry.command, exposure, report);
        }
    }

    fn on_reply(
        &mut self,
        operation: &Operation,
        server: NodeId,
        origin: RequestId,
        report: &mut PropertyReport,
    ) {
        let (value, exposure) = match (&operation.ended, &operation.value) {
            (Some((_, Outcome::Ok(_))), Some(written)) => {
                (written, Exposure { acknowledged_by: Some(server), reader: None })
            }
            (Some((_, Outcome::Ok(Some(read)))), None) => {
                (read, Exposure { acknowledged_by: None, reader: Some(operation.client) })
            }
            _ => return,
        };
        self.require(&Update { origin, op: Op::write(&operation.key, value) }, exposure, report);
    }

    /// Finds `write` in the latest primary's log and records `exposure` for it, or reports a violation if
    /// it's missing. Searches backwards, because most replies concern recent writes.
    fn require(&mut self, write: &Update, exposure: Exposure, report: &mut PropertyReport) {
        let Snapshot { node: primary, ref log, .. } = self.current;
        let is_write = |index: &u64| log.get(*index).is_some_and(|entry| entry.command == *write);
        let Some(index) = (1..=log.last_index()).rev().find(is_write) else {
            let lacked = || Value::Text(write.to_string());
            if let Some(by) = exposure.acknowledged_by {
                let line = sentence!(story::LOST, primary, lacked(), by, write.origin.client);
                report.add_violation(NOTHING_LOST, &[primary, by], line);
            }
            if let Some(client) = exposure.reader {
                let line = sentence!(story::ROLLED_BACK, primary, lacked(), client);
                report.add_violation(NO_DIRTY_READ, &[primary, client], line);
            }
            return;
        };

        while self.exposures.len() < index as usize {
            self.exposures.push(Exposure::default());
        }
        if let Some(earlier) = self.exposures.get_mut(index as usize - 1) {
            earlier.acknowledged_by = exposure.acknowledged_by.or(earlier.acknowledged_by);
            earlier.reader = exposure.reader.or(earlier.reader);
        }
    }

    /// Checks that a server or a message has each write that was acknowledged or read. Otherwise, no later
    /// primary can have it.
    fn check_copies(&mut self, seen: &MonitorContext<PrimaryBackup>, report: &mut PropertyReport) {
        let wanted = &self.current.log;
        let end = self.exposures.len() as u64;
        // Without stable storage, a crashed server's log is gone, although only the restart erases it.
        let logs =
            || seen.nodes.iter().filter(|node| seen.config.stable || node.state.is_some()).flat_map(logs_of);
        if logs().any(|log| log.last_index() >= end && log.fingerprint(end) == wanted.fingerprint(end)) {
            return;
        }

        let kept = logs().map(|log| log.common_prefix(wanted)).max().unwrap_or(0);
        let mut needed = kept;
        for (index, entry) in (kept + 1..=end).zip(wanted.from(kept + 1)) {
            let write = &entry.command;
            let has_write = |log: &Log| log.from(1).any(|entry| entry.command == *write);
            let carries = |message: &Message| match message {
                Message::Copy { entry, .. } => entry.command == *write,
                Message::State(state) => has_write(&state.log),
                _ => false,
            };
            if logs().any(has_write) || seen.in_flight().any(carries) {
                needed = index;
                continue;
            }
            let exposure = self.exposures.get(index as usize - 1).copied().unwrap_or_default();
            if exposure.acknowledged_by.is_some() {
                let loss = on_no_server(write.origin.client, write.to_string());
                report.add_violation(NOTHING_LOST, &loss.nodes, loss.line);
            }
            if let Some(client) = exposure.reader {
                let line = sentence!(story::READ_IS_GONE, client, write.to_string());
                report.add_violation(NO_DIRTY_READ, &[client], line);
            }
        }
        self.exposures.truncate(needed as usize);
    }

    fn same_order(&mut self, seen: &MonitorContext<PrimaryBackup>, report: &mut PropertyReport) {
        let node = seen.node;
        let disk = &seen.nodes[seen.node.index()].disk;
        let view = disk.copied;
        let log = &disk.log;
        let Some(longest) = self.longest.iter_mut().find(|longest| longest.view == view) else {
            self.longest.retain(|old| seen.nodes.iter().any(|server| server.disk.copied == old.view));
            return self.longest.push(Snapshot { view, node, log: log.clone() });
        };

        let both = log.last_index().min(longest.log.last_index());
        let op = |log: &Log, index| log.get(index).map(|entry| entry.command.op.clone());
        // Compare only the operations: entries that differ only in their view produce the same data.
        let mut unequal = log.common_prefix(&longest.log) + 1..=both;
        if let Some(index) = unequal.find(|index| op(log, *index) != op(&longest.log, *index)) {
            let update = |log: &Log| log.get(index).map_or_default(|entry| entry.command.to_string());
            let one = update(&longest.log);
            let other = update(log);
            let line = sentence!(story::ORDERS_DIFFER, index, super::view(view), one, other);
            report.add_violation(SAME_ORDER, &[node, longest.node], line);
        } else if log.last_index() > both {
            *longest = Snapshot { view, node, log: log.clone() };
        }
    }
}

/// Returns a node's own log and, for a candidate, the one that it has collected.
fn logs_of(slot: &NodeState<PrimaryBackup>) -> impl Iterator<Item = &Log> {
    let collected = match &slot.state {
        Some(PrimaryBackup::Server(Server { role: Role::Candidate(Candidate { newest, .. }), .. })) => {
            newest.as_ref()
        }
        _ => None,
    };
    std::iter::once(&slot.disk.log).chain(collected.map(|(_, state)| &state.log))
}
