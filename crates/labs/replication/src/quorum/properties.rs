//! The store's guarantees, checked after every event. A stale read is reported in the story even if the
//! settings allow it.

use super::activity::Activity;
use super::cassandra::ConsistencyLevel;
use super::client::{Client, ClientOutcome};
use super::disk::Disk;
use super::message::{AcknowledgedVersion, Message};
use super::parameters::Product;
use super::partitioning::range_of;
use super::replication::replicas;
use super::tombstones::{TOMBSTONE, is_tombstone, live};
use super::{Config, Quorum, param, story};
use crate::losses::on_no_server;
use netsplit_kit::dotted_versions::{Dot, Siblings, Version, VersionSet};
use netsplit_kit::durability::{Copies, DurabilityMonitor, Durable, Loss};
use netsplit_kit::model::Model;
use netsplit_sim::Operation;
use netsplit_sim::prelude::*;
use std::rc::Rc;

/// The deadline for all replicas to agree, in µs after the last fault or action.
const DEADLINE: u64 = 15_000_000;

/// The model that client histories are checked against. The store doesn't guarantee that they are
/// linearizable.
pub const MODEL: Model = Model::KeyValue;

netsplit_sim::properties! {
    FRESH_READS "Fresh Reads":
        "Reads never return stale data. If R + W > N and only the key's replicas count, a read never misses \
         a write that was acknowledged before the read began, unless a concurrent or later write has replaced \
         it. Changing N, R or W between the write and the read can break this guarantee.";
    READ_YOUR_WRITES "Read Your Writes":
        "A client always sees its own writes. A client that asks for this session guarantee reads its own \
         acknowledged writes, or versions that have replaced them. Its session ends if it crashes. With last \
         write wins, clock skew can break this guarantee.";
    NO_LOST_WRITE "No Lost Write":
        "No acknowledged write is lost. At least one node keeps it until a client that has seen it replaces \
         or deletes it. Values that a client has read must also survive a disk wipe.", durability;
    CONVERGENCE "Convergence":
        "All replicas eventually agree. The store is eventually consistent: once faults and requests have \
         stopped, all replicas of a key end up with the same versions, and no hints are \
         left.", eventually DEADLINE;
    NO_RESURRECTION "No Resurrection":
        "A deleted value stays deleted. Once a replica has stored a tombstone, the deleted value never comes \
         back there.";
}

/// The quorum settings. Quorums are guaranteed to overlap only between operations that ran under the same
/// settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Regime {
    n: u64,
    r: u64,
    w: u64,
    levels: [ConsistencyLevel; 2],
    sloppy: bool,
}

fn regime(config: &Config) -> Regime {
    let levels = [config.read_level, config.write_level];
    Regime { n: config.n, r: config.r, w: config.w, levels, sloppy: config.sloppy }
}

/// An acknowledged write, with the number of the regime in which it began.
#[derive(Clone, Debug)]
struct Acknowledged {
    key: Rc<str>,
    version: AcknowledgedVersion,
    regime: u32,
    /// The event in which the client began the write.
    began: u64,
    /// See [`Pending::older`].
    older: Vec<Rc<Version>>,
    /// Whether it is part of an example's starting state, which no client can have read.
    is_given: bool,
}

impl Durable for Acknowledged {
    const IS_NARRATED: bool = false;

    fn loss(&self, node: NodeId) -> Loss {
        Loss { nodes: vec![node], line: sentence!(story::LOST, &*self.key, &*self.version.value) }
    }
}

impl Acknowledged {
    /// Whether one of the versions is this write or replaces it. If writes `are_blind`, any version does that
    /// didn't exist yet when this write began.
    fn is_covered_by(&self, versions: &Siblings, are_blind: bool) -> bool {
        versions.iter().any(|version| {
            let same = version.dot == self.version.dot && version.value == self.version.value;
            let is_later = are_blind || version.past.contains(self.version.dot);
            same || (is_later && !self.older.contains(version))
        })
    }

    /// After a delete, an empty result is correct even if it comes from a replica that missed the delete.
    fn is_moot(&self, found: &Siblings) -> bool {
        *self.version.value == *TOMBSTONE && live(found).is_empty()
    }

    /// Whether a read has found only versions that existed before this write began.
    fn is_newer_than(&self, found: &Siblings) -> bool {
        !found.is_empty() && found.iter().all(|version| self.older.contains(version))
    }
}

/// A client and a write that it has read. The writer might never have got an acknowledgement.
#[derive(Clone, Debug)]
struct ReadBy {
    client: NodeId,
    write: Acknowledged,
}

