//! The leader appends records and tracks how much of the log each replica has copied.

use super::broker::{Broker, Role};
use super::disk::{Entry, Log, Record};
use super::message::{Fetch, Joiner, Message, Refusal};
use super::parameters::Acks;
use super::{Context, Timer, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, Value, narrate, ran};
use serde::Serialize;

/// A leader's state, which lasts for one epoch.
#[derive(Clone, Debug, Serialize)]
pub struct Leader {
    /// The leader's log end offset at the start of its epoch.
    pub start_offset: u64,
    /// Each broker's progress, by id.
    pub replicas: Vec<Replica>,
    /// The ISR that the leader has requested from the controller, while the request is pending.
    pub asked_isr: Option<Tally>,
    /// The replica that the pending ISR request adds, if any.
    pub joiner: Option<Joiner>,
    /// Records whose producers are waiting for them to be committed.
    pub pending: Vec<Pending>,
    /// Fetch requests that are waiting for new records.
    pub held: Vec<(NodeId, Fetch)>,
    /// Whether the high watermark is held back only because the ISR is too small.
    pub is_stalled: bool,
}

/// The leader's record of one replica's progress.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Replica {
    /// The latest incarnation that has fetched in this epoch, or 0.
    pub incarnation: u32,
    /// The offset in the replica's last fetch request in this epoch, if any. The replica has every record
    /// before that offset.
    pub log_end_offset: Option<u64>,
    /// When the replica last had the leader's whole log, in µs by the leader's clock.
    pub caught_up: Micros,
    /// When the replica last fetched, in µs.
    pub last_fetch: Micros,
    /// The leader's log end offset at that time.
    pub end_at_last_fetch: u64,
}

/// A record whose producer is waiting for it to be committed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Pending {
    pub record: Record,
    pub offset: u64,
}

/// The result of looking up an incoming record in the leader's log.
enum Known {
    /// The record is new.
    No,
    /// The record is already at this offset, so the request is a retry.
    At(u64),
    /// The record isn't in the log, but later records from its producer are, so the request was delayed.
    Late,
}

impl Broker {
    /// Becomes the leader after being elected by the controller.
    pub(super) fn become_leader(&mut self, cx: &mut Context) {
        self.resign(cx);
        narrate!(cx, story::LEADS, self.partition.leader_epoch, cx.disk.log_end_offset());
        self.role = Role::Leader(Leader::new(cx));
        cx.cancel_timer(Timer::Fetch);
        cx.set_timer(Timer::Lag, cx.config.lag_time_max / 2);
        self.advance_high_watermark(cx);
    }

    /// Steps down as leader, refusing all pending requests so that their senders look for the new leader.
    pub(super) fn resign(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = std::mem::replace(&mut self.role, Role::Waits) else { return };
        ran!(cx, "resign");
        cx.cancel_timer(Timer::Lag);
        let refusal = Refusal::NotLeader;
        for Pending { record, .. } in leader.pending {
            cx.send(record.producer, Message::ProduceResponse { record, result: Err(refusal) });
        }
        for (fetcher, Fetch { correlation_id, .. }) in leader.held {
            cx.cancel_timer(Timer::Wait(fetcher));
            cx.send(fetcher, Message::FetchResponse { correlation_id, result: Err(refusal) });
        }
    }

    pub(super) fn on_produce(&mut self, acks: Acks, record: Record, cx: &mut Context) {
        ran!(cx, "on-produce", &*record.value);
        let stored = match &self.role {
            // Produce requests aren't fenced by epoch. If another broker has become the leader, no replica
            // copies the record, so it is never committed.
            Role::Leader(_) => self.store(&record, acks, cx),
            Role::Waits | Role::Follower(_) => {
                ran!(cx, "not-leader");
                Err(Refusal::NotLeader)
            }
        };
        match (stored, acks, &mut self.role) {
            (Ok(None), ..) | (_, Acks::Zero, _) => {}
            (Ok(Some(offset)), Acks::All, Role::Leader(leader)) => {
                let pending = Pending { record, offset };
                if !leader.pending.contains(&pending) {
                    leader.pending.push(pending);
                }
            }
            (stored, ..) => {
                if stored.is_ok() {
                    ran!(cx, "ack-now");
                }
                let result = stored.map(Option::unwrap_or_default);
                cx.send(record.producer, Message::ProduceResponse { record, result });
            }
        }
        self.advance_high_watermark(cx);
    }

