//! Tracks the records acknowledged to producers, and detects any that are missing from the latest leader's
//! log.

use super::disk::Log;
use super::message::Message;
use super::producer::Acknowledged;
use super::{Isr, story};
use crate::losses::on_no_server;
use netsplit_kit::durability::{Copies, DurabilityMonitor, Durable, Loss};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{MonitorContext, NodeId, PropertyReport, SharedVec, Value, sentence};

/// The records that have been acknowledged so far.
#[derive(Clone, Debug, Default)]
pub struct Acknowledgements {
    kept: DurabilityMonitor<Acknowledged>,
    /// The lost records, each paired with the brokers that have yet to delete it.
    lost: SharedVec<(Acknowledged, Tally)>,
    /// The latest leader epoch and its leader, or `None` if that broker has stopped leading.
    latest: (u64, Option<NodeId>),
}

impl Durable for Acknowledged {
    const IS_NARRATED: bool = false;

    fn loss(&self, _: NodeId) -> Loss {
        on_no_server(self.record.producer, &*self.record.value)
    }
}

impl Acknowledgements {
    /// Whether every leader since this acknowledgement has had the record.
    pub fn is_kept(&self, acknowledged: &Acknowledged) -> bool {
        self.kept.items().rev().any(|known| known == acknowledged)
    }

    /// Records that a broker might have discarded records.
    pub fn unsettle(&mut self) {
        self.kept.unsettle();
    }

    /// Checks that each acknowledged record is on a broker or on its way to one.
    pub fn check_copies(&mut self, seen: &MonitorContext<Isr>, property: usize, report: &mut PropertyReport) {
        let find = |known: &Acknowledged| {
            Copies::from(has_copy(known, seen)).or_in_flight(seen, |message| match message {
                Message::FetchResponse { result: Ok(batch), .. } => {
                    batch.records.iter().any(|entry| entry.command.is(&known.record))
                }
                _ => false,
            })
        };
        self.kept.check(seen.node, find, property, report);
    }

    /// Records an acknowledgement. A former leader can still acknowledge a record that its successor will
    /// never receive. In that case, this returns the successor and the record.
    pub fn on_acknowledged(
        &mut self,
        new: &Acknowledged,
        seen: &MonitorContext<Isr>,
        report: &mut PropertyReport,
    ) -> Option<(NodeId, Acknowledged)> {
        if let Some(leader) = self.latest.1.filter(|leader| !has(&seen.nodes[leader.index()].disk.log, new)) {
            return self.lose(leader, std::slice::from_ref(new), seen, report);
        }
        self.kept.watch(new.clone());
        None
    }

    /// Records that a broker has started leading `epoch`, or has stopped leading. If a new leader lacks
    /// acknowledged records, returns the leader and the first of those records.
    pub fn on_leadership(
        &mut self,
        epoch: Option<u64>,
        seen: &MonitorContext<Isr>,
        report: &mut PropertyReport,
    ) -> Option<(NodeId, Acknowledged)> {
        self.latest.1.take_if(|leader| *leader == seen.node);
        let is_later = |epoch: &u64| *epoch > self.latest.0 || are_epochs_reused(seen);
        self.latest = (epoch.filter(is_later)?, Some(seen.node));
        let log = &seen.nodes[seen.node.index()].disk.log;
        if self.kept.items().all(|known| has(log, known)) {
            return None;
        }
        let lost: Vec<_> = self.kept.items().filter(|known| !has(log, known)).cloned().collect();
        self.kept.release(|known| !has(log, known));
        self.lose(seen.node, &lost, seen, report)
    }

    /// Records that a broker's log has been truncated to `end`, and returns the acknowledged records that
    /// were deleted.
    pub fn on_truncated(&mut self, broker: NodeId, end: u64) -> Vec<Value> {
        let mut deleted = Vec::new();
        let remaining = self.lost.iter().cloned().filter_map(|(known, mut holders)| {
            if holders.contains(broker) && known.offset >= end {
                deleted.push(Value::from(&*known.record.value));
                holders = holders.without(broker);
            }
            (holders.count() > 0).then_some((known, holders))
        });
        self.lost = remaining.collect();
        deleted
    }

    fn lose(
        &mut self,
        leader: NodeId,
        lost: &[Acknowledged],
        seen: &MonitorContext<Isr>,
        report: &mut PropertyReport,
    ) -> Option<(NodeId, Acknowledged)> {
        for known in lost {
            let holds = |broker: &NodeId| is_at(&seen.nodes[broker.index()].disk.log, known.offset, known);
            let holders = seen.config.broker_ids().filter(holds).fold(Tally::default(), Tally::with);
            self.lost.push((known.clone(), holders));
        }
        let values = lost.iter().map(|known| Value::from(&*known.record.value)).collect();
        report.add_story_line(sentence!(
            story::ACKNOWLEDGED_LOST,
            leader,
            self.latest.0,
            Value::List(values)
        ));
        Some((leader, lost.first()?.clone()))
    }
}

/// Whether the controller has lost its disk, so that a later leader can have a lower epoch.
pub fn are_epochs_reused(seen: &MonitorContext<Isr>) -> bool {
    seen.faults.wiped.contains(seen.config.controller())
}

/// Whether any broker has the record. A crashed broker has only what it had flushed.
fn has_copy(known: &Acknowledged, seen: &MonitorContext<Isr>) -> bool {
    let logs = || {
        seen.nodes[..seen.config.brokers as usize].iter().map(|broker| {
            let is_whole = broker.state.is_some() || seen.config.flush_interval == 0;
            (&broker.disk.log, if is_whole { broker.disk.log_end_offset() } else { broker.disk.flushed })
        })
    };
    logs().any(|(log, end)| known.offset < end && is_at(log, known.offset, known))
        || logs().any(|(log, end)| (0..end).rev().any(|offset| is_at(log, offset, known)))
}

/// Whether `log` contains the record. After a producer's retry, the record might not be at the acknowledged
/// offset.
fn has(log: &Log, known: &Acknowledged) -> bool {
    is_at(log, known.offset, known) || (0..log.last_index()).rev().any(|offset| is_at(log, offset, known))
}

fn is_at(log: &Log, offset: u64, known: &Acknowledged) -> bool {
    log.get(offset + 1).is_some_and(|entry| entry.command.is(&known.record))
}
