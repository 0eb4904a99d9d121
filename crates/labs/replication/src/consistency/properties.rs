//! The guarantees of each consistency model, checked after every event.

use super::durability::Durability;
use super::sessions::{Read, Sessions};
use super::{Client, Config, Disk, Promise, SharedMemory, Update, param, story};
use crate::delivery::DeliveryMonitor;
use crate::replica_ids::replica_id;
use crate::{losses, write_order};
use netsplit_kit::kv::{Op, RequestId};
use netsplit_kit::linearizability_monitor::{self, LinearizabilityMonitor};
use netsplit_kit::model::Model;
use netsplit_kit::quorum::Tally;
use netsplit_sim::Operation;
use netsplit_sim::prelude::*;
use std::rc::Rc;

/// The data model that clients see.
pub const MODEL: Model = Model::KeyValue;

/// How soon after the last fault every update must have reached every server, in µs.
const EVERYWHERE_WITHIN: Micros = 5_000_000;
/// The age up to which an update might still be in flight, in µs.
const IN_TRANSIT: Micros = 2_000_000;

netsplit_sim::properties! {
    LINEARIZABLE "Linearizability": linearizability_monitor::ABOUT;
    ONE_ORDER "One Order": "All servers apply updates in the same order. That order includes every \
        acknowledged write and is consistent with each client's reads.";
    CAUSE_FIRST "Cause Before Effect": "No client sees an effect without its cause. No server applies a \
        write before the writes that might have caused it.";
    OWN_WRITES "Read Your Writes":
        "A client always sees its own writes. Once a write has been acknowledged, its client's reads return \
         that write or a newer one. Unless the store is linearizable, the client has to stay with one server \
         or use causal tokens. Its session ends if it crashes.";
    CONVERGENCE "Convergence": "Servers that have received the same writes hold the same data.";
    EVERY_WRITE_EVERYWHERE "Every Write Everywhere":
        "If no server stays down, every write eventually reaches all servers.", eventually EVERYWHERE_WITHIN;
    MONOTONIC_READS "Monotonic Reads":
        "A client never gets older data than before. Unless the store is linearizable, the client has to \
         stay with one server or use causal tokens. Its session ends if it crashes.";
    DURABILITY "Durability": losses::ABOUT, durability;
    LATER_SURVIVES "Later Write Survives": write_order::ABOUT, durability;
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    pub(super) answers: LinearizabilityMonitor,
    /// How much of each server's log has been checked.
    checked: Vec<usize>,
    sessions: Sessions,
    durability: Durability,
    delivery: DeliveryMonitor<Rc<Update>>,
    servers_used: SortedMap<NodeId, Tally>,
    /// The first client that was told to change servers without a causal token.
    strayed: Option<NodeId>,
    /// The newest acknowledged write to each key.
    acknowledged: SortedMap<Rc<str>, Rc<Update>>,
    /// For each client, the newest acknowledged write to the requested key at the time its current request
    /// began.
    expected: SortedMap<NodeId, Option<Rc<Update>>>,
    /// The latest reads that were stale or broke a guarantee, each with the number of the event that ended it.
    flawed_reads: Vec<(u64, Flaw)>,
    /// For the latest operations, the number of the event that ended each, and its place in the sequencer's order.
    places: Vec<(u64, u32)>,
}

/// What is wrong with a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flaw {
    Stale,
    MissesOwnWrite,
    GoesBack,
    BreaksModel,
}

/// The number of operations that the picture shows.
pub const RECENT_OPERATIONS: usize = 40;

impl Properties for SharedMemory {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let node = seen.node;
        let config = seen.config;
        let is_down = seen.nodes[node.index()].state.is_none();
        if is_down && monitors.servers_used.remove(&node).is_some() && config.promise != Promise::Linearizable
        {
            report.add_story_line(sentence!(story::SESSION_ENDS, node));
        }

        if Self::is_property_enabled(LINEARIZABLE, config) {
            if is_down {
                monitors.answers.give_up(node, None);
            }
            if !seen.operations.is_empty() {
                monitors.answers.observe(MODEL, &seen.operations, LINEARIZABLE, report);
            }
        }
        if let Some(SharedMemory::Client(client)) = &seen.nodes[node.index()].state
            && !seen.operations.is_empty()
        {
            monitors.observe_client(seen, client, report);
        }
        monitors.observe_server(seen, report);
        monitors.check_copies(seen, report);