impl Durable for ReadBy {
    const IS_NARRATED: bool = false;

    fn loss(&self, _: NodeId) -> Loss {
        on_no_server(self.client, format!("{} = {}", self.write.key, self.write.version.value))
    }
}

/// An outstanding request, with the number of its regime and, for a read, the writes that it must see.
#[derive(Clone, Debug)]
struct Pending {
    client: NodeId,
    number: u32,
    regime: u32,
    required: Vec<Acknowledged>,
    /// The stored versions of the key when the request began, if version numbers might have been reused or
    /// writes are blind. They can't include this request's write, even if their vector clocks say so.
    older: Vec<Rc<Version>>,
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// The acknowledged writes that no other acknowledged write has replaced.
    acknowledged: DurabilityMonitor<Acknowledged>,
    read: DurabilityMonitor<ReadBy>,
    /// Whether a read has missed a write from an earlier regime.
    has_missed_across_regimes: bool,
    pending: Rc<Vec<Pending>>,
    settings: Option<Regime>,
    regimes: u32,
    /// Whether last write wins has been in effect at any time. Versions that it discarded can't be recovered.
    last_write_has_won: bool,
    /// Whether nodes have been allowed to forget their version numbers at any time.
    are_numbers_reused: bool,
    /// The last observed change count of each node's disk.
    changes: Vec<u32>,
    pub(super) activity: Activity,
}

impl Properties for Quorum {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let now = regime(seen.config);
        if monitors.settings != Some(now) {
            monitors.settings = Some(now);
            monitors.regimes += 1;
        }
        monitors.last_write_has_won |= !seen.config.siblings;
        monitors.are_numbers_reused |= !seen.config.persist;

        let slot = &seen.nodes[seen.node.index()];
        monitors.activity.watch(seen.node, seen.nodes, seen.config);
        if let Some(Quorum::Client(client)) = &slot.state
            && !seen.operations.is_empty()
        {
            monitors.on_reply(seen, client, report);
            monitors.on_request(seen);
        } else if monitors.has_changed(seen.node, slot.disk.changes) {
            monitors.acknowledged.unsettle();
            monitors.read.unsettle();
            monitors.no_lost_write(seen, report);
            no_resurrection(seen.node, &slot.disk, report);
        } else {
            monitors.no_lost_write(seen, report);
        }
    }

    fn check_after_message_loss(
        monitors: &mut Monitors,
        seen: &MonitorContext<Self>,
        report: &mut PropertyReport,
    ) {
        monitors.no_lost_write(seen, report);
    }

    /// Fresh reads are guaranteed only if read and write quorums overlap. The read-your-writes guarantee
    /// applies only if clients request it.
    fn is_property_enabled(property: usize, config: &Config) -> bool {
        match property {
            FRESH_READS => config.do_quorums_overlap() && !config.sloppy,
            READ_YOUR_WRITES => config.session,
            _ => true,
        }
    }

    /// Convergence is checked only if there is no workload and no message loss. While clients keep writing,
    /// there might always be a replica that is behind. If messages are lost, a Merkle tree comparison can
    /// fail any number of times, because it takes many messages.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        config.rate == 0 && network.loss == 0
    }

    /// Convergence: no hints are left and all replicas agree, except on keys with a request in progress.
    fn is_liveness_fulfilled(property: usize, slots: &[NodeState<Self>], config: &Config) -> bool {
        if property != CONVERGENCE {
            return true;
        }
        let ring = &slots[..slots.len().min(config.nodes as usize)];
        let mut hints = ring.iter().flat_map(|slot| slot.disk.hints.iter());
        let mut stored = ring.iter().flat_map(|slot| slot.disk.store.iter());
        hints.all(|((_, key), _)| is_busy(key, ring))
            && stored.all(|(key, _)| is_busy(key, ring) || agree(key, ring, config))
    }

    /// Anti-entropy refills a new disk, but until then, a read quorum can miss an acknowledged write.
    fn check_assumptions(run: &mut Assumptions, monitors: &Monitors, _: &[NodeState<Self>], config: &Config) {
        run.assume_disks_survive(&["node"]);
        if !config.siblings && config.like == Product::Cassandra {
            run.ignore_rule(param::siblings.key);
            run.give_up(&[NO_LOST_WRITE], &[param::like.key]);
        } else if !config.siblings {
            run.give_up(&[NO_LOST_WRITE], &[param::siblings.key]);
        }
        if monitors.has_missed_across_regimes {
            run.only_for(&[FRESH_READS], |run| run.add_broken(sentence!(story::QUORUMS_CHANGED)));
        }
    }
}

