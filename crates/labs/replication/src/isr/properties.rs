//! The protocol's properties. The first three are invariants from Jason Gustafson's TLA+ specification, under
//! the same names. The next three follow Jack Vanlightly's specification. The last two cover acknowledgements
//! to producers, and KIP-966.
//!
//! Logs are compared by the fingerprints of their prefixes, so an event that changes nothing is cheap to
//! check.

use super::acknowledgements::{Acknowledgements, are_epochs_reused};
use super::broker::{Broker, Role};
use super::disk::{Disk, Log};
use super::fetcher::{Fetcher, Step};
use super::partition::Partition;
use super::producer::Acknowledged;
use super::{Acks, Config, Isr, param, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::SharedVec;
use netsplit_sim::prelude::*;

netsplit_sim::properties! {
    LEADER_IN_ISR "LeaderInIsr": "The leader is always one of the in-sync replicas.";
    WEAK_ISR "WeakIsr":
        "The leader's in-sync replicas have every committed record. Every replica that a leader counts as in \
         sync has all the records before that leader's high watermark.";
    STRONG_ISR "StrongIsr":
        "Any in-sync replica can safely become the leader. Every replica in the controller's ISR has all the \
         records before the high watermark of any broker that believes it's the leader. So whichever of them \
         is elected next, no committed record is lost.";
    NO_COMMITTED_RECORD_LOST "No Committed Record Lost":
        "No committed record is lost. A record that was committed in one leader epoch is in the logs of all \
         later leaders.", durability;
    LOG_MATCHING "Log Matching":
        "Replicas agree up to the high watermark. A follower's log and its leader's are identical up to the \
         lower of their two high watermarks.";
    CONSISTENT_READ "Consistent Read":
        "At any given offset, every consumer always reads the same record.";
    NO_ACKNOWLEDGED_RECORD_LOST "No Acknowledged Record Lost":
        "No acknowledged record is lost. A record that was acknowledged to its producer is in the logs of \
         all later leaders. This can fail with acks=1, after an unclean leader election, or if brokers \
         crash before they flush.", durability;
    MIN_ISR "Enough Copies":
        "A record is committed only when enough brokers have it. It must be stored on at least \
         min.insync.replicas brokers (or on all of them, if there are fewer), whatever acks is.";
}

/// A broker's state after its last event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct BrokerSummary {
    /// The epoch in which the broker leads.
    leads: Option<u64>,
    isr: Tally,
    /// The leader that the broker fetches from, and its epoch.
    fetches: Option<(NodeId, u64)>,
    log_end: u64,
    fingerprint: u64,
    high_watermark: u64,
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    brokers: Vec<BrokerSummary>,
    /// The controller's state after its last event.
    partition: Partition,
    /// For each committed record, the epoch in which it was committed and the log's fingerprint up to that
    /// record.
    committed: SharedVec<(u64, u64)>,
    /// The fingerprints of the records that consumers have read, by offset.
    read: SharedVec<u64>,
    /// Each consumer's position after its last event.
    positions: Vec<u64>,
    acknowledgements: Acknowledgements,
}

