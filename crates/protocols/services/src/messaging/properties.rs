//! What a channel and a queue guarantee, judged by an observer of all nodes.

use super::disk::{Job, Order};
use super::{Config, Deduplication, Messaging, QUEUE, Queue, SHOP, story};
use netsplit_kit::shop;
use netsplit_sim::{
    Micros, MonitorContext, NetworkConfig, NodeId, NodeState, Properties, PropertyDescription,
    PropertyReport, SortedMap, SortedSet, Value,
};

/// How long after the last fault every order must be done, and how long one can have been waiting for
/// delivery by then, µs.
const WITHIN: Micros = 30_000_000;
const OLD: Micros = 8_000_000;
/// Monitors can't see messages, so an order that the queue has deleted counts as in flight for this long, µs.
const IN_FLIGHT: Micros = 1_000_000;

netsplit_sim::properties! {
    CHANNEL "Once, In Order":
        "The queue accepts each order only once, and never before an earlier one.";
    KEPT "No Order Is Lost":
        "An order that the queue has acknowledged is never lost: it's in the queue, with a packer, packed or \
         dead-lettered.";
    CUSTOMERS "A Customer's Orders In Order":
        "Each customer's orders are packed in the order they were placed, except for dead-lettered ones. A \
         redelivered order can still be packed again after a later one.";
    ENDS "Every Order Ends": "Every order is eventually packed or dead-lettered.", eventually WITHIN;
    ONE_SHIPMENT "Shipped Only Once": "No order is shipped twice, however often it is delivered to a packer.";
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// The last order that reached the queue.
    last: u32,
    /// How much of each node's log was read.
    seen: SortedMap<NodeId, u64>,
    /// How often each order was packed.
    pub packed: SortedMap<u32, u32>,
    /// Each customer's newest packed order.
    customers: SortedMap<u8, u32>,
    /// Nodes that were down at their last event.
    down: SortedSet<NodeId>,
    /// Automatically acknowledged orders that haven't reached a packer, and since when, µs.
    in_flight: SortedMap<u32, Micros>,
    /// Lost orders that were reported.
    lost: SortedSet<u32>,
    /// All orders up to this one are packed, dead-lettered or reported as lost.
    settled: u32,
    /// Settings can change in mid-run. Orders up to this one might have been acknowledged before packing, so
    /// they were never promised to be safe.
    unsafe_up_to: u32,
    /// Likewise, orders up to this one were never promised to be packed in order.
    unordered_up_to: u32,
}

impl Properties for Messaging {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let node = seen.node;
        let disk = &seen.nodes[node.index()].disk;
        let known = monitors.seen.get(&node).copied().unwrap_or(0);
        if node == QUEUE {
            let (now, news) = disk.arrived.appended_since(known);
            monitors.seen.insert(node, now);
            for order in news {
                monitors.arrived(order.serial, report);
            }
        } else if node > QUEUE {
            let (now, news) = disk.parcels.appended_since(known);
            monitors.seen.insert(node, now);
            for serial in news {
                monitors.packed(node, *serial, seen.nodes, report);
            }
        }
        if !Self::is_property_enabled(KEPT, seen.config) {
            monitors.unsafe_up_to = monitors.unsafe_up_to.max(monitors.last);
        }
        if !Self::is_property_enabled(CUSTOMERS, seen.config) {
            monitors.unordered_up_to = monitors.unordered_up_to.max(monitors.last);
        }
        // Only a crash or an early acknowledgement loses anything. What was never written shows once
        // the node is back.
        let is_down = seen.nodes[node.index()].state.is_none();
        if is_down
            || monitors.down.contains(&node)
            || monitors.settled < monitors.unsafe_up_to
            || forgotten(seen.nodes).is_some()
        {
            monitors.report_lost(seen.nodes, seen.when.at, report);
        }
        if is_down {
            monitors.down.insert(node, ());
        } else {
            monitors.down.remove(&node);
        }
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        match property {
            KEPT => !config.before,
            CUSTOMERS => config.by_customer && !config.before,
            ENDS => !config.before && config.has_spare_capacity(),
            ONE_SHIPMENT => config.deduplication == Deduplication::Shared,
            _ => true,
        }
    }

    /// A backlog that keeps all packers busy takes time to clear, but isn't stuck. Lost messages can
    /// delay an order for any length of time, but one that the queue has forgotten never ends.
    fn do_liveness_assumptions_hold(
        slots: &[NodeState<Self>],
        config: &Config,
        network: &NetworkConfig,
    ) -> bool {
        let is_backlog = |(queue, job): (&Queue, &Job)| {
            job.packer.is_none()
                && (queue.ready.is_empty() || config.by_customer && awaits_its_packer(queue, job, slots))
        };
        // The customers of a crashed packer only move after a timeout.
        let rebalances_in_time = !config.by_customer || 2 * config.patience <= WITHIN;
        (network.loss == 0 || has_stranded_order(slots))
            && rebalances_in_time
            && !late_jobs(slots).any(is_backlog)
    }

    fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], _: &Config) -> bool {
        late_jobs(slots).next().is_none() && !has_stranded_order(slots)
    }
}