impl Monitors {
    /// Records that an example's version was acknowledged before the run began, under the first regime.
    pub(super) fn on_given(&mut self, key: Rc<str>, given: &Version, all: &[Rc<Version>]) {
        let version = AcknowledgedVersion { dot: given.dot, value: given.value.clone() };
        let older = all
            .iter()
            .filter(|other| other.stamp <= given.stamp && other.dot != given.dot)
            .cloned()
            .collect();
        let write = Acknowledged { key, version, regime: 1, began: 0, older, is_given: true };
        self.acknowledge(write, &given.past);
    }

    /// Returns the acknowledged writes to a key that no other acknowledged write has replaced.
    pub(super) fn acknowledged_writes(&self, key: &str) -> impl Iterator<Item = Dot> {
        self.acknowledged.items().filter(move |write| *write.key == *key).map(|write| write.version.dot)
    }

    /// Returns whether `found` lacks a write that was acknowledged before a client's pending request began.
    pub(super) fn misses_earlier_write(&self, client: NodeId, found: &Siblings) -> bool {
        let is_missed = |write: &Acknowledged| !found.cover(write.version.dot) && !write.is_moot(found);
        let pending = self.pending.iter().rfind(|pending| pending.client == client);
        pending.is_some_and(|pending| pending.required.iter().any(is_missed))
    }

    /// If no write has replaced any of the versions in `kept`, returns a concurrent value that they lack.
    pub(super) fn missing_sibling(
        &self,
        nodes: &[NodeState<Quorum>],
        key: &str,
        kept: &Siblings,
    ) -> Option<Rc<str>> {
        let stored = || nodes.iter().flat_map(|slot| slot.disk.copies(key)).flat_map(Siblings::iter);
        let is_replaced = kept.iter().any(|old| stored().any(|new| new.past.contains(old.dot)));
        if is_replaced || kept.is_empty() || self.last_write_has_won || self.are_numbers_reused {
            return None;
        }
        let missing = stored().filter(|other| !kept.cover(other.dot) && !is_tombstone(other));
        missing.max_by_key(|other| other.stamp).map(|other| other.value.clone())
    }

    fn has_changed(&mut self, node: NodeId, changes: u32) -> bool {
        if self.changes.len() <= node.index() {
            self.changes.resize(node.index() + 1, 0);
        }
        std::mem::replace(&mut self.changes[node.index()], changes) != changes
    }

    fn on_reply(&mut self, seen: &MonitorContext<Quorum>, client: &Client, report: &mut PropertyReport) {
        for number in seen.operations.ended {
            let Some(operation) = seen.operations.operation_by_number(*number) else { continue };
            let pending = self.take(*number);
            let Some((_, Outcome::Ok(_))) = operation.ended else { continue };
            let Some(outcome) = &client.memory.told else { continue };
            match (&outcome.stored, &pending) {
                (Some(version), _) => {
                    let regime = pending.as_ref().map_or(0, |pending| pending.regime);
                    let older = pending.as_ref().map_or_default(|pending| pending.older.clone());
                    let write = Acknowledged {
                        key: operation.key.as_str().into(),
                        version: version.clone(),
                        regime,
                        older,
                        began: operation.began_in(),
                        is_given: false,
                    };
                    self.acknowledge(write, &outcome.seen);
                    self.no_lost_write(seen, report);
                    self.activity.on_success(operation.client, false);
                }
                (None, Some(pending)) => {
                    let reflected = reflected_by(outcome, &operation.key, seen.nodes);
                    let is_fresh =
                        self.fresh_read(seen, operation, &outcome.found, &reflected, pending, report);
                    self.activity.on_success(operation.client, !is_fresh);
                    self.read_your_writes(operation, outcome, &reflected, pending, report);
                    self.watch_read(operation, outcome);
                    self.no_lost_write(seen, report);
                }
                (None, None) => {}
            }
        }
    }

    /// Records, for each new request, the writes that had been acknowledged when it began.
    fn on_request(&mut self, seen: &MonitorContext<Quorum>) {
        let begun = seen.operations.history.iter_from(seen.operations.first_new_operation as usize);
        for (number, operation) in (seen.operations.first_new_operation..).zip(begun) {
            let required =
                self.acknowledged.items().filter(|write| *write.key == operation.key).cloned().collect();
            let mut older = Vec::new();
            if self.are_numbers_reused || seen.config.are_writes_blind() {
                let copies = seen.nodes.iter().flat_map(|node| node.disk.copies(&operation.key));
                older.extend(copies.flat_map(Siblings::iter).cloned());
            }
            Rc::make_mut(&mut self.pending).push(Pending {
                client: operation.client,
                number,
                regime: self.regimes,
                required,
                older,
            });
            self.activity.on_begin(operation, seen.config);
        }
    }