impl Properties for Isr {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let slot = &seen.nodes[seen.node.index()];
        match &slot.state {
            _ if seen.config.is_broker(seen.node) => monitors.on_broker(seen, report),
            Some(Isr::Controller(_)) => {
                monitors.on_controller(&slot.disk.cluster.partition, seen.nodes, report);
            }
            Some(Isr::Consumer(_)) => monitors.consistent_read(seen.node, &slot.disk.log, report),
            Some(Isr::Producer(producer)) => {
                monitors.on_producer(producer.acknowledged.as_ref(), seen, report);
            }
            _ => {}
        }
        monitors.acknowledgements.check_copies(seen, NO_ACKNOWLEDGED_RECORD_LOST, report);
    }

    fn check_after_message_loss(
        monitors: &mut Monitors,
        seen: &MonitorContext<Self>,
        report: &mut PropertyReport,
    ) {
        monitors.acknowledgements.check_copies(seen, NO_ACKNOWLEDGED_RECORD_LOST, report);
    }

    /// With delayed flushing, a crash can take a record from one replica without the partition losing it.
    fn is_property_enabled(property: usize, config: &Config) -> bool {
        config.flush_interval == 0 || !matches!(property, WEAK_ISR | STRONG_ISR | MIN_ISR)
    }

    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], config: &Config) {
        run.assume_disks_survive(&["broker", "controller"]);
        if config.acks == Acks::One {
            run.give_up(&[NO_ACKNOWLEDGED_RECORD_LOST], &[param::acks.key]);
        }
        if config.can_elect_stale_leader() {
            run.give_up(
                &[NO_COMMITTED_RECORD_LOST, NO_ACKNOWLEDGED_RECORD_LOST],
                &[param::clean_election.key],
            );
        }
        if config.flush_interval > 0 {
            run.give_up(
                &[NO_COMMITTED_RECORD_LOST, CONSISTENT_READ, NO_ACKNOWLEDGED_RECORD_LOST],
                &[param::flush_interval.key],
            );
        }
    }
}

impl Monitors {
    /// Records that an example's records before `end` were committed before the run began.
    pub(super) fn on_given(&mut self, log: &Log, end: u64) {
        for index in self.committed.len() as u64 + 1..=end {
            self.committed.push((0, log.fingerprint(index)));
        }
    }

    /// Whether a record has been lost since it was acknowledged.
    pub(super) fn is_lost(&self, acknowledged: &Acknowledged) -> bool {
        !self.acknowledgements.is_kept(acknowledged)
    }

    fn on_broker(&mut self, seen: &MonitorContext<Isr>, report: &mut PropertyReport) {
        self.brokers.resize(seen.config.brokers as usize, BrokerSummary::default());
        let node = seen.node;
        let slot = &seen.nodes[node.index()];
        let after = BrokerSummary::of(slot);
        let before = std::mem::replace(&mut self.brokers[node.index()], after);
        if slot.state.is_none() || after.log_end < before.log_end {
            self.check_copies(seen, report);
            self.acknowledgements.unsettle();
        }
        if before == after {
            return;
        }

        if let Some(epoch) = after.leads {
            if before.leads != after.leads {
                self.check_leader(node, epoch, seen, report);
            }
            if after.high_watermark > self.committed.len() as u64 {
                enough_copies(seen, report);
            }
            self.commit(epoch, &slot.disk, seen, report);
        }
        if before.leads != after.leads {
            report_loss(self.acknowledgements.on_leadership(after.leads, seen, report), report);
        }

        if after.log_end < before.log_end {
            let deleted = self.acknowledgements.on_truncated(node, after.log_end);
            // A crash also shortens the log, but that is narrated separately.
            let follows = matches!(slot.state, Some(Isr::Broker(Broker { role: Role::Follower(_), .. })));
            if follows && !deleted.is_empty() {
                report.add_story_line(sentence!(story::ACKNOWLEDGED_DELETED, node, Value::List(deleted)));
            }
        }
        self.check_isr(seen.nodes, report);
        self.log_matching(node, seen.nodes, report);
    }

    /// Checks that some broker has each committed record. Otherwise, no later leader can have it.
    fn check_copies(&self, seen: &MonitorContext<Isr>, report: &mut PropertyReport) {
        let brokers = &seen.nodes[..seen.config.brokers as usize];
        let is_gone = |offset: &u64| {
            let committed = self.committed.get(*offset as usize).map(|(_, fingerprint)| *fingerprint);
            !brokers.iter().any(|broker| {
                // A crashed broker has only what it had flushed.
                let is_whole = broker.state.is_some() || seen.config.flush_interval == 0;
                (is_whole || *offset < broker.disk.flushed)
                    && Some(broker.disk.log.fingerprint(offset + 1)) == committed
            })
        };
        if let Some(offset) = (0..self.committed.len() as u64).rev().take_while(is_gone).last() {
            let line = sentence!(story::COMMITTED_GONE, offset);
            report.add_violation(NO_COMMITTED_RECORD_LOST, &[seen.node], line);
        }
    }

