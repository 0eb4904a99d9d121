//! Hurries through the gaps between a counterexample's actions. At the usual pace, a deadline can be minutes away.

use super::speed::Speed;
use crate::player::timeline::Timeline;
use netsplit_sim::Micros;

/// The most time that a gap takes on the screen, in seconds, apart from the time for reading.
const GAP_SECONDS: f64 = 4.0;

/// Raises the `usual` speed between the first action and the time `end`.
pub fn speed(timeline: &Timeline, end: Micros, usual: Speed) -> Speed {
    let now = timeline.playhead.time_us();
    let mut actions = timeline.current_branch().inputs.iter().map(|timed| timed.when.at as f64);
    let Some(from) = actions.clone().rfind(|at| *at <= now).filter(|_| now < end as f64) else {
        return usual;
    };
    let until_us = actions.find(|at| *at > now).unwrap_or(f64::INFINITY).min(end as f64);
    let factor = (until_us - from) / 1e6 / GAP_SECONDS;
    if factor > usual.factor { Speed { factor, until_us } } else { usual }
}
