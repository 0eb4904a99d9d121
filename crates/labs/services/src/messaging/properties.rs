//! The guarantees of the channel and the queue, checked by observing all nodes.

use super::disk::{Job, Order};
use super::message::Message;
use super::{Config, Deduplication, Messaging, QUEUE, Queue, SHOP, param, story};
use netsplit_kit::durability::{DurabilityMonitor, Durable, Loss};
use netsplit_kit::shop;
use netsplit_sim::prelude::*;
use netsplit_sim::{SharedMap, SharedVec, SortedSet};

/// The liveness deadline, in µs after the last fault. From then on, an order must not wait longer than
/// `WAIT_MAX` µs for delivery.
const WITHIN: Micros = 30_000_000;
const WAIT_MAX: Micros = 8_000_000;

netsplit_sim::properties! {
    CHANNEL "Once, In Order":
        "The queue accepts each order only once, and never before an earlier one.";
    KEPT "No Order Is Lost":
        "No acknowledged order is lost. Once the queue has acknowledged an order, it's in the queue, with a \
         packer, packed or dead-lettered.", durability;
    CUSTOMERS "A Customer's Orders In Order":
        "Each customer's orders are packed in sequence. Dead-lettered orders are skipped, and a redelivered \
         order can still be packed again after a later one.";
    ENDS "Every Order Ends": "Every order is eventually packed or dead-lettered.", eventually WITHIN;
    ONE_SHIPMENT "Shipped Only Once":
        "No order is shipped twice, but only if handled orders are remembered in a shared database.";
    DURABILITY "Durability":
        "The shop keeps every order until the queue has stored it. After that, “No Order Is Lost” applies \
         instead. A shared database never loses a shipment it has confirmed.", durability;
}

#[derive(Clone, Copy, Debug)]
struct Shipment {
    serial: u32,
    packer: NodeId,
}

impl Durable for Shipment {
    fn loss(&self, _: NodeId) -> Loss {
        Loss::acknowledged(self.packer, t!("the shipment of order {serial}", serial = self.serial))
    }
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    accepted_up_to: u32,
    /// How many entries of each node's log have been checked.
    checked: SortedMap<NodeId, u64>,
    /// The number of times that each order has been packed.
    pub packed: SharedMap<u32, u32>,
    /// Each customer's newest packed order.
    customers: SortedMap<u8, u32>,
    /// Nodes that were down at their last event.
    down: SortedSet<NodeId>,
    /// Whether the last copy of some order is on its way, so that any event can lose it.
    is_last_copy_under_way: bool,
    /// The orders that have already been reported as lost.
    pub lost: SortedSet<u32>,
    /// Every order up to this serial number is packed, dead-lettered or reported as lost.
    settled: u32,
    /// Orders up to this serial number might have been acknowledged before being packed. This is tracked
    /// because settings can change during a run.
    unsafe_up_to: u32,
    /// Orders up to this serial number arrived without an ordering guarantee, so they can be packed in any
    /// sequence.
    unordered_up_to: u32,
    /// Orders up to this serial number were taken before a wipe, so a packer might have the only copy.
    exposed_up_to: u32,
    /// Every order that the shop has taken, and when it did.
    orders: SharedVec<(Order, Micros)>,
    /// Every order that the queue has accepted.
    accepted: SharedMap<u32, ()>,
    /// The dead letters since the queue's latest wipe.
    dead_letters: SharedMap<u32, ()>,
    /// The lost orders that hadn't been packed or dead-lettered, and when the shop took them, in µs.
    unfinished: SortedMap<u32, Micros>,
    /// The oldest order in the queue, or else the one that the queue is waiting for in vain.
    oldest: Option<u32>,
    /// The order that each packer is asking the database to ship.
    committing: SortedMap<NodeId, Option<u32>>,
    shipments: DurabilityMonitor<Shipment>,
}

