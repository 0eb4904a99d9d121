//! A worker, which requests the lease. While it holds the lease, it is the leader and makes deposits.
//!
//! This file defines the worker's state and dispatches its events. The rules are in `lease`, `job`, `fencing`
//! and `stonith`.

use super::job::Job;
use super::lease::{Lease, LeaseRequest};
use super::message::Message;
use super::{Context, Disk, Timer, story};
use netsplit_sim::{NodeId, Value, narrate, ran};
use serde::Serialize;

/// A worker's volatile state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Worker {
    /// The number of times that the worker has booted.
    pub boot: u32,
    pub off: bool,
    /// The highest token that the worker has seen.
    pub highest: u64,
    /// The number of requests sent to the storage since the last boot.
    pub nth: u32,
    /// Whether the storage has replied to all of this worker's requests.
    pub clean: bool,
    /// The worker's pending request for the lease, if any.
    pub asking: Option<LeaseRequest>,
    pub lease: Option<Lease>,
    /// The job in progress, which can outlast the lease.
    pub job: Option<Job>,
}

impl Worker {
    /// Boots the worker. After a reboot, a request from its previous life might still be in flight, so
    /// `clean` starts out false.
    pub(super) fn start(cx: &mut Context) -> Self {
        let Disk::Worker { boots } = cx.disk else { return Worker::default() };
        *boots += 1;
        let boot = *boots;
        if cx.config.asks {
            let wait = cx.random(cx.config.retry / 10, cx.config.retry);
            ran!(cx, "plan", Value::Time(wait));
            cx.set_timer(Timer::Ask, wait);
        }
        Worker { boot, clean: boot == 1, ..Worker::default() }
    }

    /// Handles a message. A worker that is powered off ignores all messages.
    pub(super) fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        if self.off {
            return;
        }
        self.expire(false, cx);
        match message {
            // Ignore replies to requests from a previous life: a lease granted in that life might since have
            // been released.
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

    /// Handles a timer, after checking whether the lease has expired.
    pub(super) fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        self.expire(timer == Timer::Expiry, cx);
        match timer {
            Timer::Ask => self.ask(cx),
            Timer::Asking => self.on_asking_timeout(cx),
            Timer::Work => self.on_work_done(cx),
            // A leader without a job is still waiting for the power switch, so it asks again.
            Timer::Answer if self.job.is_none() => self.shoot(cx),
            Timer::Answer => self.on_answer_timeout(cx),
            Timer::Boot => *self = Worker::start(cx),
            Timer::Expiry => {}
        }
    }

    pub(super) fn on_ask_command(&mut self, cx: &mut Context) {
        self.expire(false, cx);
        if self.lease.is_some() {
            narrate!(cx, story::HOLDS);
        } else if self.asking.is_some() || self.job.is_some() {
            narrate!(cx, story::BUSY);
        }
        self.ask(cx);
    }

    /// Schedules another request for the lease after a random delay, if the worker is idle and automatic
    /// requests are on.
    pub(super) fn schedule_next_request(&self, cx: &mut Context) {
        if cx.config.asks && self.is_idle() {
            let wait = cx.random(cx.config.retry, 2 * cx.config.retry);
            ran!(cx, "plan", Value::Time(wait));
            cx.set_timer(Timer::Ask, wait);
        }
    }

    pub(super) fn is_idle(&self) -> bool {
        !self.off && self.asking.is_none() && self.lease.is_none() && self.job.is_none()
    }
}