/// Whether the customer's packer is busy, or an earlier order of the customer is still out. Idle packers can't
/// help then.
fn awaits_its_packer(queue: &Queue, job: &Job, slots: &[NodeState<Messaging>]) -> bool {
    let customer = job.order.customer;
    let serves = |packer| queue.members.serves(packer, customer);
    let is_working = |(place, slot): (usize, &NodeState<Messaging>)| {
        let node = NodeId::from(place);
        serves(node) && slot.state.is_some() && !queue.ready.contains(&node)
    };
    let is_ahead =
        |other: &Job| other.packer.is_some_and(|packer| serves(packer) || other.order.customer == customer);
    slots.iter().enumerate().any(is_working)
        || slots[QUEUE.index()].disk.jobs.iter().any(|(_, other)| is_ahead(other))
}

/// The order that the queue waits for in vain: it has acknowledged it before, so the shop won't send it again.
fn forgotten(slots: &[NodeState<Messaging>]) -> Option<u32> {
    match &slots[QUEUE.index()].state {
        Some(Messaging::Queue(queue)) if queue.next <= slots[SHOP.index()].disk.acknowledged => {
            Some(queue.next)
        }
        _ => None,
    }
}

/// Whether a forgotten order, or one that is stuck behind it, is unfinished and out of the packers' reach.
fn has_stranded_order(slots: &[NodeState<Messaging>]) -> bool {
    let Some(first) = forgotten(slots) else { return false };
    let queue = &slots[QUEUE.index()].disk;
    slots[SHOP.index()].disk.orders.from(u64::from(first) - 1).any(|Order { serial, .. }| {
        let is_packed =
            slots.iter().any(|slot| slot.disk.parcels.iter().rev().any(|parcel| parcel == serial));
        !is_packed && !queue.jobs.contains(serial) && !queue.dead_letters.contains(serial)
    })
}

/// Orders that should have been delivered, or delivered again, long ago.
fn late_jobs(slots: &[NodeState<Messaging>]) -> impl Iterator<Item = (&Queue, &Job)> {
    let slot = &slots[QUEUE.index()];
    slot.disk.jobs.iter().filter_map(|(_, job)| match &slot.state {
        Some(Messaging::Queue(queue)) if job.visible_from + OLD <= queue.clock => Some((queue, job)),
        _ => None,
    })
}

impl Monitors {
    fn arrived(&mut self, serial: u32, report: &mut PropertyReport) {
        if serial != self.last + 1 {
            let args = [Value::from(serial), Value::from(self.last + 1)];
            report.add_violation(CHANNEL, &[SHOP, QUEUE], story::AFTER.fill_placeholders(args));
        }
        self.last = serial;
    }

    fn packed(
        &mut self,
        packer: NodeId,
        serial: u32,
        slots: &[NodeState<Messaging>],
        report: &mut PropertyReport,
    ) {
        let times = self.packed.get_or_insert_default(serial);
        *times += 1;
        if *times > 1 {
            report.add_story_line(story::PACKED_TWICE.fill_placeholders([Value::from(serial)]));
            report.add_violation(
                ONE_SHIPMENT,
                &[packer],
                story::SHIPPED_TWICE.fill_placeholders([Value::from(serial)]),
            );
            return;
        }
        let order = slots[SHOP.index()].disk.orders.from(u64::from(serial) - 1).next().copied();
        let Some(Order { customer, .. }) = order else { return };
        let last = self.customers.get_or_insert_default(customer);
        // A slow packer can still finish an order that has been dead-lettered.
        if *last > serial
            && serial > self.unordered_up_to
            && !slots[QUEUE.index()].disk.dead_letters.contains(&serial)
        {
            let args = [Value::from(serial), Value::from(*last), shop::customer(customer.into()).into()];
            report.add_violation(CUSTOMERS, &[packer], story::WRONG_ORDER.fill_placeholders(args));
        }
        *last = serial.max(*last);
    }

    /// Reports orders that no node has any more.
    fn report_lost(&mut self, slots: &[NodeState<Messaging>], now: Micros, report: &mut PropertyReport) {
        let (shop, queue) = (&slots[SHOP.index()].disk, &slots[QUEUE.index()].disk);
        let is_held = |serial: u32| {
            let has = |slot: &NodeState<Messaging>| match &slot.state {
                Some(Messaging::Packer(packer)) => {
                    packer.deliveries.iter().any(|held| held.order.serial == serial)
                }
                _ => false,
            };
            queue.jobs.contains(&serial) || slots.iter().any(has)
        };
        let first = self.settled + 1;
        for serial in first..=shop.acknowledged {
            let is_over = self.packed.contains(&serial)
                || queue.dead_letters.contains(&serial)
                || self.lost.contains(&serial);
            if !is_over {
                if is_held(serial) {
                    continue;
                }
                let is_in_flight = serial <= self.unsafe_up_to
                    && !slots.iter().any(|slot| slot.disk.received.contains(&serial));
                let since = self.in_flight.get(&serial).copied().unwrap_or(now);
                if is_in_flight && now < since + IN_FLIGHT {
                    self.in_flight.insert(serial, since);
                    continue;
                }
                self.lost.insert(serial, ());
                let sentence = if is_in_flight { &story::NOT_ARRIVED } else { &story::LOST };
                report.add_story_line(sentence.fill_placeholders([Value::from(serial)]));
                if serial > self.unsafe_up_to {
                    report.add_violation(
                        KEPT,
                        &[QUEUE],
                        story::NOWHERE.fill_placeholders([Value::from(serial)]),
                    );
                }
            }
            self.in_flight.remove(&serial);
            if serial == self.settled + 1 {
                self.settled = serial;
            }
        }
    }
}
