//! A clock that can be set: the reading of the quartz plus a correction. Programs call it the wall clock.
//!
//! A step changes the correction in an instant. Slewing changes it gradually, so that no moment happens twice
//! (Cristian 1989, §5).

use netsplit_sim::{ClockDial, Micros};
use serde::Serialize;

#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct SoftwareClock {
    /// Added to the quartz, or will be once slewing is over, µs.
    pub correction: i64,
    /// While it runs 50% slower or faster: since when, by the quartz, and what was added then, µs.
    pub slewing: Option<(Micros, i64)>,
}

impl SoftwareClock {
    /// The correction at this moment, µs.
    pub fn correction_at(&self, quartz: Micros) -> i64 {
        let so_far = |(since, from): (Micros, i64)| {
            let most = quartz.saturating_sub(since) as i64 / 2;
            self.correction.clamp(from - most, from + most)
        };
        self.slewing.map_or(self.correction, so_far)
    }

    /// µs.
    pub fn reading(&self, quartz: Micros) -> i64 {
        quartz as i64 + self.correction_at(quartz)
    }

    pub fn step(&mut self, correction: i64) {
        *self = SoftwareClock { correction, slewing: None };
    }

    /// Starts to move towards this correction. Returns how long that takes.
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slewed_clock_never_jumps() {
        let mut clock = SoftwareClock { correction: 100, slewing: None };
        assert_eq!(clock.slew(1_000, 40), 120);
        assert_eq!([1_000, 1_060, 1_120, 1_200].map(|at| clock.reading(at)), [1_100, 1_130, 1_160, 1_240]);
        assert_eq!(clock.slew(1_200, 90), 100);
        assert_eq!([1_200, 1_240, 1_400].map(|at| clock.reading(at)), [1_240, 1_300, 1_490]);
    }
}