    fn take(&mut self, number: u32) -> Option<Pending> {
        let place = self.pending.iter().position(|pending| pending.number == number)?;
        Some(Rc::make_mut(&mut self.pending).remove(place))
    }

    /// Records an acknowledged write, dropping the earlier writes that its client had seen.
    fn acknowledge(&mut self, write: Acknowledged, seen: &VersionSet) {
        self.acknowledged.release(|earlier| earlier.key == write.key && seen.contains(earlier.version.dot));
        self.read.release(|old| old.write.key == write.key && seen.contains(old.write.version.dot));
        self.acknowledged.watch(write);
    }

    fn watch_read(&mut self, read: &Operation, outcome: &ClientOutcome) {
        self.read.release(|old| *old.write.key == read.key && outcome.seen.contains(old.write.version.dot));
        for found in outcome.found.iter().filter(|found| !is_tombstone(found)) {
            let version = AcknowledgedVersion { dot: found.dot, value: found.value.clone() };
            let key = read.key.as_str().into();
            let write =
                Acknowledged { key, version, regime: 0, began: 0, older: Vec::new(), is_given: false };
            self.read.watch(ReadBy { client: read.client, write });
        }
    }

    /// Returns whether a read is fresh. With siblings, a read must reflect every acknowledged write. With
    /// last write wins, concurrent writes can take effect in either order, so a read is stale only if it
    /// misses a write that began after the returned write had ended.
    fn fresh_read(
        &mut self,
        seen: &MonitorContext<Quorum>,
        operation: &Operation,
        found: &Siblings,
        reflected: &VersionSet,
        pending: &Pending,
        report: &mut PropertyReport,
    ) -> bool {
        let ended = if self.last_write_has_won { end_of_write(seen, &operation.key, found) } else { 0 };
        let is_missed = |write: &&Acknowledged| {
            (!reflected.contains(write.version.dot) || write.is_newer_than(found))
                && write.began >= ended
                && !write.is_moot(found)
        };
        let Some(missing) = pending.required.iter().rfind(is_missed) else { return true };

        let client = operation.client;
        let key = operation.key.as_str();
        let value = &*missing.version.value;
        let line = if value == TOMBSTONE {
            sentence!(story::STALE_DELETE, client, key)
        } else if self.missing_sibling(seen.nodes, key, found).is_some() {
            if let Some(progress) = self.activity.requests.get_mut(&client) {
                progress.is_incomplete = true;
            }
            sentence!(story::STALE_CONFLICT, client, key, value)
        } else {
            sentence!(story::STALE, client, key, value)
        };

        report.add_story_line(line.clone());
        if pending.regime == self.regimes && Quorum::is_property_enabled(FRESH_READS, seen.config) {
            self.has_missed_across_regimes |= missing.regime != self.regimes;
            report.add_violation(FRESH_READS, &[client], line);
        }
        false
    }

    /// Checks that a read reflects the client's own writes; `read.own` is empty unless the client asked for
    /// this guarantee. With last write wins, a version with a later timestamp can replace the client's write,
    /// unless the client had already overwritten that version.
    fn read_your_writes(
        &self,
        operation: &Operation,
        read: &ClientOutcome,
        reflected: &VersionSet,
        pending: &Pending,
        report: &mut PropertyReport,
    ) {
        let is_replaced = self.last_write_has_won
            && read.own.winner(&read.found).is_some_and(|winner| !read.own.has_overwritten(winner));
        let is_own = |write: &&Acknowledged| {
            read.own
                .last
                .as_ref()
                .is_some_and(|own| (own.dot, &own.value) == (write.version.dot, &write.version.value))
        };
        let is_older = pending.required.iter().filter(is_own).any(|own| own.is_newer_than(&read.found));
        if !is_replaced && (is_older || !reflected.covers(&read.own.versions)) {
            let line = sentence!(story::FORGOT_OWN, operation.client, operation.key.as_str());
            report.add_violation(READ_YOUR_WRITES, &[operation.client], line);
        }
    }

