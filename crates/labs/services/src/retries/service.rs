//! The service that does the work. It executes calls one at a time, in order of arrival.
//!
//! It can suffer a *metastable* failure, in which the overload outlasts its cause. By the time a call is
//! finished, its caller has given up and sent another, so all the work is wasted.

use super::{Context, Message, Timer, story};
use netsplit_sim::{Micros, NodeId, Value, narrate, ran};
use serde::Serialize;
use std::collections::VecDeque;

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Waiting {
    pub from: NodeId,
    pub call: u32,
    /// The attempt number, starting at 1.
    pub attempt: u32,
    /// When the call arrived, in µs on the service's clock.
    pub since: Micros,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Service {
    /// The pending calls. The call at the front is being executed.
    pub queue: VecDeque<Waiting>,
    pub received: u32,
    /// The number of consecutive calls that have spent longer at this service than the callers' timeout.
    pub overdue: u32,
}

impl Service {
    pub fn on_call(&mut self, from: NodeId, call: u32, attempt: u32, cx: &mut Context) {
        ran!(cx, "on-call", call, attempt);
        self.received += 1;
        ran!(cx, "enqueue", self.queue.len());
        self.queue.push_back(Waiting { from, call, attempt, since: cx.now });
        if self.queue.len() == 1 {
            cx.set_timer(Timer::Done, cx.config.work);
        } else if self.queue.len() as u64 == cx.config.long {
            narrate!(cx, story::LONG_QUEUE, self.queue.len());
        }
    }

    pub fn on_done(&mut self, cx: &mut Context) {
        let Some(Waiting { from, call, attempt, since }) = self.queue.pop_front() else { return };
        let age = cx.now.saturating_sub(since);
        ran!(cx, "on-done", Value::Time(age));
        ran!(cx, "reply", call, attempt => story::SERVES, from);
        cx.send(from, Message::Answer { call, attempt });
        self.overdue = if age < cx.config.patience { 0 } else { self.overdue + 1 };
        if cx.config.skip {
            self.shed(cx);
        }
        if !self.queue.is_empty() {
            ran!(cx, "next");
            cx.set_timer(Timer::Done, cx.config.work);
        }
    }

    /// Drops calls well before they expire. A service that dropped only expired calls would always be working
    /// on one that is about to expire, and its replies would still be late.
    fn shed(&mut self, cx: &mut Context) {
        let is_stale = |call: &&Waiting| cx.now.saturating_sub(call.since) >= cx.config.patience / 2;
        let stale = self.queue.iter().take_while(is_stale).count();
        if stale > 0 {
            ran!(cx, "shed", stale as u64);
            self.queue.drain(..stale);
            narrate!(cx, story::SHEDS, stale as u64);
        }
    }
}
