//! The properties of the replicated note.

use super::{Config, Disk, Replica, Update, story};
use netsplit_kit::dotted_versions::VersionSet;
use netsplit_sim::{
    Micros, MonitorContext, NetworkConfig, NodeId, NodeState, Properties, PropertyDescription,
    PropertyReport, SharedVec,
};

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
}

/// The state of the property monitors.
#[derive(Clone, Debug, Default)]
pub struct Monitors {
    devices: Vec<Device>,
}

/// The monitors' record of one device.
#[derive(Clone, Debug, Default)]
struct Device {
    /// The number of entries in the device's log that have been processed.
    read: u64,
    /// The running total of the device's changes to the guest count, after each of its operations.
    guests: SharedVec<i64>,
    /// The device's version vector when it was last compared with the other devices.
    known: VersionSet,
}

impl Properties for Replica {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let (node, disk) = (seen.node, &seen.nodes[seen.node.index()].disk);
        monitors.devices.resize_with(seen.nodes.len(), Device::default);
        monitors.devices[node.index()].read(node, disk);
        let (counted, right) = (disk.note.guests.value(), monitors.sum(&disk.known));
        if counted != right {
            let args = [node.into(), counted.to_string().into(), right.to_string().into()];
            report.add_violation(ONCE, &[node], story::MISCOUNTS.fill_placeholders(args));
        }
        if Self::is_property_enabled(SEAT_LIMIT, seen.config) && counted > seen.config.seats as i64 {
            let args = [node.into(), counted.to_string().into(), seen.config.seats.into()];
            report.add_violation(SEAT_LIMIT, &[node], story::OVERBOOKED.fill_placeholders(args));
        }
        let device = &mut monitors.devices[node.index()];
        if device.known == disk.known {
            return;
        }
        device.known = disk.known.clone();
        let others = seen.nodes.iter().enumerate().map(|(i, slot)| (NodeId::from(i), &slot.disk));
        for (other, theirs) in others.filter(|(other, _)| *other != node) {
            if theirs.known == disk.known && !theirs.note.looks_like(&disk.note) {
                report.add_violation(
                    CONVERGENCE,
                    &[node, other],
                    story::DIFFER.fill_placeholders([node.into(), other.into()]),
                );
            }
        }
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
            let own = slot.disk.log.iter().rev().filter(|operation| operation.dot.node == NodeId::from(i));
            let mut old = own.skip_while(|operation| operation.made + RECENT > replica.last_catch_up);
            let Some(last) = old.next().map(|operation| operation.dot) else { return true };
            slots.iter().all(|other| other.disk.known.contains_all_up_to(last))
        })
    }
}

impl Device {
    /// Extends the running totals with the device's new operations.
    fn read(&mut self, node: NodeId, disk: &Disk) {
        for operation in disk.log.iter_from(self.read as usize).filter(|operation| operation.dot.node == node)
        {
            let more = if let Update::Increment(by) = operation.update { by } else { 0 };
            self.guests.push(self.guests.last().map_or(more, |before| before + more));
        }
        self.read = disk.log.len() as u64;
    }

    /// Returns the net number of guests added by the device's first `changes` operations.
    fn after(&self, changes: u32) -> i64 {
        changes.checked_sub(1).and_then(|last| self.guests.get(last as usize)).copied().unwrap_or(0)
    }
}

impl Monitors {
    /// The correct guest count for this version vector.
    fn sum(&self, known: &VersionSet) -> i64 {
        let part = |(node, up_to, beyond): (NodeId, u32, &[u32])| {
            let device = &self.devices[node.index()];
            device.after(up_to)
                + beyond.iter().map(|count| device.after(*count) - device.after(count - 1)).sum::<i64>()
        };
        known.parts().map(part).sum()
    }
}
