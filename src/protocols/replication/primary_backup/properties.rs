//! The guarantees of primary-backup replication, checked after every event.

use super::{Log, PrimaryBackup, Role, Server, story};
use netsplit_kit::kv::{Op, RequestId, Update};
use netsplit_kit::model::Model;
use netsplit_sim::{
    MonitorContext, NodeId, NodeState, Operation, Outcome, Properties, PropertyDescription, PropertyReport,
    SharedVec, Value,
};

/// How clients see the servers.
pub const MODEL: Model = Model::KeyValue;

netsplit_sim::properties! {
    NOTHING_LOST "No Acknowledged Write Lost":
        "Every acknowledged write is in the log of every later primary. Setting a replication timeout gives \
         up this guarantee.";
    SAME_ORDER "Same Order": "Within a view, all servers apply the updates in the same order.";
    NO_DIRTY_READ "No Dirty Read":
        "A write that a client has read is never rolled back: it's in the log of every later primary. \
         Setting a replication timeout gives up this guarantee.";
}

/// A server's log at some moment.
#[derive(Clone, Debug)]
struct Snapshot {
    view: u64,
    node: NodeId,
    log: Log,
}

impl Default for Snapshot {
    /// n1's empty log.
    fn default() -> Self {
        Snapshot { view: 0, node: NodeId(0), log: Log::default() }
    }
}

/// What the monitors remember.
#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// The log of the latest primary.
    current: Snapshot,
    /// The log up to the last acknowledged update.
    answered: Snapshot,
    /// For each server, the last view that it was the primary of, and how far it had acknowledged.
    progress: Vec<(u64, u64)>,
    /// For each entry of the latest primary's log, a client that has read it.
    readers: SharedVec<Option<NodeId>>,
    /// The longest log of the latest view.
    longest: Snapshot,
}

impl Properties for PrimaryBackup {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let slot = &seen.nodes[seen.node.index()];
        if u64::from(seen.node.0) >= seen.config.servers {
            let Some(PrimaryBackup::Client(_, Some(source))) = &slot.state else { return };
            let ended = seen.operations.ended.iter();
            for operation in ended.filter_map(|number| seen.operations.operation_by_number(*number)) {
                monitors.on_reply(operation, *source, report);
            }
            return;
        }
        monitors.same_order(seen.node, slot, report);
        if let Some(PrimaryBackup::Server(Server { role: Role::Primary(primary), .. })) = &slot.state {
            monitors.progress.resize(seen.config.servers as usize, (0, 0));
            let now = (slot.disk.view, primary.acknowledged);
            let has_advanced = std::mem::replace(&mut monitors.progress[seen.node.index()], now) < now;
            monitors.nothing_lost(seen.node, slot, has_advanced.then_some(primary.acknowledged), report);
        }
    }
}

impl Monitors {
    fn nothing_lost(
        &mut self,
        node: NodeId,
        slot: &NodeState<PrimaryBackup>,
        acknowledged: Option<u64>,
        report: &mut PropertyReport,
    ) {
        let (view, log) = (slot.disk.view, &slot.disk.log);
        if view >= self.current.view {
            let is_new = view > self.current.view;
            let former = std::mem::replace(&mut self.current, Snapshot { view, node, log: log.clone() }).log;
            let kept = former.common_prefix(log);
            // Without stable storage, a log can also lose entries within a view.
            if is_new || kept < former.last_index() {
                self.compare(report);
                self.recheck_reads(&former, kept, report);
            }
        }
        if let Some(last) = acknowledged.filter(|last| log.term(*last) == Some(view)) {
            let mut answered = log.clone();
            answered.delete_from(last + 1);
            self.answered = Snapshot { view, node, log: answered };
            if view < self.current.view {
                self.compare(report);
            }
        }
    }

    /// Checks that the latest primary has the last acknowledged update and all earlier ones.
    fn compare(&mut self, report: &mut PropertyReport) {
        let (last, first) =
            (self.answered.log.last_index(), self.answered.log.common_prefix(&self.current.log));
        if let Some(lost) = self.answered.log.get(last).filter(|_| first < last) {
            let (by, primary) = (self.answered.node, self.current.node);
            let args = [
                primary.into(),
                Value::Text(lost.command.to_string()),
                by.into(),
                lost.command.origin.client.into(),
            ];
            report.add_violation(NOTHING_LOST, &[primary, by], story::LOST.fill_placeholders(args));
        }
    }

    fn on_reply(&mut self, operation: &Operation, origin: RequestId, report: &mut PropertyReport) {
        let Some((_, Outcome::Ok(Some(value)))) = &operation.ended else { return };
        let write = Update { origin, op: Op::write(&operation.key, value) };
        self.no_dirty_read(operation.client, &write, report);
    }

    /// The current log shares only its first `kept` entries with the `former` one. Any later entry that a client
    /// has read must still be in it somewhere.
    fn recheck_reads(&mut self, former: &Log, kept: u64, report: &mut PropertyReport) {
        let readers: Vec<_> = self.readers.iter_from(kept as usize).copied().collect();
        self.readers.truncate(kept as usize);
        for (reader, entry) in readers.into_iter().zip(former.from(kept + 1)) {
            if let Some(client) = reader {
                self.no_dirty_read(client, &entry.command, report);
            }
        }
    }

    /// Finds the write in the latest primary's log and notes its reader. Searches backwards, because clients mostly
    /// read recent writes.
    fn no_dirty_read(&mut self, client: NodeId, write: &Update, report: &mut PropertyReport) {
        let Snapshot { node: primary, log, .. } = &self.current;
        let is_write = |index: &u64| log.get(*index).is_some_and(|entry| entry.command == *write);
        let Some(index) = (1..=log.last_index()).rev().find(is_write) else {
            let args = [(*primary).into(), Value::Text(write.to_string()), client.into()];
            let line = story::ROLLED_BACK.fill_placeholders(args);
            return report.add_violation(NO_DIRTY_READ, &[*primary, client], line);
        };
        while self.readers.len() < index as usize {
            self.readers.push(None);
        }
        if let Some(reader) = self.readers.get_mut(index as usize - 1) {
            *reader = Some(client);
        }
    }

    fn same_order(&mut self, node: NodeId, slot: &NodeState<PrimaryBackup>, report: &mut PropertyReport) {
        let (view, log) = (slot.disk.copied, &slot.disk.log);
        if view > self.longest.view {
            self.longest = Snapshot { view, node, log: log.clone() };
        }
        if view < self.longest.view {
            return;
        }
        let both = log.last_index().min(self.longest.log.last_index());
        let op = |log: &Log, index| log.get(index).map(|entry| entry.command.op.clone());
        // Entries can differ in nothing but their view, which doesn't change the data.
        let mut unequal = log.common_prefix(&self.longest.log) + 1..=both;
        if let Some(index) = unequal.find(|index| op(log, *index) != op(&self.longest.log, *index)) {
            let update =
                |log: &Log| log.get(index).map(|entry| entry.command.to_string()).unwrap_or_default();
            let (one, other) = (update(&self.longest.log), update(log));
            let args = [index.into(), Value::Epoch(super::view(view)), Value::Text(one), Value::Text(other)];
            report.add_violation(
                SAME_ORDER,
                &[node, self.longest.node],
                story::ORDERS_DIFFER.fill_placeholders(args),
            );
        } else if log.last_index() > both {
            self.longest = Snapshot { view, node, log: log.clone() };
        }
    }
}
