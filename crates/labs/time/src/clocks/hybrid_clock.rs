//! The hybrid logical clock (Kulkarni et al. 2014, §3.3, Figure 5). Like Lamport timestamps, its timestamps
//! satisfy the Clock Condition, but they also stay close to physical time. The names `l`, `c` and `pt` come
//! from the paper.

use serde::Serialize;
use std::fmt;

/// Timestamps are compared by l first, then by c.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct HybridClock {
    /// The highest physical time that the process has read locally or received in a message, in ms.
    pub l: u64,
    /// Orders events that have the same l.
    pub c: u32,
}

impl HybridClock {
    /// Advances the clock for an event at physical time `pt`. The counter resets once the physical clock has
    /// passed `l`.
    pub fn tick(&mut self, pt: u64) {
        *self = self.successor().max(HybridClock { l: pt, c: 0 });
    }

    /// Advances the clock past a received timestamp. Call this after `tick`: together, the two maxima cover
    /// the four cases of Figure 5.
    pub fn merge(&mut self, timestamp: HybridClock) {
        *self = timestamp.successor().max(*self);
    }

    fn successor(self) -> Self {
        HybridClock { c: self.c + 1, ..self }
    }
}

impl fmt::Display for HybridClock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "({} ms, {})", self.l, self.c)
    }
}
