//! A caller of a service: waits for the reply, and retries.

use super::breaker::{Breaker, Permit};
use super::budget::Budget;
use super::{Context, Message, Timer, callee_of, story};
use netsplit_sim::{Micros, NodeId, SortedMap, narrate};
use serde::Serialize;

/// On whose behalf a call is made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Origin {
    /// A user in the crowd.
    User {
        /// The request's number in the history.
        operation: u32,
        by_hand: bool,
    },
    /// Another service: its number for the call, and which attempt it was.
    Service(NodeId, u32, u32),
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Call {
    pub origin: Origin,
    pub attempt: u32,
    /// How long the caller waited before the last attempt, µs.
    pub slept: Micros,
    /// Held until the current attempt succeeds or times out.
    permit: Option<Permit>,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Caller {
    pub open: SortedMap<u32, Call>,
    /// How many calls it was asked to make.
    pub made: u32,
    /// How many calls it has sent, including retries.
    pub sent: u32,
    /// How many replies arrived while it was still waiting for them.
    pub timely: u32,
    /// How many replies arrived after it had given up on the attempt.
    pub late: u32,
    pub budget: Budget,
    pub breaker: Breaker,
}

/// On whose behalf a call was made, and whether it was answered.
pub type FinishedCall = Option<(Origin, bool)>;

impl Caller {
    pub fn begin(&mut self, origin: Origin, cx: &mut Context) -> FinishedCall {
        self.made += 1;
        // Numbers survive a crash, so that an old reply is never mistaken for the reply to a new call.
        *cx.disk += 1;
        let number = *cx.disk;
        self.open.insert(number, Call { origin, attempt: 0, slept: 0, permit: None });
        self.send(number, cx)
    }

    fn send(&mut self, number: u32, cx: &mut Context) -> FinishedCall {
        let call = self.open.get_mut(&number)?;
        call.permit = self.breaker.admit(cx);
        if call.permit.is_none() {
            narrate!(cx, story::FAILS_FAST);
            return self.finish(number, false);
        }
        call.attempt += 1;
        self.sent += 1;
        let attempt = call.attempt;
        let to = callee_of(cx.me, cx.config);
        if attempt > 1 {
            narrate!(cx, story::TRIES_AGAIN, to, attempt);
        } else if matches!(call.origin, Origin::User { .. }) {
            narrate!(cx, story::ORDERS, to);
        }
        let by_hand = matches!(call.origin, Origin::User { by_hand: true, .. });
        cx.send(to, Message::Call { call: number, attempt, by_hand });
        cx.set_timer(Timer::Timeout(number), cx.config.patience);
        None
    }

    /// Ignores the reply to an attempt that has timed out, even if the next one hasn't been sent yet.
    pub fn on_answer(&mut self, number: u32, attempt: u32, cx: &mut Context) -> FinishedCall {
        let call = self.open.get(&number).filter(|call| call.attempt == attempt);
        let Some(permit) = call.and_then(|call| call.permit) else {
            self.late += 1;
            return None;
        };
        self.timely += 1;
        cx.cancel_timer(Timer::Timeout(number));
        self.breaker.on_success(permit, cx);
        self.budget.earn();
        self.finish(number, true)
    }

    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) -> FinishedCall {
        match timer {
            Timer::Timeout(number) => self.on_timeout(number, cx),
            Timer::Again(number) => self.send(number, cx),
            _ => None,
        }
    }

    fn on_timeout(&mut self, number: u32, cx: &mut Context) -> FinishedCall {
        let call = self.open.get_mut(&number)?;
        self.breaker.on_failure(call.permit.take()?, cx);
        if u64::from(call.attempt) >= cx.config.tries {
            narrate!(cx, story::GIVES_UP, call.attempt);
            return self.finish(number, false);
        }
        if cx.config.budget && !self.budget.spend() {
            narrate!(cx, story::BUDGET_EMPTY);
            return self.finish(number, false);
        }
        call.slept = cx.config.wait.sleep(call.attempt, call.slept, cx);
        cx.set_timer(Timer::Again(number), call.slept);
        None
    }

    fn finish(&mut self, number: u32, succeeded: bool) -> FinishedCall {
        self.open.remove(&number).map(|call| (call.origin, succeeded))
    }
}