    fn on_controller(
        &mut self,
        partition: &Partition,
        slots: &[NodeState<Isr>],
        report: &mut PropertyReport,
    ) {
        if self.partition == *partition {
            return;
        }
        self.partition = *partition;
        if let Some(leader) = partition.leader.filter(|leader| !partition.isr.contains(*leader)) {
            let line = sentence!(story::NOT_IN_ISR, leader, partition.leader_epoch, partition.isr);
            report.add_violation(LEADER_IN_ISR, &[leader], line);
        }
        self.check_isr(slots, report);
    }

    /// Checks `WeakIsr` and `StrongIsr` for every broker that believes it is the leader.
    fn check_isr(&self, slots: &[NodeState<Isr>], report: &mut PropertyReport) {
        for (place, leader) in self.brokers.iter().enumerate() {
            let Some(epoch) = leader.leads else { continue };
            let node = NodeId::from(place);
            let end = leader.high_watermark;
            let own = slots[place].disk.log.fingerprint(end);
            let first_lacking =
                |isr: Tally| isr.iter().find(|broker| slots[broker.index()].disk.log.fingerprint(end) != own);
            let args = |other: NodeId| [node.into(), epoch.into(), end.into(), other.into()];
            if let Some(other) = first_lacking(leader.isr) {
                report.add_violation(WEAK_ISR, &[node, other], story::WEAK.fill_placeholders(args(other)));
            }
            if let Some(other) = first_lacking(self.partition.isr) {
                report.add_violation(
                    STRONG_ISR,
                    &[node, other],
                    story::STRONG.fill_placeholders(args(other)),
                );
            }
        }
    }

    /// Remembers newly committed records, and checks them against any broker that already leads a later
    /// epoch.
    fn commit(&mut self, epoch: u64, leader: &Disk, seen: &MonitorContext<Isr>, report: &mut PropertyReport) {
        let count = self.committed.len() as u64;
        if leader.high_watermark <= count {
            return;
        }
        for index in count + 1..=leader.high_watermark {
            self.committed.push((epoch, leader.log.fingerprint(index)));
        }
        for (place, broker) in self.brokers.iter().enumerate() {
            if let Some(later) = broker.leads.filter(|later| *later > epoch) {
                self.check_leader(NodeId::from(place), later, seen, report);
            }
        }
    }

    /// Checks that a leader has every record committed in earlier epochs.
    fn check_leader(
        &self,
        leader: NodeId,
        epoch: u64,
        seen: &MonitorContext<Isr>,
        report: &mut PropertyReport,
    ) {
        let log = &seen.nodes[leader.index()].disk.log;
        let first_exempt = if are_epochs_reused(seen) { u64::MAX } else { epoch };
        let earlier =
            self.committed.iter().rev().skip_while(|(committed_in, _)| *committed_in >= first_exempt);
        let count = earlier.count() as u64;

        let has = |index: u64| {
            self.committed
                .get(index as usize - 1)
                .is_none_or(|(_, committed)| *committed == log.fingerprint(index))
        };
        if count == 0 || has(count) {
            return;
        }
        let Some(first) = (1..=count).find(|index| !has(*index)) else { return };
        let line = sentence!(story::COMMITTED_LOST, leader, epoch, first - 1);
        report.add_violation(NO_COMMITTED_RECORD_LOST, &[leader], line);
    }

    fn on_producer(
        &mut self,
        last: Option<&Acknowledged>,
        seen: &MonitorContext<Isr>,
        report: &mut PropertyReport,
    ) {
        let mut ended =
            seen.operations.ended.iter().filter_map(|number| seen.operations.operation_by_number(*number));
        // With acks=0, an operation ends without an offset.
        let is_new = ended.any(|operation| matches!(operation.ended, Some((_, Outcome::Ok(Some(_))))));
        if is_new && let Some(new) = last {
            report_loss(self.acknowledgements.on_acknowledged(new, seen, report), report);
        }
    }

