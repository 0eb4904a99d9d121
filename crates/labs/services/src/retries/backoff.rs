//! Backoff strategies, which decide how long to wait before a retry, given the number of consecutive
//! failures:
//!
//! | strategy | wait |
//! |---|---|
//! | exponential | w = base · 2^failures, up to the cap |
//! | full jitter | random, between 0 and w |
//! | equal jitter | random, between w / 2 and w |
//! | decorrelated jitter | random, between the base and three times the last wait, up to the cap |

use super::Context;
use netsplit_sim::{Micros, Value, ran};

netsplit_sim::choices! {
    pub enum Backoff {
        None "try at once" => "no backoff",
        /// The wait doubles with each failure.
        Exponential "exponential",
        /// A random wait, whose upper bound doubles with each failure.
        FullJitter "full jitter",
        EqualJitter "equal jitter",
        /// A random wait of up to three times the previous wait.
        Decorrelated "decorrelated jitter",
    }
}

impl Backoff {
    /// Returns how long to wait after `attempt` consecutive failures, in µs. `slept` is the previous wait.
    pub fn sleep(self, attempt: u32, slept: Micros, cx: &mut Context) -> Micros {
        let base = cx.config.base;
        let cap = cx.config.cap;
        ran!(cx, "back-off", attempt);
        ran!(cx, "limit", Value::Time(base), Value::Time(cap), Value::Time(slept));
        let most = cap.min(base.saturating_mul(1 << attempt.min(30)));
        let wait = match self {
            Backoff::None => 0,
            Backoff::Exponential => most,
            Backoff::FullJitter => cx.random(0, most),
            Backoff::EqualJitter => most / 2 + cx.random(0, most / 2),
            Backoff::Decorrelated => cap.min(cx.random(base, base.max(slept) * 3)),
        };
        ran!(cx, "wait", Value::Time(wait), Value::Time(most));
        wait
    }
}