    /// Appends a record unless it's a duplicate. Returns its offset, or `None` if a later record from the
    /// same producer has overtaken it.
    fn store(&self, record: &Record, acks: Acks, cx: &mut Context) -> Result<Option<u64>, Refusal> {
        // Only records sent with `acks=all` are refused (§4.8). Others are appended, but might not be
        // committed.
        if acks == Acks::All && self.partition.isr.count() < cx.config.effective_min_isr() {
            report_too_few(record, self.partition.isr, cx);
            return Err(Refusal::NotEnough);
        }
        match known(&cx.disk.log, record) {
            Known::At(offset) => Ok(Some(offset)),
            Known::Late => Ok(None),
            Known::No => {
                let offset = cx.disk.log_end_offset();
                let term = self.partition.leader_epoch;
                ran!(cx, "append", offset => story::APPENDS, &*record.value, offset);
                cx.disk.log.push(Entry { term, command: record.clone() });
                Ok(Some(offset))
            }
        }
    }

    /// Advances the high watermark as far as possible, and replies to waiting producers and fetchers.
    ///
    /// A record is committed when every in-sync replica has it (§4.8). While a change to the ISR is pending,
    /// both the old and the new members count, because the controller might elect any of them.
    pub(super) fn advance_high_watermark(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        let end = cx.disk.log_end_offset();
        let isr = self.partition.isr.union(leader.asked_isr.unwrap_or_default());
        let ends = isr.iter().filter(|broker| *broker != cx.me).map(|broker| leader.end_of(broker));
        let reached = if cx.config.wait_for_isr { ends.fold(end, u64::min) } else { end };
        let could_advance = reached > cx.disk.high_watermark;
        // KIP-966. A replica that the controller has yet to add doesn't count towards the minimum.
        let is_stalled = could_advance && self.partition.is_under_min_isr();
        if is_stalled && !leader.is_stalled {
            ran!(cx, "stall", self.partition.isr => story::STALLS, cx.disk.high_watermark);
        }
        leader.is_stalled = is_stalled;
        if could_advance && !is_stalled {
            cx.disk.high_watermark = reached;
            report_commit(reached, isr, cx);
        }
        self.acknowledge(cx);
        self.answer_fetches(cx);
    }

    /// Acknowledges the records that are now committed.
    fn acknowledge(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        let high_watermark = cx.disk.high_watermark;
        let enough = self.partition.isr.count() >= cx.config.effective_min_isr();
        leader.pending.retain(|pending| {
            if pending.offset >= high_watermark {
                return true;
            }
            ran!(cx, "acknowledge", &*pending.record.value);
            let result = if enough { Ok(pending.offset) } else { Err(Refusal::NotEnoughAfter) };
            let record = pending.record.clone();
            cx.send(record.producer, Message::ProduceResponse { record, result });
            false
        });
    }

    /// Forgets any pending ISR request after a state change, since the controller will refuse a request based
    /// on the old state.
    pub(super) fn on_new_isr(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        leader.asked_isr = None;
        leader.joiner = None;
        self.advance_high_watermark(cx);
    }

    /// Stops waiting for `joiner`, because the controller will never add that incarnation to the ISR. A late
    /// refusal must not cancel a newer request, which might still succeed.
    pub(super) fn on_ineligible(&mut self, joiner: Joiner, cx: &mut Context) {
        if matches!(&self.role, Role::Leader(leader) if leader.joiner == Some(joiner)) {
            self.on_new_isr(cx);
        }
    }

    /// Requests a smaller ISR if a follower has been behind for longer than `replica.lag.time.max.ms` (§4.8).
    /// The leader checks twice per interval.
    pub(super) fn on_lag_check(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &self.role else { return };
        cx.set_timer(Timer::Lag, cx.config.lag_time_max / 2);
        ran!(cx, "lag-check");
        if let Some(isr) = leader.asked_isr {
            // The last request got no response.
            ran!(cx, "alter-again");
            return self.alter(isr, leader.joiner, cx);
        }
        let end = cx.disk.log_end_offset();
        let isr = self.partition.isr;
        let is_behind = |broker: &NodeId| leader.is_behind(*broker, end, cx.now, cx.config.lag_time_max);
        let behind = isr.without(cx.me).iter().filter(is_behind).fold(Tally::default(), Tally::with);
        if behind.count() > 0 {
            ran!(cx, "shrink", behind => story::BEHIND, behind, Value::Time(cx.config.lag_time_max));
            self.alter(isr.except(behind), None, cx);
        }
    }