impl Properties for Messaging {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let node = seen.node;
        let disk = &seen.nodes[node.index()].disk;
        let checked = monitors.checked.get(&node).copied().unwrap_or(0);
        if node == SHOP {
            if let Some(order) = disk.order(monitors.orders.len() as u32 + 1) {
                monitors.orders.push((order, seen.when.at));
            }
        } else if node == QUEUE {
            monitors.accepted_up_to = monitors.accepted_up_to.max(disk.resumes_after.unwrap_or(0));
            let (end, appended) = disk.arrived.appended_since(checked);
            monitors.checked.insert(node, end);
            for order in appended {
                monitors.on_arrival(order.serial, report);
            }
        } else {
            monitors.watch_packer(seen);
            monitors.check_shipments(seen, report);
            let (end, appended) = disk.parcels.appended_since(checked);
            monitors.checked.insert(node, end);
            for serial in appended {
                monitors.on_packed(node, *serial, seen.nodes, report);
            }
        }

        if seen.config.before {
            monitors.unsafe_up_to = monitors.unsafe_up_to.max(monitors.accepted_up_to);
        }
        if !Self::is_property_enabled(CUSTOMERS, seen.config) {
            monitors.unordered_up_to = monitors.unordered_up_to.max(monitors.accepted_up_to);
        }
        if seen.is_wipe {
            // Dead letters can be lost too, so all orders are looked for again.
            monitors.settled = 0;
            monitors.exposed_up_to = monitors.orders.len() as u32;
        }

        // Only a crash or an early acknowledgement can lose an order.
        let is_down = seen.nodes[node.index()].state.is_none();
        let is_volatile_queue_down = !seen.config.stable && monitors.down.contains(&QUEUE);
        let has_exposed_orders = monitors.settled < monitors.unsafe_up_to.max(monitors.exposed_up_to);
        if is_down
            || monitors.down.contains(&node)
            || is_volatile_queue_down
            || has_exposed_orders
            || monitors.is_last_copy_under_way
            || forgotten(seen.nodes).is_some()
        {
            monitors.find_lost(seen, report);
        }
        if node == QUEUE {
            monitors.oldest = disk.jobs.iter().next().map(|(serial, _)| *serial).or(forgotten(seen.nodes));
            monitors.note_dead_letters(&disk.dead_letters);
        }

