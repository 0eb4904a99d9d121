//! The properties of multi-leader replication.

use super::durability::{Durability, is_running};
use super::{Config, Disk, MultiLeader, Topology, Write, param, story};
use crate::delivery::DeliveryMonitor;
use crate::replica_ids::{host, replica_id};
use crate::write_order;
use netsplit_kit::conflicts::Conflicts;
use netsplit_sim::prelude::*;
use std::rc::Rc;

/// The deadline for all writes to be replicated, in µs after the last fault.
const EVERYWHERE_WITHIN: Micros = 5_000_000;
/// The age, in µs, below which a write might still be in flight.
const RECENT: Micros = 2_000_000;

netsplit_sim::properties! {
    CONVERGENCE "Convergence":
        "The same writes give the same data. Leaders that have received the same writes return the same \
         value for every key.";
    CAUSE_FIRST "Cause Before Effect":
        "Causes come before their effects. A leader applies a write only after all the writes that \
         happened before it.";
    NOT_BEATEN "A Write Replaces What It Saw":
        "A new write replaces the old value. When a leader accepts a write, the new value replaces all the \
         values that this leader had for the key.";
    EVERY_WRITE_EVERYWHERE "Every Write Everywhere":
        "Every write eventually reaches every leader. This holds once all faults have healed. Data centres \
         that have burnt down don't count, and neither do the writes that they accepted.", eventually EVERYWHERE_WITHIN;
    DURABILITY "Acknowledged Writes Survive":
        "Acknowledged writes stay readable while a data centre is down. Asynchronous replication can violate \
         this, even with all rules on. Once acknowledged or read, a write must be on a leader or in flight. \
         A read must never miss an acknowledged write because no running leader has it, even if a restart \
         restores it later. A write is exempt if it loses a conflict, even to an older write through clock \
         skew. Under last write wins, it's also exempt once a later write to its key is acknowledged, \
         whatever the timestamps.", durability;
    LATER_SURVIVES "Later Write Survives": write_order::ABOUT, durability;
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// How many entries of each leader's log have been checked.
    checked: Vec<usize>,
    durability: Durability,
    delivery: DeliveryMonitor<Rc<Write>>,
}

impl Properties for MultiLeader {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let node = seen.node;
        let servers = seen.config.servers as usize;
        let slot = &seen.nodes[node.index()];
        if let Some(MultiLeader::Client(client)) = &slot.state
            && let Some(leader) = client.memory.0
        {
            monitors.durability.on_replies(leader, seen, DURABILITY, report);
        }
        if node.index() < servers && !is_running(slot) {
            monitors.durability.find_stranded(seen.nodes, report);
        }
        monitors.durability.check(seen, DURABILITY, report);

        monitors.checked.resize(servers, 0);
        let Some(checked) = monitors.checked.get_mut(node.index()) else { return };
        let disk = &slot.disk;
        let prefers = |key: &str, earlier, later| {
            disk.known.contains(later)
                && disk
                    .store
                    .get(key)
                    .is_some_and(|stored| stored.iter().any(|version| version.dot == earlier))
        };
        monitors.durability.order.check(seen.node, prefers, LATER_SURVIVES, report);

        let checked = std::mem::replace(checked, disk.log.len());
        for write in disk.log.iter_from(checked) {
            check_applied(node, write, disk, report);
            monitors.durability.on_applied(node, write, seen.nodes);
            if write.version.dot.node == replica_id(node, disk.wipes) {
                monitors.delivery.add(seen.when.at, write.clone());
            }
        }
        monitors.delivery.observe(seen, seen.config.servers, |disk, write| {
            let author = &seen.nodes[host(write.version.dot.node).index()];
            disk.known.contains(write.version.dot) || disk.is_destroyed || author.disk.is_destroyed
        });

