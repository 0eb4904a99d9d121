//! An adjustable clock, known to programs as the wall clock: the hardware clock (`quartz`) plus a correction.
//!
//! Stepping changes the correction instantly. Slewing changes it gradually, so that the clock never shows the
//! same time twice (Cristian 1989, §5).

use netsplit_sim::{ClockDial, Micros};
use serde::Serialize;

#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct SoftwareClock {
    /// The amount added to the hardware clock, in µs. While slewing, this is the target value.
    pub correction: i64,
    /// The hardware time and the correction at which slewing began, in µs. A slewing clock runs 50% slower or
    /// faster.
    pub slewing: Option<(Micros, i64)>,
}

impl SoftwareClock {
    /// Returns the correction in effect at hardware time `quartz`, in µs.
    pub fn correction_at(&self, quartz: Micros) -> i64 {
        let so_far = |(since, from): (Micros, i64)| {
            let most = quartz.saturating_sub(since) as i64 / 2;
            self.correction.clamp(from - most, from + most)
        };
        self.slewing.map_or(self.correction, so_far)
    }

    /// Returns the clock's reading at hardware time `quartz`, in µs.
    pub fn reading(&self, quartz: Micros) -> i64 {
        quartz as i64 + self.correction_at(quartz)
    }

    pub fn step(&mut self, correction: i64) {
        *self = SoftwareClock { correction, slewing: None };
    }

    /// Starts slewing towards `correction`, and returns how long that will take.
    pub fn slew(&mut self, quartz: Micros, correction: i64) -> Micros {
        let from = self.correction_at(quartz);
        *self = SoftwareClock { correction, slewing: Some((quartz, from)) };
        2 * from.abs_diff(correction)
    }

    pub fn dial(&self) -> ClockDial {
        match self.slewing {
            None => ClockDial { at: 0, shows: self.correction, rate: 0 },
            Some((since, from)) => {
                let rate = 500_000 * (self.correction - from).signum();
                ClockDial { at: since, shows: since as i64 + from, rate }
            }
        }
    }
}
