//! The guarantees of the channel and the queue, checked by observing all nodes.

use super::disk::{Job, Order};
use super::{Config, Deduplication, Messaging, QUEUE, Queue, SHOP, story};
use netsplit_kit::shop;
use netsplit_sim::{
    Micros, MonitorContext, NetworkConfig, NodeId, NodeState, Properties, PropertyDescription,
    PropertyReport, SortedMap, SortedSet, Value,
};

/// The liveness deadline, in µs after the last fault. From then on, an order must not wait longer than `OLD`
/// µs for delivery.
const WITHIN: Micros = 30_000_000;
const OLD: Micros = 8_000_000;
/// How long an order that the queue has deleted still counts as in flight, in µs. This is an estimate,
/// because monitors can't see messages.
const IN_FLIGHT: Micros = 1_000_000;

netsplit_sim::properties! {
    CHANNEL "Once, In Order":
        "The queue accepts each order only once, and never before an earlier one.";
    KEPT "No Order Is Lost":
        "No acknowledged order is lost. Once the queue has acknowledged an order, it's in the queue, with a \
         packer, packed or dead-lettered.";
    CUSTOMERS "A Customer's Orders In Order":
        "Each customer's orders are packed in sequence. Dead-lettered orders are skipped, and a redelivered \
         order can still be packed again after a later one.";
    ENDS "Every Order Ends": "Every order is eventually packed or dead-lettered.", eventually WITHIN;
    ONE_SHIPMENT "Shipped Only Once": "No order is shipped twice, however often it is delivered to a packer.";
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// The serial number of the last order that the queue accepted.
    last: u32,
    /// How many entries of each node's log have been checked.
    seen: SortedMap<NodeId, u64>,
    /// The number of times that each order has been packed.
    pub packed: SortedMap<u32, u32>,
    /// Each customer's newest packed order.
    customers: SortedMap<u8, u32>,
    /// Nodes that were down at their last event.
    down: SortedSet<NodeId>,
    /// Automatically acknowledged orders that haven't reached a packer, each with the time at which it was
    /// first seen to be missing, in µs.
    in_flight: SortedMap<u32, Micros>,
    /// The orders that have already been reported as lost.
    pub lost: SortedSet<u32>,
    /// Every order up to this serial number is packed, dead-lettered or reported as lost.
    settled: u32,
    /// Orders up to this serial number might have been acknowledged before being packed, so losing them isn't
    /// a violation. This is tracked because settings can change during a run.
    unsafe_up_to: u32,
    /// Orders up to this serial number arrived without an ordering guarantee, so they can be packed in any
    /// sequence.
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
        // Only a crash or an early acknowledgement can lose an order. An order that was never written to disk
        // is found to be missing once the node has restarted.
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

    /// The deadline doesn't apply while a backlog keeps all packers busy, because such a backlog is slow to
    /// clear but not stuck. Nor does it apply under message loss, which can delay an order indefinitely. It
    /// does apply despite message loss if the queue has forgotten an order, since that order will never be
    /// finished.
    fn do_liveness_assumptions_hold(
        slots: &[NodeState<Self>],
        config: &Config,
        network: &NetworkConfig,
    ) -> bool {
        let is_backlog = |(queue, job): (&Queue, &Job)| {
            job.packer.is_none()
                && (queue.ready.is_empty() || config.by_customer && awaits_its_packer(queue, job, slots))
        };
        // A crashed packer's customers are reassigned only after a timeout.
        let rebalances_in_time = !config.by_customer || 2 * config.patience <= WITHIN;
        (network.loss == 0 || has_stranded_order(slots))
            && rebalances_in_time
            && !late_jobs(slots).any(is_backlog)
    }

    fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], _: &Config) -> bool {
        late_jobs(slots).next().is_none() && !has_stranded_order(slots)
    }
}

/// Returns whether the customer's packer is busy, or an earlier order from the same customer is still with a
/// packer. In either case, idle packers can't help.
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

/// Returns the order that the queue is waiting for in vain, if any. The queue has already acknowledged that
/// order, so the shop won't send it again.
fn forgotten(slots: &[NodeState<Messaging>]) -> Option<u32> {
    match &slots[QUEUE.index()].state {
        Some(Messaging::Queue(queue)) if queue.next <= slots[SHOP.index()].disk.acknowledged => {
            Some(queue.next)
        }
        _ => None,
    }
}

/// Returns whether a forgotten order, or an order stuck behind it, is unfinished and can never reach a
/// packer.
fn has_stranded_order(slots: &[NodeState<Messaging>]) -> bool {
    let Some(first) = forgotten(slots) else { return false };
    let queue = &slots[QUEUE.index()].disk;
    slots[SHOP.index()].disk.orders.from(u64::from(first) - 1).any(|Order { serial, .. }| {
        let is_packed =
            slots.iter().any(|slot| slot.disk.parcels.iter().rev().any(|parcel| parcel == serial));
        !is_packed && !queue.jobs.contains(serial) && !queue.dead_letters.contains(serial)
    })
}

/// Returns the orders that are long overdue for delivery or redelivery.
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