        if !is_running(slot) || checked == disk.log.len() {
            return;
        }
        let others = seen.nodes[..servers].iter().enumerate().map(|(i, slot)| (NodeId::from(i), &slot.disk));
        for (other, theirs) in others.filter(|(other, _)| *other != node) {
            check_convergence(node, disk, other, theirs, seen.config, report);
        }
    }

    fn check_after_message_loss(
        monitors: &mut Monitors,
        seen: &MonitorContext<Self>,
        report: &mut PropertyReport,
    ) {
        monitors.durability.check(seen, DURABILITY, report);
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        property != LATER_SURVIVES || config.conflicts == Conflicts::LastWins
    }

    fn is_violation_expected(property: usize, _: &Config) -> bool {
        property == LATER_SURVIVES
    }

    /// There is no bound on how long anti-entropy takes if messages can be lost, if rounds are too
    /// infrequent, or if a destroyed data centre has broken the ring.
    fn do_liveness_assumptions_hold(
        slots: &[NodeState<Self>],
        config: &Config,
        network: &NetworkConfig,
    ) -> bool {
        let has_gap = config.links == Topology::Ring && slots.iter().any(|slot| slot.disk.is_destroyed);
        !config.repair || (network.loss == 0 && config.catch_up <= RECENT && !has_gap)
    }

    /// Returns whether every write older than `RECENT` has reached all leaders that haven't been destroyed.
    fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], config: &Config) -> bool {
        let servers = &slots[..config.servers as usize];
        servers.iter().enumerate().all(|(i, slot)| {
            let Some(MultiLeader::Leader(leader)) = &slot.state else { return true };
            let id = replica_id(NodeId::from(i), slot.disk.wipes);
            let own = slot.disk.log.iter().rev().filter(|write| write.version.dot.node == id);
            let mut old = own.skip_while(|write| write.made + RECENT > leader.last_catch_up);
            let Some(last) = old.next().map(|write| write.version.dot) else { return true };
            servers.iter().all(|other| other.disk.is_destroyed || other.disk.known.contains_all_up_to(last))
        })
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.delivery.waiting_since()
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        monitors.delivery.describe_wait(ToString::to_string).filter(|_| property == EVERY_WRITE_EVERYWHERE)
    }

    fn check_assumptions(run: &mut Assumptions, monitors: &Monitors, _: &[NodeState<Self>], config: &Config) {
        if Self::is_property_enabled(LATER_SURVIVES, config) {
            run.give_up(&[LATER_SURVIVES], &[param::conflicts.key]);
        }
        run.only_for(&[EVERY_WRITE_EVERYWHERE, DURABILITY], |run| run.assume_disks_survive(&["server"]));
        if let Some(write) = &monitors.durability.lost {
            let line = sentence!(story::ALL_COPIES_DOWN, write.to_string());
            run.only_for(&[DURABILITY], |run| run.add_broken(line));
        }
    }
}

fn check_applied(node: NodeId, write: &Write, disk: &Disk, report: &mut PropertyReport) {
    let version = &write.version;
    if !disk.known.covers(&version.past) {
        report.add_violation(CAUSE_FIRST, &[node], sentence!(story::EFFECT_FIRST, node, write.to_string()));
    }
    let is_stored = disk.store.get(&write.key).is_some_and(|stored| stored.cover(version.dot));
    if version.dot.node == replica_id(node, disk.wipes) && !is_stored {
        report.add_violation(NOT_BEATEN, &[node], sentence!(story::BEATEN, node, write.to_string()));
    }
}

/// Two leaders with the same writes must return the same value for every key.
fn check_convergence(
    node: NodeId,
    mine: &Disk,
    other: NodeId,
    theirs: &Disk,
    config: &Config,
    report: &mut PropertyReport,
) {
    if mine.known != theirs.known || mine.store == theirs.store {
        return;
    }
    for (key, stored) in &mine.store {
        let local = config.conflicts.shown(stored);
        let remote = theirs.store.get(key).and_then(|stored| config.conflicts.shown(stored));
        if local != remote {
            let line = sentence!(story::DIFFER, node, other, &**key, local, remote);
            report.add_violation(CONVERGENCE, &[node, other], line);
        }
    }
}