        let disk = &seen.nodes[node.index()].disk;
        let prefers = |key: &str, earlier, later| {
            disk.known.contains(later) && disk.store.get(key).is_some_and(|stored| stored.dot == earlier)
        };
        monitors.durability.order.check(seen.node, prefers, LATER_SURVIVES, report);
    }

    fn check_after_message_loss(
        monitors: &mut Monitors,
        seen: &MonitorContext<Self>,
        report: &mut PropertyReport,
    ) {
        monitors.check_copies(seen, report);
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        match property {
            LINEARIZABLE => config.promise == Promise::Linearizable,
            ONE_ORDER => config.promise.is_ordered(),
            CAUSE_FIRST => config.promise == Promise::Causal,
            LATER_SURVIVES => !config.promise.is_ordered(),
            _ => true,
        }
    }

    fn is_violation_expected(property: usize, _: &Config) -> bool {
        property == LATER_SURVIVES
    }

    /// There is no bound on how long anti-entropy takes if it runs rarely or its messages can be lost.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        !config.repair || (network.loss == 0 && config.catch_up <= IN_TRANSIT)
    }

    /// Whether all servers have every update that has had time to arrive.
    fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], config: &Config) -> bool {
        let servers = &slots[..config.servers as usize];
        servers.iter().enumerate().all(|(i, slot)| {
            let Some(SharedMemory::Server(server)) = &slot.state else { return true };
            let id = replica_id(NodeId::from(i), slot.disk.wipes);
            let own = slot.disk.log.iter().rev().filter(|update| update.dot.node == id);
            let mut old = own.skip_while(|update| update.made + IN_TRANSIT > server.asked);
            let last = old.next().map(|update| update.dot);
            last.is_none_or(|last| servers.iter().all(|other| other.disk.known.contains_all_up_to(last)))
        })
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.delivery.waiting_since()
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        monitors.delivery.describe_wait(ToString::to_string).filter(|_| property == EVERY_WRITE_EVERYWHERE)
    }

    fn check_assumptions(run: &mut Assumptions, monitors: &Monitors, _: &[NodeState<Self>], config: &Config) {
        run.assume_disks_survive(&["server"]);
        if Self::is_property_enabled(LATER_SURVIVES, config) {
            run.give_up(&[LATER_SURVIVES], &[param::promise.key]);
        }
        if config.promise != Promise::Linearizable
            && let Some(client) = monitors.strayed
        {
            let line = sentence!(story::CHANGED_SERVER, client);
            run.only_for(&[ONE_ORDER, CAUSE_FIRST, OWN_WRITES, MONOTONIC_READS], |run| run.add_broken(line));
        }
    }
}

impl Monitors {
    /// Returns what is wrong with one of the latest operations, if anything.
    pub fn flaw(&self, operation: &Operation) -> Option<Flaw> {
        self.flawed_reads.iter().find(|(event, _)| *event == operation.ended_in()).map(|(_, flaw)| *flaw)
    }

    /// Returns an operation's place in the sequencer's order. Update n is at 2n, and the reads that were answered
    /// after it are at 2n + 1.
    pub fn place(&self, operation: &Operation) -> Option<u32> {
        self.places.iter().find(|(event, _)| *event == operation.ended_in()).map(|(_, place)| *place)
    }

    /// Returns the newest acknowledged write to each key.
    pub fn acknowledged_writes(&self) -> impl Iterator<Item = &Rc<Update>> {
        self.acknowledged.iter().map(|(_, update)| update)
    }

    fn observe_server(&mut self, seen: &MonitorContext<SharedMemory>, report: &mut PropertyReport) {
        let node = seen.node;
        let config = seen.config;
        let servers = &seen.nodes[..config.servers as usize];
        self.checked.resize(servers.len(), 0);
        let Some(slot) = servers.get(node.index()) else { return };
        let end = slot.disk.log.len();
        let start = std::mem::replace(&mut self.checked[node.index()], end);
        if start == end && !seen.is_wipe {
            return;
        }

        let others = servers.iter().enumerate().map(|(i, slot)| (NodeId::from(i), &slot.disk));
        let others: Vec<_> = others.filter(|(other, _)| *other != node).collect();
        for place in start..end {
            let Some(update) = slot.disk.log.get(place) else { continue };
            if update.dot.node == replica_id(node, slot.disk.wipes) && update.op.value.is_some() {
                self.sessions.add_write(update);
                if let Some(line) = self.sessions.check_early_reads(update.origin) {
                    report.add_violation(ONE_ORDER, &[update.origin.client], line);
                }
                self.durability.on_created(update);
                self.delivery.add(seen.when.at, update.clone());
            }
            if config.promise.is_ordered() {
                one_order(node, place, update, &others, report);
            } else if config.promise == Promise::Causal && !slot.disk.known.covers(&update.past) {
                let line = sentence!(story::EFFECT_FIRST, node, update.to_string());
                report.add_violation(CAUSE_FIRST, &[node], line);
            }
        }

        self.delivery.observe(seen, config.servers, |disk, update| disk.known.contains(update.dot));
        for (other, theirs) in others {
            converged(node, &slot.disk, other, theirs, report);
        }
    }

    fn check_copies(&mut self, seen: &MonitorContext<SharedMemory>, report: &mut PropertyReport) {
        self.durability.check(seen, DURABILITY, report);
        self.durability.check_unnumbered(seen, ONE_ORDER, report);
    }

