//! The circuit breaker. After several consecutive failures, it blocks all calls for a while, then lets one
//! through to probe whether the service has recovered.
//!
//! The breaker is *closed* while calls pass, *open* while they are blocked, and *half-open* during the probe.
//! If the probe succeeds, the breaker closes; if not, it opens again.

use super::{Context, story};
use netsplit_sim::{Micros, narrate, ran};
use serde::Serialize;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum Circuit {
    #[default]
    Closed,
    /// All calls are blocked until this time, in µs on the caller's clock.
    Open(Micros),
    /// The breaker is testing the service, with this many probes in flight.
    HalfOpen(u32),
}

/// Identifies the breaker's generation at the time that a call was let through.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Permit(u32);

#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Breaker {
    pub circuit: Circuit,
    /// The number of consecutive failures.
    failures: u32,
    /// Incremented on every change of state, so that the outcomes of calls admitted in an earlier state can
    /// be ignored.
    generation: u32,
}

impl Breaker {
    /// Returns a permit for a call, or `None` if the breaker blocks it.
    pub fn admit(&mut self, cx: &mut Context) -> Option<Permit> {
        match self.circuit {
            Circuit::Closed => {}
            // The breaker has been switched off during the run.
            _ if cx.config.breaker == 0 => self.enter(Circuit::Closed),
            Circuit::Open(until) if cx.now < until => {
                ran!(cx, "block");
                return None;
            }
            Circuit::Open(_) => {
                ran!(cx, "half-open" => story::HALF_OPEN);
                self.enter(Circuit::HalfOpen(1));
            }
            Circuit::HalfOpen(_) if cx.config.probe => {
                ran!(cx, "one-probe");
                return None;
            }
            Circuit::HalfOpen(probes) => self.circuit = Circuit::HalfOpen(probes + 1),
        }
        Some(Permit(self.generation))
    }

    pub fn on_success(&mut self, permit: Permit, cx: &mut Context) {
        if !self.counts(permit, cx) {
            return;
        }
        ran!(cx, "close");
        self.failures = 0;
        if self.circuit != Circuit::Closed {
            narrate!(cx, story::CLOSES);
            self.enter(Circuit::Closed);
        }
    }

    pub fn on_failure(&mut self, permit: Permit, cx: &mut Context) {
        if !self.counts(permit, cx) {
            return;
        }
        ran!(cx, "count-failure");
        self.failures += 1;
        if self.circuit != Circuit::Closed {
            narrate!(cx, story::REOPENS);
        } else if u64::from(self.failures) >= cx.config.breaker {
            narrate!(cx, story::OPENS, self.failures);
        } else {
            return;
        }
        ran!(cx, "open", self.failures, cx.config.breaker);
        self.enter(Circuit::Open(cx.now + cx.config.rest));
    }

    /// Returns whether the outcome of a call should affect the breaker. It does so only if the call's permit
    /// is from the current generation.
    fn counts(&mut self, permit: Permit, cx: &Context) -> bool {
        if cx.config.breaker == 0 {
            self.enter(Circuit::Closed);
        }
        permit.0 == self.generation
    }

    fn enter(&mut self, circuit: Circuit) {
        *self = Breaker { circuit, failures: 0, generation: self.generation + 1 };
    }
}
