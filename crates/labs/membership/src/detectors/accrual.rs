//! The φ accrual failure detector (Hayashibara et al. 2004, §4), which gives a level of suspicion instead of
//! a verdict.
//!
//! `φ(t) = −log₁₀(P_later(t − T_last))`, where `P_later` is the probability that a heartbeat takes even
//! longer to arrive, assuming that the intervals between heartbeats are normally distributed. Instead of
//! polling φ, a member works out when φ will reach each threshold and sets a timer.

use super::Config;
use netsplit_sim::Micros;
use serde::Serialize;
use std::collections::VecDeque;

/// The size of the sampling window, in intervals.
const WINDOW: usize = 32;
/// An interval longer than this many periods counts as an outage and is ignored, because it would distort the
/// estimate.
const OUTAGE_PERIODS: u64 = 4;
/// How late a heartbeat is when φ reaches 1, 2, 3 and so on, in thousandths of a standard deviation.
pub const LATENESS: [u64; 12] =
    [1_282, 2_326, 3_090, 3_719, 4_265, 4_753, 5_199, 5_612, 5_998, 6_361, 6_706, 7_034];

/// The most recent intervals between one member's heartbeats.
#[derive(Clone, Debug, Default, Serialize)]
pub struct SamplingWindow {
    intervals: VecDeque<Micros>,
    last_arrival: Option<Micros>,
}

impl SamplingWindow {
    /// Records that a heartbeat arrived at time `now`.
    pub fn record_arrival(&mut self, now: Micros, config: &Config) {
        let Some(previous) = self.last_arrival.replace(now) else { return };
        let interval = now.saturating_sub(previous);
        if interval > 0 && interval <= OUTAGE_PERIODS * config.every {
            self.intervals.push_back(interval);
            if self.intervals.len() > WINDOW {
                self.intervals.pop_front();
            }
        }
    }

    /// Estimates the distribution of the intervals. With fewer than three samples, returns a guess based on
    /// the period.
    pub fn estimate(&self, config: &Config) -> Estimate {
        let count = self.intervals.len() as u64;
        if count < 3 {
            return Estimate { mean: config.every, deviation: config.every / 4 };
        }
        let mean = self.intervals.iter().sum::<u64>() / count;
        let squares = self.intervals.iter().map(|interval| interval.abs_diff(mean).pow(2));
        // Without a minimum, very regular heartbeats would make the slightest delay look like a crash.
        Estimate { mean, deviation: (squares.sum::<u64>() / count).isqrt().max(config.every / 8) }
    }
}

/// A normal distribution of the intervals between heartbeats.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Estimate {
    /// The mean, in µs.
    pub mean: Micros,
    /// The standard deviation, in µs.
    pub deviation: Micros,
}

impl Estimate {
    /// Returns φ after a silence of the given length. The value stops growing at about 300, where the
    /// probability underflows.
    pub fn phi(self, silence: Micros) -> f64 {
        let lateness = (silence as f64 - self.mean as f64) / self.deviation.max(1) as f64;
        let later = 0.5 * libm::erfc(lateness / std::f64::consts::SQRT_2);
        libm::fabs(libm::log10(later.max(f64::MIN_POSITIVE)))
    }

    /// Returns the length of silence after which φ reaches `threshold`, in µs.
    pub fn timeout(self, threshold: u64) -> Micros {
        let index = (threshold as usize).clamp(1, LATENESS.len()) - 1;
        self.mean + self.deviation * LATENESS[index] / 1_000
    }
}

/// Returns an upper bound on the timeout for any window and threshold, in µs.
pub fn max_timeout(config: &Config) -> Micros {
    let longest = OUTAGE_PERIODS * config.every;
    Estimate { mean: longest, deviation: longest / 2 }.timeout(LATENESS.len() as u64)
}