    fn no_lost_write(&mut self, seen: &MonitorContext<Quorum>, report: &mut PropertyReport) {
        // A message can make up for a wipe, but it can't save a write that has lost a conflict.
        let was_wiped = !seen.faults.wiped.is_empty();
        let last_write_has_won = self.last_write_has_won;
        let find = |write: &Acknowledged| {
            let are_blind = last_write_has_won && (seen.config.are_writes_blind() || write.is_given);
            Copies::from(seen.nodes.iter().any(|slot| accounts_for(&slot.disk, write, are_blind)))
                .or_in_flight(seen, |message| was_wiped && carries(message, write, are_blind))
        };
        self.acknowledged.check(seen.node, find, NO_LOST_WRITE, report);
        if was_wiped && !self.acknowledged.has_lost() {
            self.read.check(seen.node, |read| find(&read.write), NO_LOST_WRITE, report);
        }
    }
}

/// Returns the writes that a read reflects. These include deletes whose tombstones have been purged, unless
/// the read returned one of the deleted values.
fn reflected_by(read: &ClientOutcome, key: &str, nodes: &[NodeState<Quorum>]) -> VersionSet {
    let mut reflected = read.seen.clone();
    for (disk, purged) in nodes.iter().filter_map(|slot| Some((&slot.disk, slot.disk.purged.get(key)?))) {
        let was_deleted =
            |dot| purged.contains(dot) || disk.deleted.get(key).is_some_and(|deleted| deleted.contains(dot));
        if !live(&read.found).iter().any(|version| was_deleted(version.dot)) {
            reflected.join(purged);
        }
    }
    reflected
}

/// Returns the event in which the write that a read returned was acknowledged: `u64::MAX` if it wasn't
/// acknowledged, or 0 if there is no such write.
fn end_of_write(seen: &MonitorContext<Quorum>, key: &str, found: &Siblings) -> u64 {
    let end = |value: Option<&str>| {
        let mut writes = seen.operations.history.iter().rev().filter(|other| other.f == "write");
        let is_void = |write: &Operation| matches!(write.ended, Some((_, Outcome::Fail(_))));
        let write =
            writes.find(|write| write.key == key && write.value.as_deref() == value && !is_void(write));
        write.map_or(0, |write| {
            if matches!(write.ended, Some((_, Outcome::Ok(_)))) { write.ended_in() } else { u64::MAX }
        })
    };
    live(found).iter().map(|version| end(Some(&version.value))).max().unwrap_or_else(|| end(None))
}

/// Checks that a node stores no value that one of its own tombstones has deleted.
fn no_resurrection(node: NodeId, disk: &Disk, report: &mut PropertyReport) {
    for (key, deleted) in &disk.deleted {
        let mut stored = disk.store.get(key).into_iter().flat_map(Siblings::iter);
        if let Some(version) = stored.find(|version| deleted.contains(version.dot) && !is_tombstone(version))
        {
            let line = sentence!(story::RESURRECTED, node, &**key, &*version.value);
            report.add_violation(NO_RESURRECTION, &[node], line);
        }
    }
}

/// Returns whether a node has `write` or a version that replaces it, or has purged it after a delete.
fn accounts_for(disk: &Disk, write: &Acknowledged, are_blind: bool) -> bool {
    disk.copies(&write.key).any(|versions| write.is_covered_by(versions, are_blind))
        || disk.purged.get(&write.key).is_some_and(|purged| purged.contains(write.version.dot))
}

fn carries(message: &Message, write: &Acknowledged, are_blind: bool) -> bool {
    let covers =
        |key: &Rc<str>, versions: &Siblings| *key == write.key && write.is_covered_by(versions, are_blind);
    match message {
        Message::Write { key, versions, .. } => covers(key, versions),
        Message::Handoff { entries } | Message::Leaves { entries, .. } => {
            entries.iter().any(|(key, versions)| covers(key, versions))
        }
        _ => false,
    }
}

/// Whether any node is coordinating a request for this key.
fn is_busy(key: &str, ring: &[NodeState<Quorum>]) -> bool {
    let running = ring.iter().filter_map(|slot| match &slot.state {
        Some(Quorum::Replica(replica)) => Some(replica),
        _ => None,
    });
    running.flat_map(|replica| &replica.open).any(|open| *open.key == *key)
}

/// Returns whether all replicas of a key store the same versions.
fn agree(key: &str, ring: &[NodeState<Quorum>], config: &Config) -> bool {
    let none = Siblings::default();
    let mut stored = replicas(range_of(key, config), config)
        .map(|node| ring.get(node.index()).and_then(|slot| slot.disk.store.get(key)).unwrap_or(&none));
    let Some(first) = stored.next() else { return true };
    // Replicas purge a tombstone at slightly different times.
    stored.all(|other| other == first || (!config.keep_tombstones && live(other) == live(first)))
}