        if is_down {
            monitors.down.insert(node, ());
        } else {
            monitors.down.remove(&node);
        }
    }

    fn check_after_message_loss(
        monitors: &mut Monitors,
        seen: &MonitorContext<Self>,
        report: &mut PropertyReport,
    ) {
        if monitors.is_last_copy_under_way {
            monitors.find_lost(seen, report);
        }
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        match property {
            CUSTOMERS => config.by_customer && !config.before,
            ENDS => !config.before && config.has_spare_capacity(),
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
                && (queue.ready.is_empty() || (config.by_customer && awaits_its_packer(queue, job, slots)))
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

    /// Only a shared database recognises an order that is redelivered to another packer.
    fn is_violation_expected(property: usize, config: &Config) -> bool {
        (property == KEPT && config.before)
            || (property == ONE_SHIPMENT && config.deduplication != Deduplication::Shared)
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.unfinished.iter().map(|(_, since)| *since).min()
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let serial = monitors.unfinished.iter().next().map(|(serial, _)| *serial).or(monitors.oldest)?;
        (property == ENDS && !monitors.packed.contains(&serial)).then(|| sentence!(story::UNFINISHED, serial))
    }

    /// A packer's disk matters only if the packer uses it to recognize duplicates.
    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], config: &Config) {
        run.assume_disks_survive(if config.deduplication == Deduplication::PerPacker {
            &["shop", "queue", "packer"]
        } else {
            &["shop", "queue", "database"]
        });
        if config.before {
            run.give_up(&[KEPT, ENDS], &[param::before.key]);
        }
        if Self::is_violation_expected(ONE_SHIPMENT, config) {
            run.give_up(&[ONE_SHIPMENT], &[param::deduplication.key]);
        }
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
pub fn forgotten(slots: &[NodeState<Messaging>]) -> Option<u32> {
    let shop = &slots[SHOP.index()].disk;
    let slot = &slots[QUEUE.index()];
    let Some(Messaging::Queue(Queue { next, .. })) = slot.state else { return None };
    let will_reconnect = slot.disk.is_replacement || Some(next) <= shop.resumes_after;
    (next <= shop.acknowledged && !will_reconnect).then_some(next)
}

/// Returns whether a forgotten order, or an order stuck behind it, is unfinished and can never reach a
/// packer.
fn has_stranded_order(slots: &[NodeState<Messaging>]) -> bool {
    let Some(first) = forgotten(slots) else { return false };
    let queue = &slots[QUEUE.index()].disk;
    (first..=slots[SHOP.index()].disk.last_serial()).any(|serial| {
        let is_packed =
            slots.iter().any(|slot| slot.disk.parcels.iter().rev().any(|parcel| *parcel == serial));
        !is_packed && !queue.jobs.contains(&serial) && !queue.dead_letters.contains(&serial)
    })
}

/// Returns whether the queue or a packer has an order.
fn is_held(serial: u32, slots: &[NodeState<Messaging>]) -> bool {
    let queue = &slots[QUEUE.index()];
    let log = &queue.disk.arrived;
    // A crashed queue has lost what it hadn't flushed, although only the restart erases it.
    let is_erased = || {
        queue.state.is_none()
            && log.from(log.forced()).any(|order| order.serial == serial)
            && !log.iter().take(log.forced() as usize).any(|order| order.serial == serial)
    };
    let is_packing = |slot: &NodeState<Messaging>| match &slot.state {
        Some(Messaging::Packer(packer)) => packer.deliveries.iter().any(|held| held.order.serial == serial),
        _ => false,
    };
    (queue.disk.jobs.contains(&serial) && !is_erased()) || slots.iter().any(is_packing)
}

/// Returns whether an order is in a message, or in the queue's reorder buffer.
fn is_under_way(serial: u32, seen: &MonitorContext<Messaging>) -> bool {
    let carries = |message: &Message| match *message {
        Message::Segment { order, .. } | Message::Job { order, .. } => order.serial == serial,
        Message::Ship { serial: shipped } => shipped == serial,
        _ => false,
    };
    let is_held_back = |queue: &Queue| queue.early.held_back().any(|order| order.serial == serial);
    seen.in_flight().any(carries)
        || matches!(&seen.nodes[QUEUE.index()].state, Some(Messaging::Queue(queue)) if is_held_back(queue))
}

/// Returns the orders that are long overdue for delivery or redelivery.
fn late_jobs(slots: &[NodeState<Messaging>]) -> impl Iterator<Item = (&Queue, &Job)> {
    let slot = &slots[QUEUE.index()];
    slot.disk.jobs.iter().filter_map(|(_, job)| match &slot.state {
        Some(Messaging::Queue(queue)) if job.visible_from + WAIT_MAX <= queue.clock => Some((queue, job)),
        _ => None,
    })
}

impl Monitors {
    pub fn order(&self, serial: u32) -> Option<Order> {
        self.orders.get(serial as usize - 1).map(|(order, _)| *order)
    }

    fn note_dead_letters(&mut self, stored: &SortedMap<u32, Order>) {
        if stored.is_empty() {
            self.dead_letters = SharedMap::default();
        }
        for (serial, _) in stored.iter().rev() {
            if self.dead_letters.len() == stored.len() {
                break;
            }
            self.dead_letters.insert(*serial, ());
        }
    }

    fn watch_packer(&mut self, seen: &MonitorContext<Messaging>) {
        let Some(Messaging::Packer(packer)) = &seen.nodes[seen.node.index()].state else {
            self.committing.remove(&seen.node);
            return;
        };
        let current = packer.deliveries.front().map(|first| first.order.serial);
        let committing = if packer.committing { current } else { None };
        let previous = std::mem::replace(self.committing.get_or_insert_default(seen.node), committing);
        if let (Some(serial), None) = (previous, committing) {
            self.shipments.watch(Shipment { serial, packer: seen.node });
        }
    }

    fn check_shipments(&mut self, seen: &MonitorContext<Messaging>, report: &mut PropertyReport) {
        let Some(database) = seen.nodes.get(seen.config.database().index()) else { return };
        let is_stored = |Shipment { serial, .. }: &Shipment| {
            database.disk.parcels.iter().rev().any(|parcel| parcel == serial)
        };
        if seen.is_wipe && seen.node == seen.config.database() {
            self.shipments.unsettle();
        }
        self.shipments.check(seen.node, is_stored, DURABILITY, report);
    }

    fn on_arrival(&mut self, serial: u32, report: &mut PropertyReport) {
        if serial != self.accepted_up_to + 1 {
            let line = sentence!(story::AFTER, serial, self.accepted_up_to + 1);
            report.add_violation(CHANNEL, &[SHOP, QUEUE], line);
        }
        self.accepted_up_to = serial;
        self.accepted.insert(serial, ());
    }

    fn on_packed(
        &mut self,
        packer: NodeId,
        serial: u32,
        slots: &[NodeState<Messaging>],
        report: &mut PropertyReport,
    ) {
        let times = self.packed.get_or_insert_default(serial);
        *times += 1;
        if *times > 1 {
            report.add_story_line(sentence!(story::PACKED_TWICE, serial));
            report.add_violation(ONE_SHIPMENT, &[packer], sentence!(story::SHIPPED_TWICE, serial));
            return;
        }

        let Some(Order { customer, .. }) = self.order(serial) else { return };
        let last = self.customers.get_or_insert_default(customer);
        // A slow packer can still finish an order that has been dead-lettered.
        if *last > serial
            && serial > self.unordered_up_to
            && !slots[QUEUE.index()].disk.dead_letters.contains(&serial)
        {
            let line = sentence!(story::WRONG_ORDER, serial, *last, shop::customer(customer.into()));
            report.add_violation(CUSTOMERS, &[packer], line);
        }
        *last = serial.max(*last);
    }

    fn report_loss(&mut self, serial: u32, now: Micros, report: &mut PropertyReport) {
        if !self.dead_letters.contains(&serial) {
            let taken = self.orders.get(serial as usize - 1).map_or(now, |(_, at)| *at);
            self.unfinished.insert(serial, taken);
        }
        if self.accepted.contains(&serial) {
            report.add_story_line(sentence!(story::LOST, serial));
            report.add_violation(KEPT, &[QUEUE], sentence!(story::NOWHERE, serial));
        } else {
            let line = sentence!(story::SHOP_FORGETS, serial);
            report.add_story_line(line.clone());
            report.add_violation(DURABILITY, &[SHOP], line);
        }
    }

    /// Reports orders that are neither on a node nor in flight.
    fn find_lost(&mut self, seen: &MonitorContext<Messaging>, report: &mut PropertyReport) {
        let shop = &seen.nodes[SHOP.index()].disk;
        let queue = &seen.nodes[QUEUE.index()].disk;
        self.is_last_copy_under_way = false;
        let first = self.settled + 1;
        for serial in first..=shop.acknowledged {
            let is_over = self.packed.contains(&serial)
                || queue.dead_letters.contains(&serial)
                || self.lost.contains(&serial);
            if !is_over {
                if is_held(serial, seen.nodes) {
                    continue;
                }
                if is_under_way(serial, seen) {
                    self.is_last_copy_under_way = true;
                    continue;
                }
                self.lost.insert(serial, ());
                self.report_loss(serial, seen.when.at, report);
            }
            if serial == self.settled + 1 {
                self.settled = serial;
            }
        }
    }
}
