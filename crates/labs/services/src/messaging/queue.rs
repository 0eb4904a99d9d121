//! The queue, which accepts orders, delivers them to packers, and deletes an order only once it's
//! acknowledged.
//!
//! If a packer crashes before acknowledging an order, another packer gets it. With automatic acknowledgement
//! (AMQP's `no-ack`), the queue deletes an order as soon as it has sent it.

use super::disk::{Job, Order};
use super::message::Message;
use super::sharing::{self, Members};
use super::window::{Arrival, ReorderBuffer};
use super::{Context, SHOP, Timer, story};
use netsplit_sim::{Micros, NodeId, SortedSet, Value, narrate, ran};
use serde::Serialize;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Queue {
    /// Orders that arrived out of sequence.
    pub early: ReorderBuffer,
    /// The serial number that the queue expects next.
    pub next: u32,
    pub ready: SortedSet<NodeId>,
    /// The known packers, which determine the assignment of customers to packers.
    pub members: Members,
    /// The queue's last clock reading, in µs. Only the property checks read this.
    pub clock: Micros,
}

impl Queue {
    /// Recovers the queue from disk. Orders that were delivered to packers might or might not be finished, so
    /// the queue waits until they are acknowledged or their visibility timeouts expire.
    pub fn start(cx: &mut Context) -> Self {
        cx.disk.arrived.recover();
        let arrived: SortedSet<u32> = cx.disk.arrived.iter().map(|order| order.serial).collect();
        cx.disk.jobs.retain(|serial, _| arrived.contains(serial));
        let assigned: Vec<u32> =
            cx.disk.jobs.iter().filter(|(_, job)| job.packer.is_some()).map(|(serial, _)| *serial).collect();
        for serial in assigned {
            hide(serial, cx);
        }
        let first = cx.disk.resumes_after.unwrap_or(0) + 1;
        let next = (first..=u32::MAX).find(|serial| !arrived.contains(serial)).unwrap_or(1);
        if cx.now > 0 {
            ran!(cx, "recover", next);
        }
        Queue { next, clock: cx.now, ..Queue::default() }
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        self.clock = cx.now;
        match message {
            // A delayed order from an earlier connection is ignored.
            Message::Segment { order, resumes_after } if resumes_after >= cx.disk.resumes_after => {
                if let Some(last) = resumes_after.filter(|last| *last >= self.next) {
                    self.skip_past(last, cx);
                }
                self.on_segment(order, cx);
            }
            Message::Ready => self.on_ready(from, cx),
            Message::Done { serial, free } => {
                ran!(cx, "on-done", serial);
                if let Some(job) = cx.disk.jobs.remove(&serial) {
                    cx.cancel_timer(Timer::Overdue(serial));
                    // The cancelled timer would also have detected a crash of the order's packer, so watch
                    // for that packer's silence instead.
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
                ran!(cx, "on-rejected", serial);
                requeue(serial, from, cx);
                self.on_ready(from, cx);
            }
            _ => {}
        }
    }

    /// Stops waiting for the orders of an earlier connection, because the shop will never send them.
    fn skip_past(&mut self, last: u32, cx: &mut Context) {
        self.next = last + 1;
        self.early = ReorderBuffer::default();
        cx.disk.resumes_after = Some(last);
        ran!(cx, "skip", self.next => story::RECONNECTS, self.next);
    }

    fn on_segment(&mut self, order: Order, cx: &mut Context) {
        ran!(cx, "on-order", order.serial, self.next);
        let serial = Value::from(order.serial);
        match self.early.classify(order, self.next) {
            Arrival::InOrder => {
                ran!(cx, "in-order");
                accept(order, cx);
                self.next += 1;
            }
            Arrival::Early => {
                ran!(cx, "early");
                if cx.config.in_order {
                    narrate!(cx, story::TOO_EARLY, serial, self.next);
                } else {
                    accept(order, cx);
                }
                self.early.keep(order, cx.config.in_order);
                // The missing order might have been acknowledged before the wipe.
                if cx.disk.is_replacement {
                    ran!(cx, "reset");
                    cx.send(SHOP, Message::Reset);
                }
            }
            Arrival::Duplicate => {
                ran!(cx, "duplicate");
                if cx.config.once {
                    narrate!(cx, story::KNOWN, serial);
                } else {
                    accept(order, cx);
                }
            }
        }
        // Orders that arrived early might now be next in sequence.
        while let Some((order, held_back)) = self.early.take(self.next) {
            if held_back {
                accept(order, cx);
            }
            self.next += 1;
        }
        ran!(cx, "ack-next");
        ran!(cx, "ack", self.next);
        cx.send(SHOP, Message::Acknowledge { next: self.next });
        self.assign(cx);
    }

    fn on_ready(&mut self, packer: NodeId, cx: &mut Context) {
        ran!(cx, "on-ready");
        cx.cancel_timer(Timer::Silent(packer));
        self.ready.insert(packer, ());
        if self.members.add(packer) && cx.config.by_customer {
            ran!(cx, "join", packer => story::SHARES_ANEW);
        }
        self.assign(cx);
    }

    /// Gives each idle packer the first order that the packer is eligible for.
    fn assign(&mut self, cx: &mut Context) {
        let ready: Vec<NodeId> = self.ready.iter().map(|(packer, ())| *packer).collect();
        for packer in ready {
            let Some(serial) = sharing::next_for(packer, &cx.disk.jobs, &self.members, cx.config) else {
                continue;
            };
            let Some(job) = cx.disk.jobs.get_mut(&serial) else { continue };
            job.packer = Some(packer);
            job.tries += 1;
            let order = job.order;
            self.ready.remove(&packer);
            narrate!(cx, story::GIVES, serial, packer);
            let acknowledged = cx.config.before;
            ran!(cx, "assign", packer);
            ran!(cx, "own");
            ran!(cx, "deliver", serial);
            cx.send(packer, Message::Job { order, acknowledged });
            if acknowledged {
                ran!(cx, "auto-ack");
                cx.disk.jobs.remove(&serial);
                cx.set_timer(Timer::Silent(packer), cx.config.patience);
            } else {
                ran!(cx, "hide");
                hide(serial, cx);
            }
        }
    }

    /// Drops a packer that has gone silent, so that its customers are reassigned. With no acknowledgement
    /// outstanding, silence is the only sign of a crash.
    pub fn on_silence(&mut self, packer: NodeId, cx: &mut Context) {
        self.clock = cx.now;
        ran!(cx, "leave", packer);
        self.members.remove(packer);
        if cx.config.by_customer {
            narrate!(cx, story::DROPS_PACKER, packer);
        }
        self.assign(cx);
    }

    /// Requeues an order that wasn't acknowledged within the visibility timeout.
    pub fn on_overdue(&mut self, serial: u32, cx: &mut Context) {
        self.clock = cx.now;
        let Some(packer) = cx.disk.jobs.get(&serial).and_then(|job| job.packer) else { return };
        if !cx.config.again {
            // Keep the timer running, in case the redelivery rule is switched back on.
            cx.set_timer(Timer::Overdue(serial), cx.config.patience);
            return;
        }
        ran!(cx, "overdue", serial => story::GIVES_AGAIN, serial, packer);
        self.ready.remove(&packer);
        ran!(cx, "leave", packer);
        self.members.remove(packer);
        requeue(serial, packer, cx);
        self.assign(cx);
    }
}

/// Starts the visibility timeout for an order that has been delivered to a packer.
fn hide(serial: u32, cx: &mut Context) {
    if let Some(job) = cx.disk.jobs.get_mut(&serial) {
        job.visible_from = cx.now + cx.config.patience;
    }
    cx.set_timer(Timer::Overdue(serial), cx.config.patience);
}

fn accept(order: Order, cx: &mut Context) {
    ran!(cx, "accept", order.serial);
    if cx.config.stable {
        cx.disk.arrived.append(order);
        cx.disk.arrived.force();
    } else {
        // This order isn't flushed to disk until the next one arrives.
        cx.disk.arrived.force();
        cx.disk.arrived.append(order);
    }
    cx.disk.jobs.insert(order.serial, Job { order, visible_from: cx.now, tries: 0, packer: None });
    let waiting = cx.disk.jobs.len() as u64;
    if waiting == cx.config.long {
        narrate!(cx, story::LONG, waiting);
    }
}

/// Returns an order to the queue or, after too many attempts, moves it to the dead-letter queue.
fn requeue(serial: u32, packer: NodeId, cx: &mut Context) {
    let Some(job) = cx.disk.jobs.get_mut(&serial).filter(|job| job.packer == Some(packer)) else { return };
    job.packer = None;
    job.visible_from = cx.now;
    let order = job.order;
    let tries = u64::from(job.tries);
    cx.cancel_timer(Timer::Overdue(serial));
    if tries >= cx.config.tries {
        cx.disk.jobs.remove(&serial);
        cx.disk.dead_letters.insert(serial, order);
        ran!(cx, "dead-letter", tries, cx.config.tries => story::SETS_ASIDE, serial, tries);
    } else {
        ran!(cx, "show");
    }
}
