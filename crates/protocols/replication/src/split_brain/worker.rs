//! A worker: asks for the lease. While it holds the lease, it is the leader and makes deposits.
//!
//! This file has its state and dispatches its events. The rules are in `lease`, `job`, `fencing` and `stonith`.

use super::job::Job;
use super::lease::{Lease, LeaseRequest};
use super::message::Message;
use super::{Context, Disk, Timer};
use netsplit_sim::NodeId;
use serde::Serialize;

/// A worker's volatile state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Worker {
    /// How many times it has booted.
    pub boot: u32,
    /// Whether its machine is without power.
    pub off: bool,
    /// The highest token that it has heard of.
    pub highest: u64,
    /// How many requests it has sent to the storage since it booted.
    pub nth: u32,
    /// Whether the storage has replied to all its requests.
    pub clean: bool,
    /// Its pending request for the lease.
    pub asking: Option<LeaseRequest>,
    /// The lease that it has.
    pub lease: Option<Lease>,
    /// Its current job, which can outlast the lease.
    pub job: Option<Job>,
}

impl Worker {
    /// Boots. After a reboot, a request from its earlier life might still be in flight, so it isn't clean.
    pub(super) fn start(cx: &mut Context) -> Self {
        let Disk::Worker { boots } = cx.disk else { return Worker::default() };
        *boots += 1;
        let boot = *boots;
        if cx.config.asks {
            let wait = cx.random(cx.config.retry / 10, cx.config.retry);
            cx.set_timer(Timer::Ask, wait);
        }
        Worker { boot, clean: boot == 1, ..Worker::default() }
    }

    /// A message has arrived. A machine without power hears nothing.
    pub(super) fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        if self.off {
            return;
        }
        self.expire(false, cx);
        match message {
            // A lease granted to its earlier life might have been released since.
            Message::Grant { boot, .. } | Message::Refuse { boot, .. } if boot != self.boot => {}
            Message::Grant { token, doubtful, .. } => self.on_grant(from, token, doubtful, cx),
            Message::Refuse { token, highest, holder, .. } => {
                self.on_refuse(from, token, highest, holder, cx);
            }
            Message::Reply { boot, nth, answer } => self.on_reply(boot, nth, answer, cx),
            Message::Shot(life) => self.on_shot(life, cx),
            Message::PowerOff { boot } => self.on_power_off(boot, cx),
            _ => {}
        }
    }

    /// A timer has fired.
    pub(super) fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        self.expire(timer == Timer::Expiry, cx);
        match timer {
            Timer::Ask => self.ask(cx),
            Timer::Asking => self.on_asking_timeout(cx),
            Timer::Work => self.on_work_done(cx),
            // A leader without a job waits for the power switch.
            Timer::Answer if self.job.is_none() => self.shoot(cx),
            Timer::Answer => self.on_answer_timeout(cx),
            Timer::Boot => *self = Worker::start(cx),
            Timer::Expiry => {}
        }
    }

    /// The user tells it to ask for the lease.
    pub(super) fn on_ask_command(&mut self, cx: &mut Context) {
        self.expire(false, cx);
        self.ask(cx);
    }

    /// Asks for the lease again some time later, when it is idle.
    pub(super) fn schedule_next_request(&self, cx: &mut Context) {
        if cx.config.asks && self.is_idle() {
            let wait = cx.random(cx.config.retry, 2 * cx.config.retry);
            cx.set_timer(Timer::Ask, wait);
        }
    }

    pub(super) fn is_idle(&self) -> bool {
        !self.off && self.asking.is_none() && self.lease.is_none() && self.job.is_none()
    }
}