    /// Asks the controller to add a replica to the ISR if it has caught up. The replica must have reached
    /// both the high watermark and the start of this leader's epoch, because a new leader's high watermark
    /// can be lower than its predecessor's (KIP-320).
    pub(super) fn add_to_isr_if_caught_up(&mut self, broker: NodeId, cx: &mut Context) {
        let Role::Leader(leader) = &self.role else { return };
        let may_join = self.partition.live.except(self.partition.isr).contains(broker);
        let needed = cx.disk.high_watermark.max(leader.start_offset);
        if may_join && leader.asked_isr.is_none() && leader.end_of(broker) >= needed {
            report_caught_up(broker, cx);
            let joiner = Joiner { broker, incarnation: leader.incarnation_of(broker) };
            self.alter(self.partition.isr.with(broker), Some(joiner), cx);
        }
    }

    /// Asks the controller to change the ISR.
    fn alter(&mut self, isr: Tally, joiner: Option<Joiner>, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        leader.asked_isr = Some(isr);
        leader.joiner = joiner;
        let leader_epoch = self.partition.leader_epoch;
        let partition_epoch = self.partition.partition_epoch;
        let request = Message::AlterPartition { leader_epoch, partition_epoch, isr, joiner };
        cx.send(cx.config.controller(), request);
    }
}

impl Leader {
    pub(super) fn new(cx: &Context) -> Self {
        let end = cx.disk.log_end_offset();
        let now = cx.now;
        let replica = Replica {
            incarnation: 0,
            log_end_offset: None,
            caught_up: now,
            last_fetch: now,
            end_at_last_fetch: end,
        };
        Leader {
            start_offset: end,
            replicas: vec![replica; cx.config.brokers as usize],
            asked_isr: None,
            joiner: None,
            pending: Vec::new(),
            held: Vec::new(),
            is_stalled: false,
        }
    }

    /// Returns a replica's last known incarnation, or 0 for a consumer.
    pub(super) fn incarnation_of(&self, node: NodeId) -> u32 {
        self.replicas.get(node.index()).map_or(0, |replica| replica.incarnation)
    }

    /// Returns a replica's last known log end offset.
    pub(super) fn end_of(&self, broker: NodeId) -> u64 {
        self.replicas.get(broker.index()).and_then(|replica| replica.log_end_offset).unwrap_or(0)
    }

    /// Whether a replica has lagged behind for too long.
    fn is_behind(&self, broker: NodeId, end: u64, now: Micros, most: Micros) -> bool {
        let replica = self.replicas.get(broker.index());
        replica.is_some_and(|replica| {
            replica.log_end_offset != Some(end) && now.saturating_sub(replica.caught_up) > most
        })
    }
}

/// Searches the log for `record` among its producer's records, newest first. Kafka deduplicates only with
/// `enable.idempotence`, which needs `acks=all`. This lab always deduplicates, because its network, unlike
/// TCP, can duplicate messages.
fn known(log: &Log, record: &Record) -> Known {
    let mut later = false;
    for index in (1..=log.last_index()).rev() {
        let Some(entry) = log.get(index).filter(|entry| entry.command.is_of_session(record)) else {
            continue;
        };
        if entry.command.sequence == record.sequence {
            return Known::At(index - 1);
        }
        if entry.command.sequence < record.sequence {
            break;
        }
        later = true;
    }
    if later { Known::Late } else { Known::No }
}

fn report_too_few(record: &Record, isr: Tally, cx: &mut Context) {
    ran!(cx, "too-few", isr, cx.config.effective_min_isr());
    narrate!(cx, story::TOO_FEW, &*record.value, isr.count(), cx.config.min_insync_replicas);
}

fn report_commit(reached: u64, isr: Tally, cx: &mut Context) {
    ran!(cx, "commit", reached);
    if cx.config.wait_for_isr {
        narrate!(cx, story::COMMITS, reached, isr);
    } else {
        narrate!(cx, story::COMMITS_ALONE, reached);
    }
}

fn report_caught_up(broker: NodeId, cx: &mut Context) {
    ran!(cx, "caught-up", broker);
    ran!(cx, "expand" => story::CAUGHT_UP, broker);
}
