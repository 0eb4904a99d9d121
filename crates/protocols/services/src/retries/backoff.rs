//! How long to wait before a retry, after this many failures in a row:
//!
//! | way | wait |
//! |---|---|
//! | exponential | w = base · 2^failures, but no more than the cap |
//! | full jitter | at random from 0 to w |
//! | equal jitter | at random from w / 2 to w |
//! | decorrelated jitter | at random from the base to three times the last wait, but no more than the cap |

use super::Context;
use netsplit_sim::Micros;

netsplit_sim::choices! {
    pub enum Backoff {
        None "try at once" => "no backoff",
        /// Doubles with each failure.
        Exponential "exponential",
        /// Random, up to twice as long with each failure.
        FullJitter "full jitter",
        EqualJitter "equal jitter",
        /// Random, up to three times the previous wait.
        Decorrelated "decorrelated jitter",
    }
}

impl Backoff {
    /// How long to wait after this many failures in a row; `slept` is the previous wait, µs.
    pub fn sleep(self, attempt: u32, slept: Micros, cx: &mut Context) -> Micros {
        let (base, cap) = (cx.config.base, cx.config.cap);
        let most = cap.min(base.saturating_mul(1 << attempt.min(30)));
        match self {
            Backoff::None => 0,
            Backoff::Exponential => most,
            Backoff::FullJitter => cx.random(0, most),
            Backoff::EqualJitter => most / 2 + cx.random(0, most / 2),
            Backoff::Decorrelated => cap.min(cx.random(base, base.max(slept) * 3)),
        }
    }
}