    /// Checks the reply that a client has just received, and records which write its next read should see.
    fn observe_client(
        &mut self,
        seen: &MonitorContext<SharedMemory>,
        client: &Client,
        report: &mut PropertyReport,
    ) {
        let mut ended =
            seen.operations.ended.iter().filter_map(|number| seen.operations.operation_by_number(*number));
        let answered = ended.find(|operation| matches!(operation.ended, Some((_, Outcome::Ok(_)))));
        if let (Some(operation), Some(reply)) = (answered, &client.memory.reply) {
            let place = if let Some(value) = &operation.value {
                self.on_acknowledged(operation, reply.origin, Op::write(&operation.key, value))
                    .map(|number| 2 * number)
            } else {
                let flaw = self.check_read(seen, &Read { key: &operation.key, reply }, report);
                self.flawed_reads.extend(flaw.map(|flaw| (operation.ended_in(), flaw)));
                if self.flawed_reads.len() > RECENT_OPERATIONS {
                    self.flawed_reads.remove(0);
                }
                let newest = reply.token.parts().last();
                Some(2 * newest.map_or(0, |(replica, applied, _)| sort_key(replica, applied)) + 1)
            };
            self.places.extend(place.map(|place| (operation.ended_in(), place)));
            if self.places.len() > RECENT_OPERATIONS {
                self.places.remove(0);
            }
        }

        if let Some(request) = client.requests.outstanding() {
            self.expected.insert(seen.node, self.acknowledged.get(&request.what.op.key).cloned());
            let used = self.servers_used.get_or_insert_default(seen.node);
            *used = client.asked.into_iter().fold(*used, Tally::with);
            if used.count() > 1 && seen.config.sticky && !seen.config.tokens {
                self.strayed.get_or_insert(seen.node);
            }
        }
    }

    /// Returns the sequence number of the write's update, if that exists already.
    fn on_acknowledged(&mut self, operation: &Operation, origin: RequestId, op: Op) -> Option<u32> {
        let update =
            self.sessions.add_acknowledgement(origin, op.clone()).filter(|update| update.origin == origin);
        self.durability.on_acknowledged(origin, op, update.as_ref());
        let update = update?;
        self.durability.order.on_acknowledged(operation, update.rank());
        let number = sort_key(update.dot.node, update.dot.count);
        if self.acknowledged.get(&update.op.key).is_none_or(|newest| newest.rank() < update.rank()) {
            self.acknowledged.insert(update.op.key.clone(), update);
        }
        Some(number)
    }

    fn check_read(
        &mut self,
        seen: &MonitorContext<SharedMemory>,
        read: &Read,
        report: &mut PropertyReport,
    ) -> Option<Flaw> {
        let mut flaw = None;
        // Most models allow a stale read, so it is narrated but not reported as a violation.
        if let Some(Some(expected)) = self.expected.get(&seen.node)
            && read.misses(expected)
        {
            report.add_story_line(read.sentence(&story::STALE, &expected.op));
            flaw = Some(Flaw::Stale);
        }

        let sessions = &self.sessions;
        let model = match seen.config.promise {
            Promise::Linearizable | Promise::Sequential => (ONE_ORDER, sessions.check_order(read)),
            Promise::Causal => (CAUSE_FIRST, sessions.check_causes(read)),
            Promise::Eventual => (CAUSE_FIRST, None),
        };
        let own_writes = (OWN_WRITES, sessions.check_own_writes(read));
        for (property, line) in [own_writes, (MONOTONIC_READS, sessions.check_monotonic_reads(read)), model] {
            if let Some(line) = line {
                report.add_violation(property, &[seen.node], line);
                if matches!(flaw, None | Some(Flaw::Stale)) {
                    flaw = Some(match property {
                        OWN_WRITES => Flaw::MissesOwnWrite,
                        MONOTONIC_READS => Flaw::GoesBack,
                        _ => Flaw::BreaksModel,
                    });
                }
            }
        }

        if let Some(found) = &read.reply.found {
            self.durability.on_read(seen.node, found);
        }
        self.sessions.add_read(read);
        flaw
    }
}

/// Orders the sequencer's numbers, which start from 1 again under each new replica id.
fn sort_key(replica: NodeId, number: u32) -> u32 {
    (u32::from(replica.0) << 15) + number
}

/// Checks that the other servers have the same update at this position of their logs.
fn one_order(
    node: NodeId,
    place: usize,
    update: &Update,
    others: &[(NodeId, &Disk)],
    report: &mut PropertyReport,
) {
    for (other, theirs) in others {
        if let Some(rival) = theirs.log.get(place)
            && rival.dot != update.dot
        {
            let line = sentence!(story::TWO_ORDERS, node, update.to_string(), *other, rival.to_string());
            report.add_violation(ONE_ORDER, &[node, *other], line);
        }
    }
}

/// Checks that two servers with the same writes store the same values.
fn converged(node: NodeId, mine: &Disk, other: NodeId, theirs: &Disk, report: &mut PropertyReport) {
    if mine.known != theirs.known {
        return;
    }
    for (key, local) in &mine.store {
        let remote = theirs.store.get(key);
        if remote.is_none_or(|remote| remote.dot != local.dot) {
            let value = |update: &Update| update.op.value.clone().unwrap_or_default();
            let remote = remote.map_or_else(Default::default, |remote| value(remote));
            let line = sentence!(story::DIFFER, node, other, &**key, &*value(local), &*remote);
            report.add_violation(CONVERGENCE, &[node, other], line);
        }
    }
}
