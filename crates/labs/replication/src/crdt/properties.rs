//! The properties of the replicated note.

use super::message::Message;
use super::{Config, NAMES, Operation, Replica, Update, story};
use crate::delivery::DeliveryMonitor;
use crate::replica_ids::{host, replica_id};
use netsplit_kit::dotted_versions::VersionSet;
use netsplit_kit::durability::{Copies, DurabilityMonitor, Durable, Loss};
use netsplit_sim::SharedVec;
use netsplit_sim::prelude::*;
use std::rc::Rc;

/// How soon after the last fault all updates must be delivered, in µs.
const EVERYWHERE_WITHIN: Micros = 5_000_000;
/// The age up to which an update might still be in flight, in µs.
const RECENT: Micros = 2_000_000;

// Strong Convergence and Eventual Delivery together make up strong eventual consistency (Shapiro et al.,
// *Conflict-free Replicated Data Types*, 2011).
netsplit_sim::properties! {
    CONVERGENCE "Strong Convergence":
        "Devices that have received the same changes show the same note.";
    ONCE "Every Guest Once":
        "Every guest is counted exactly once. A device's count includes every increment and decrement that \
         has reached it.";
    EVENTUAL_DELIVERY "Eventual Delivery":
        "Every change eventually reaches every device.", eventually EVERYWHERE_WITHIN;
    SEAT_LIMIT "No Overbooking":
        "No device ever shows more guests than there are seats. Convergence alone doesn't guarantee an \
         invariant like this.";
    DURABILITY "Durability":
        "A saved change is never lost. It's always on a device or on its way to one. A title never loses \
         to an older one from the same device.", durability;
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    devices: Vec<Device>,
    /// For each replica id, the running total of its changes to the guest count, after each of its operations.
    guests: SortedMap<NodeId, SharedVec<i64>>,
    delivery: DeliveryMonitor<Rc<Operation>>,
    saved: DurabilityMonitor<Saved>,
}

#[derive(Clone, Debug)]
struct Saved(Rc<Operation>);

impl Durable for Saved {
    const IS_NARRATED: bool = false;

    fn loss(&self, _: NodeId) -> Loss {
        let author = host(self.0.dot.node);
        let line = sentence!(story::LOST, author, self.0.update.to_string());
        Loss { nodes: vec![author], line }
    }
}

#[derive(Clone, Debug, Default)]
struct Device {
    /// The number of entries in the device's log that have been processed.
    read: usize,
    /// The device's guest count when it was last compared with the other devices.
    counted: i64,
    /// The device's version vector when it was last compared with the other devices.
    known: VersionSet,
    /// For each later device, whether the two notes differed when they last had the same updates.
    differs: [bool; NAMES.len()],
    /// Of the titles that the device has saved, the one with the highest timestamp.
    highest_title: Option<Rc<Operation>>,
    /// The device's latest title, if its timestamp is lower because a wipe has reset the Lamport clock.
    outranked_title: Option<Rc<Operation>>,
}

impl Device {
    fn on_title(&mut self, new: &Rc<Operation>) {
        match &self.highest_title {
            Some(old) if old.stamp > new.stamp => {
                self.outranked_title = (old.update != new.update).then(|| new.clone());
            }
            _ => {
                self.highest_title = Some(new.clone());
                self.outranked_title = None;
            }
        }
    }
}

impl Properties for Replica {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let node = seen.node;
        let disk = &seen.nodes[seen.node.index()].disk;
        monitors.devices.resize_with(seen.nodes.len(), Device::default);
        monitors.read_log(seen);
        monitors
            .delivery
            .observe(seen, seen.config.devices, |disk, operation| disk.known.contains(operation.dot));
        if seen.nodes[node.index()].state.is_none() {
            monitors.saved.unsettle();
        }
        monitors.check_copies(seen, report);
        monitors.check_titles(seen, report);

        let counted = disk.note.guests.value();
        let expected = monitors.expected_guests(&disk.known);
        if counted != expected {
            let line = sentence!(story::MISCOUNTS, node, counted.to_string(), expected.to_string());
            report.add_violation(ONCE, &[node], line);
        }
        if Self::is_property_enabled(SEAT_LIMIT, seen.config) && counted > seen.config.seats as i64 {
            let line = sentence!(story::OVERBOOKED, node, counted.to_string(), seen.config.seats);
            report.add_violation(SEAT_LIMIT, &[node], line);
        }

