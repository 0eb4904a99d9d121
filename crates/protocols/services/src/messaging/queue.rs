//! The queue: accepts orders, gives them to packers, and only forgets an order once it is acknowledged.
//!
//! If a packer crashes before that, another packer gets the order. With automatic acknowledgement (AMQP's
//! `no-ack`), the queue forgets an order as soon as it has sent it.

use super::disk::{Job, Order};
use super::message::Message;
use super::sharing::{self, Members};
use super::window::{Arrival, ReorderBuffer};
use super::{Context, SHOP, Timer, story};
use netsplit_sim::{Micros, NodeId, SortedSet, Value, narrate};
use serde::Serialize;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Queue {
    /// Orders that arrived before their turn.
    pub early: ReorderBuffer,
    /// The next order it expects.
    pub next: u32,
    /// Idle packers.
    pub ready: SortedSet<NodeId>,
    /// Known packers, and who serves which customers.
    pub members: Members,
    /// Its last clock reading, µs. Only the properties read this.
    pub clock: Micros,
}

impl Queue {
    /// Recovers from disk. Orders that were given to packers may be done or not: it waits for an
    /// acknowledgement or the timeout.
    pub fn start(cx: &mut Context) -> Self {
        cx.disk.arrived.recover();
        let arrived: SortedSet<u32> = cx.disk.arrived.iter().map(|order| order.serial).collect();
        cx.disk.jobs.retain(|serial, _| arrived.contains(serial));
        let assigned: Vec<u32> =
            cx.disk.jobs.iter().filter(|(_, job)| job.packer.is_some()).map(|(serial, _)| *serial).collect();
        for serial in assigned {
            hide(serial, cx);
        }
        let next = (1..=u32::MAX).find(|serial| !arrived.contains(serial)).unwrap_or(1);
        Queue { next, clock: cx.now, ..Queue::default() }
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        self.clock = cx.now;
        match message {
            Message::Segment { order } => self.on_segment(order, cx),
            Message::Ready => self.on_ready(from, cx),
            Message::Done { serial, free } => {
                if let Some(job) = cx.disk.jobs.remove(&serial) {
                    cx.cancel_timer(Timer::Overdue(serial));
                    // That timer also watched the order's packer, which might crash before it asks for more.
                    if let Some(packer) = job.packer.filter(|packer| *packer != from || !free) {
                        cx.set_timer(Timer::Silent(packer), cx.config.patience);
                    }
                }
                if free {
                    self.on_ready(from, cx);
                } else {
                    self.assign(cx);
                }
            }
            Message::Failed { serial } => {
                requeue(serial, from, cx);
                self.on_ready(from, cx);
            }
            _ => {}
        }
    }

    fn on_segment(&mut self, order: Order, cx: &mut Context) {
        let serial = Value::from(order.serial);
        match self.early.classify(order, self.next) {
            Arrival::InOrder => {
                accept(order, cx);
                self.next += 1;
            }
            Arrival::Early => {
                if cx.config.in_order {
                    narrate!(cx, story::TOO_EARLY, serial, Value::from(self.next));
                } else {
                    accept(order, cx);
                }
                self.early.keep(order, cx.config.in_order);
            }
            Arrival::Duplicate if cx.config.once => narrate!(cx, story::KNOWN, serial),
            Arrival::Duplicate => accept(order, cx),
        }
        // Orders that arrived early may be next now.
        while let Some((order, held_back)) = self.early.take(self.next) {
            if held_back {
                accept(order, cx);
            }
            self.next += 1;
        }
        cx.send(SHOP, Message::Acknowledge { next: self.next });
        self.assign(cx);
    }

    fn on_ready(&mut self, packer: NodeId, cx: &mut Context) {
        cx.cancel_timer(Timer::Silent(packer));
        self.ready.insert(packer, ());
        if self.members.add(packer) && cx.config.by_customer {
            narrate!(cx, story::SHARES_ANEW);
        }
        self.assign(cx);
    }

    /// Gives each idle packer the first order that it may have.
    fn assign(&mut self, cx: &mut Context) {
        let ready: Vec<NodeId> = self.ready.iter().map(|(packer, ())| *packer).collect();
        for packer in ready {
            let Some(serial) = sharing::next_for(packer, &cx.disk.jobs, &self.members, cx.config) else {
                continue;
            };
            let Some(job) = cx.disk.jobs.get_mut(&serial) else { continue };
            (job.packer, job.tries) = (Some(packer), job.tries + 1);
            let order = job.order;
            self.ready.remove(&packer);
            narrate!(cx, story::GIVES, Value::from(serial), packer);
            let acknowledged = cx.config.before;
            cx.send(packer, Message::Job { order, acknowledged });
            if acknowledged {
                cx.disk.jobs.remove(&serial);
                cx.set_timer(Timer::Silent(packer), cx.config.patience);
            } else {
                hide(serial, cx);
            }
        }
    }

    /// With no acknowledgement due, only a packer's silence shows that its customers need another packer.
    pub fn on_silence(&mut self, packer: NodeId, cx: &mut Context) {
        self.clock = cx.now;
        self.members.remove(packer);
        if cx.config.by_customer {
            narrate!(cx, story::DROPS_PACKER, packer);
        }
        self.assign(cx);
    }

    /// The order was not acknowledged in time.
    pub fn on_overdue(&mut self, serial: u32, cx: &mut Context) {
        self.clock = cx.now;
        let Some(packer) = cx.disk.jobs.get(&serial).and_then(|job| job.packer) else { return };
        if !cx.config.again {
            // The rule might be switched on again.
            cx.set_timer(Timer::Overdue(serial), cx.config.patience);
            return;
        }
        narrate!(cx, story::GIVES_AGAIN, Value::from(serial), packer);
        self.ready.remove(&packer);
        self.members.remove(packer);
        requeue(serial, packer, cx);
        self.assign(cx);
    }
}

/// Starts the visibility timeout of an order that a packer has.
fn hide(serial: u32, cx: &mut Context) {
    if let Some(job) = cx.disk.jobs.get_mut(&serial) {
        job.visible_from = cx.now + cx.config.patience;
    }
    cx.set_timer(Timer::Overdue(serial), cx.config.patience);
}

fn accept(order: Order, cx: &mut Context) {
    if cx.config.stable {
        cx.disk.arrived.append(order);
        cx.disk.arrived.force();
    } else {
        // It is only written to disk later, when the next order arrives.
        cx.disk.arrived.force();
        cx.disk.arrived.append(order);
    }
    cx.disk.jobs.insert(order.serial, Job { order, visible_from: cx.now, tries: 0, packer: None });
    let waiting = cx.disk.jobs.len() as u64;
    if waiting == cx.config.long {
        narrate!(cx, story::LONG, Value::from(waiting));
    }
}

/// Returns an order to the queue, or to the dead letters after too many attempts.
fn requeue(serial: u32, packer: NodeId, cx: &mut Context) {
    let Some(job) = cx.disk.jobs.get_mut(&serial).filter(|job| job.packer == Some(packer)) else { return };
    (job.packer, job.visible_from) = (None, cx.now);
    let (order, tries) = (job.order, u64::from(job.tries));
    cx.cancel_timer(Timer::Overdue(serial));
    if tries >= cx.config.tries {
        cx.disk.jobs.remove(&serial);
        cx.disk.dead_letters.insert(serial, order);
        narrate!(cx, story::SETS_ASIDE, Value::from(serial), Value::from(tries));
    }
}
