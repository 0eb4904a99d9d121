//! Tracks a periodic timer's recent intervals. Changing the interval doesn't affect a timer that is already
//! set, so deadlines must allow for the old interval.

use netsplit_sim::Micros;

/// The longest interval with which a periodic timer has recently been set.
#[derive(Clone, Copy, Debug, Default)]
pub struct RecentInterval {
    pub longest: Micros,
    /// The sum of the shorter intervals set since `longest`, in µs.
    since: Micros,
}

impl RecentInterval {
    /// Records that the timer was set to `interval`. The longest interval is forgotten once the shorter
    /// intervals set after it add up to `memory`.
    pub fn note(&mut self, interval: Micros, memory: Micros) {
        if interval >= self.longest || self.since >= memory {
            *self = RecentInterval { longest: interval, since: 0 };
        } else {
            self.since += interval;
        }
    }
}