    fn log_matching(&self, node: NodeId, slots: &[NodeState<Isr>], report: &mut PropertyReport) {
        for (place, follower) in self.brokers.iter().enumerate() {
            let Some((leader, epoch)) = follower.fetches else { continue };
            if leader != node && place != node.index() {
                continue;
            }
            let summary = self.brokers.get(leader.index()).filter(|broker| broker.leads == Some(epoch));
            let Some(summary) = summary else { continue };
            let end = follower.high_watermark.min(summary.high_watermark);
            let mine = &slots[place].disk.log;
            let theirs = &slots[leader.index()].disk.log;
            if mine.fingerprint(end) != theirs.fingerprint(end) {
                let follower = NodeId::from(place);
                let offset = mine.common_prefix(theirs);
                let value =
                    |log: &Log| Value::from(log.get(offset + 1).map(|entry| entry.command.to_string()));
                let line =
                    sentence!(story::LOGS_DIFFER, follower, leader, offset, value(mine), value(theirs));
                report.add_violation(LOG_MATCHING, &[follower, leader], line);
            }
        }
    }

    fn consistent_read(&mut self, consumer: NodeId, log: &Log, report: &mut PropertyReport) {
        if self.positions.len() <= consumer.index() {
            self.positions.resize(consumer.index() + 1, 0);
        }
        let end = log.last_index();
        let before = std::mem::replace(&mut self.positions[consumer.index()], end);
        for index in before + 1..=end {
            let fingerprint = log.fingerprint(index);
            match self.read.get(index as usize - 1) {
                None => self.read.push(fingerprint),
                Some(first) if *first == fingerprint => {}
                Some(_) => {
                    let value = log.get(index).map(|entry| entry.command.to_string());
                    let line = sentence!(story::READ_DIFFERS, consumer, index - 1, value);
                    return report.add_violation(CONSISTENT_READ, &[consumer], line);
                }
            }
        }
    }
}

fn report_loss(loss: Option<(NodeId, Acknowledged)>, report: &mut PropertyReport) {
    let Some((leader, Acknowledged { record, .. })) = loss else { return };
    let line = sentence!(story::LACKS_ACKNOWLEDGED, leader, &*record.value, record.producer);
    report.add_violation(NO_ACKNOWLEDGED_RECORD_LOST, &[leader, record.producer], line);
}

/// Checks that a leader's most recently committed record is stored on enough brokers.
fn enough_copies(seen: &MonitorContext<Isr>, report: &mut PropertyReport) {
    let NodeState { state: Some(Isr::Broker(leader)), disk, .. } = &seen.nodes[seen.node.index()] else {
        return;
    };
    // A leader can't apply a changed setting until the controller has passed it on.
    let required = if seen.config.eligible_leaders {
        leader.partition.strict_min_isr.unwrap_or(1)
    } else {
        seen.config.effective_min_isr()
    };

    let end = disk.high_watermark;
    let has_copy =
        |broker: &NodeId| seen.nodes[broker.index()].disk.log.fingerprint(end) == disk.log.fingerprint(end);
    let copies = seen.config.broker_ids().filter(has_copy).count() as u64;
    if copies < required {
        let line = sentence!(story::TOO_FEW_COPIES, seen.node, end - 1, copies, required);
        report.add_violation(MIN_ISR, &[seen.node], line);
    }
}

impl BrokerSummary {
    fn of(slot: &NodeState<Isr>) -> Self {
        let log = &slot.disk.log;
        let end = log.last_index();
        let summary = BrokerSummary {
            log_end: end,
            fingerprint: log.fingerprint(end),
            high_watermark: slot.disk.high_watermark,
            ..BrokerSummary::default()
        };
        let Some(Isr::Broker(Broker { partition, role })) = &slot.state else { return summary };
        match role {
            Role::Leader(_) => {
                BrokerSummary { leads: Some(partition.leader_epoch), isr: partition.isr, ..summary }
            }
            Role::Follower(Fetcher { leader, leader_epoch, step: Step::Fetching, .. }) => {
                BrokerSummary { fetches: Some((*leader, *leader_epoch)), ..summary }
            }
            Role::Follower(_) | Role::Waits => summary,
        }
    }
}