        let device = &mut monitors.devices[node.index()];
        if device.known == disk.known && device.counted == counted {
            return;
        }
        device.known = disk.known.clone();
        device.counted = counted;
        let others = seen.nodes.iter().enumerate().map(|(i, slot)| (NodeId::from(i), &slot.disk));
        for (other, theirs) in others.filter(|(other, _)| *other != node) {
            if theirs.known != disk.known {
                continue;
            }
            let differs = !theirs.note.looks_like(&disk.note);
            monitors.devices[node.min(other).index()].differs[node.max(other).index()] = differs;
            if differs {
                report.add_violation(CONVERGENCE, &[node, other], sentence!(story::DIFFER, node, other));
            }
        }
    }

    fn check_after_message_loss(
        monitors: &mut Monitors,
        seen: &MonitorContext<Self>,
        report: &mut PropertyReport,
    ) {
        monitors.check_copies(seen, report);
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        property != SEAT_LIMIT || config.seats > 0
    }

    /// There is no bound on how long anti-entropy takes if it runs rarely or its messages can be lost.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        !config.repair || (network.loss == 0 && config.catch_up <= RECENT)
    }

    /// Whether every update, except recent ones, has reached all devices.
    fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], _: &Config) -> bool {
        slots.iter().enumerate().all(|(i, slot)| {
            let Some(replica) = &slot.state else { return true };
            let id = replica_id(NodeId::from(i), slot.disk.wipes);
            let own = slot.disk.log.iter().rev().filter(|operation| operation.dot.node == id);
            let mut old = own.skip_while(|operation| operation.made + RECENT > replica.last_catch_up);
            let Some(last) = old.next().map(|operation| operation.dot) else { return true };
            slots.iter().all(|other| other.disk.known.contains_all_up_to(last))
        })
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.delivery.waiting_since()
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        monitors
            .delivery
            .describe_wait(|operation| operation.update.to_string())
            .filter(|_| property == EVENTUAL_DELIVERY)
    }

    /// A device with a new disk is a new replica, so the replicas still converge.
    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], _: &Config) {
        run.only_for(&[EVENTUAL_DELIVERY, SEAT_LIMIT, DURABILITY], |run| {
            run.assume_disks_survive(&["device"]);
        });
    }
}

impl Monitors {
    /// Whether two notes differed when they last had the same updates.
    pub fn has_diverged(&self) -> bool {
        self.devices.iter().any(|device| device.differs.contains(&true))
    }

    /// Records the operations that a device has just created.
    fn read_log(&mut self, seen: &MonitorContext<Replica>) {
        let disk = &seen.nodes[seen.node.index()].disk;
        let id = replica_id(seen.node, disk.wipes);
        let read = std::mem::replace(&mut self.devices[seen.node.index()].read, disk.log.len());
        for operation in disk.log.iter_from(read).filter(|operation| operation.dot.node == id) {
            self.on_created(operation, seen.when.at);
        }
    }

    /// Records an operation, unless it has been given by an example and is therefore known already.
    pub(super) fn on_created(&mut self, operation: &Rc<Operation>, at: Micros) {
        let totals = self.guests.get_or_insert_default(operation.dot.node);
        if operation.dot.count as usize <= totals.len() {
            return;
        }
        let added = if let Update::Increment(by) = operation.update { by } else { 0 };
        totals.push(totals.last().map_or(added, |before| before + added));
        // While an example is being set up, there are no devices yet.
        if matches!(operation.update, Update::Assign(_))
            && let Some(device) = self.devices.get_mut(host(operation.dot.node).index())
        {
            device.on_title(operation);
        }
        self.saved.watch(Saved(operation.clone()));
        self.delivery.add(at, operation.clone());
    }

    fn check_titles(&self, seen: &MonitorContext<Replica>, report: &mut PropertyReport) {
        let disk = &seen.nodes[seen.node.index()].disk;
        for device in &self.devices {
            if let (Some(old), Some(new)) = (&device.highest_title, &device.outranked_title)
                && disk.known.contains(new.dot)
                && disk.note.title.stamp() == Some(old.stamp)
            {
                let author = host(new.dot.node);
                let [new, old] = [new, old].map(|title| title.update.to_string());
                let line = sentence!(story::OLD_TITLE_WINS, author, new, old, seen.node);
                report.add_violation(DURABILITY, &[seen.node], line);
            }
        }
    }

    /// A held-back operation counts as a copy, because the operations that it waits for are watched too.
    fn check_copies(&mut self, seen: &MonitorContext<Replica>, report: &mut PropertyReport) {
        let has_copy = |operation: &Rc<Operation>| {
            seen.nodes.iter().any(|device| {
                device.disk.known.contains(operation.dot)
                    || device.state.as_ref().is_some_and(|replica| replica.held_back.contains(operation))
            })
        };
        let find = |Saved(operation): &Saved| {
            Copies::from(has_copy(operation)).or_in_flight(seen, |message| match message {
                Message::Operations(all) | Message::Missing(all) => all.contains(operation),
                Message::State(_, known) => known.contains(operation.dot),
                Message::Have(_) => false,
            })
        };
        self.saved.check(seen.node, find, DURABILITY, report);
    }

    /// Returns the net number of guests added by a replica's first `changes` operations.
    fn guests_after(&self, replica: NodeId, changes: u32) -> i64 {
        changes
            .checked_sub(1)
            .and_then(|last| self.guests.get(&replica)?.get(last as usize))
            .copied()
            .unwrap_or(0)
    }

    fn expected_guests(&self, known: &VersionSet) -> i64 {
        let part = |(node, up_to, beyond): (NodeId, u32, &[u32])| {
            let after = |changes| self.guests_after(node, changes);
            after(up_to) + beyond.iter().map(|count| after(*count) - after(count - 1)).sum::<i64>()
        };
        known.parts().map(part).sum()
    }
}
