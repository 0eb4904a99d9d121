//! Checks that some server still has each acknowledged write.

use super::properties::IN_TRANSIT;
use super::{SharedMemory, Update};
use crate::losses::{report_loss, reworded};
use netsplit_kit::durability::DurabilityMonitor;
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::{Micros, MonitorContext, NodeState, PropertyReport};
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub struct Durability {
    writes: DurabilityMonitor<Rc<Update>>,
    /// The writes that were acknowledged on their way to the sequencer, and when. That needs a rule to be off.
    unnumbered: Vec<(RequestId, Op, Micros)>,
}

impl Durability {
    /// Records an acknowledgement. `update` is the write's update, if that exists already.
    pub fn on_acknowledged(&mut self, origin: RequestId, op: Op, update: Option<&Rc<Update>>, now: Micros) {
        self.unnumbered.retain(|(_, earlier, _)| earlier.key != op.key);
        match update {
            Some(update) => self.watch(update),
            None => self.unnumbered.push((origin, op, now)),
        }
    }

    pub fn on_created(&mut self, update: &Rc<Update>) {
        if let Some(place) = self.unnumbered.iter().position(|(origin, ..)| *origin == update.origin) {
            self.unnumbered.remove(place);
            self.watch(update);
        }
    }

    fn watch(&mut self, update: &Rc<Update>) {
        self.writes.release(|old| old.op.key == update.op.key && old.rank() < update.rank());
        self.writes.acknowledge(update.origin.client, update.clone());
    }

    pub fn check(
        &mut self,
        seen: &MonitorContext<SharedMemory>,
        property: usize,
        report: &mut PropertyReport,
    ) {
        if self.unnumbered.first().is_some_and(|(.., at)| at + IN_TRANSIT < seen.when.at) {
            let (origin, op, _) = self.unnumbered.remove(0);
            report_loss(origin.client, op.to_string(), property, report);
        }
        let has_copy = |write: &Rc<Update>| seen.nodes.iter().any(|node| accounts_for(node, write));
        reworded(property, report, |report| match seen.nodes[seen.node.index()].state {
            Some(_) => self.writes.check_new(has_copy, property, report),
            None => self.writes.check_all(has_copy, property, report),
        });
    }
}

/// Whether a node has `write`, a retry of it, or a write that wins against it.
fn accounts_for(node: &NodeState<SharedMemory>, write: &Rc<Update>) -> bool {
    let stored = node.disk.store.get(&write.op.key);
    node.disk.known.contains(write.dot)
        || stored.is_some_and(|stored| stored.origin == write.origin || stored.rank() > write.rank())
        || matches!(&node.state, Some(SharedMemory::Server(server)) if server.early.contains(write))
}
