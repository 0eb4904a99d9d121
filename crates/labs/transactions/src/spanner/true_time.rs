//! `TrueTime` (§3): each machine's daemon corrects the local clock, and knows how wrong the result can be.

use super::story::{self, timestamp};
use super::{Config, Context, Message, TIME_MASTER, Timer};
use netsplit_sim::{Micros, NodeId, narrate, ran};
use serde::Serialize;

/// A point in time, in µs. An interval can reach back before the start of the run.
pub type Timestamp = i64;

/// What `TT.now()` returns. The true time is somewhere inside.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Interval {
    pub earliest: Timestamp,
    pub latest: Timestamp,
}

impl Interval {
    /// Returns the uncertainty ε, which is half the interval's width.
    pub fn epsilon(self) -> i64 {
        (self.latest - self.earliest) / 2
    }
}

/// What a machine learnt from its latest poll. All times are in µs.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Daemon {
    /// When the answer arrived, on the local clock.
    polled: Micros,
    /// What to add to the local clock.
    correction: i64,
    /// The uncertainty at that moment.
    epsilon: u64,
}

impl Daemon {
    /// Returns a daemon that is half-way between two polls, so its clock is already wrong.
    pub fn new(node: NodeId, config: &Config) -> Self {
        Daemon { polled: 0, correction: real_error(node, config.epsilon), epsilon: config.epsilon }
    }

    /// Returns `TT.now()` for a reading of the local clock. The uncertainty grows by the worst possible drift.
    pub fn interval(&self, local: Micros, config: &Config) -> Interval {
        let epsilon = if config.uncertainty { self.bound(local, config) as i64 } else { 0 };
        let middle = local as Timestamp + self.correction;
        Interval { earliest: middle - epsilon, latest: middle + epsilon }
    }

    fn bound(&self, local: Micros, config: &Config) -> u64 {
        self.epsilon + worst_drift(local.abs_diff(self.polled), config)
    }

    /// Returns the corrected clock's error if it exceeds ε, given how far the local clock is ahead of true time.
    pub fn excessive_error(&self, local: Micros, ahead: i64, config: &Config) -> Option<i64> {
        let error = (ahead + self.correction).abs();
        (error > self.bound(local, config) as i64).then_some(error)
    }
}

/// Returns how wrong a clock really is, given the bound on its error. Fast and slow clocks alternate.
pub fn real_error(node: NodeId, bound: u64) -> i64 {
    let error = (bound * 3 / 4) as i64;
    match node {
        TIME_MASTER => 0,
        _ if node.0.is_multiple_of(2) => error,
        _ => -error,
    }
}

fn worst_drift(elapsed: Micros, config: &Config) -> u64 {
    (elapsed * config.drift_bound).div_ceil(1_000_000)
}

/// `TT.now()`.
pub fn now(cx: &Context) -> Interval {
    cx.disk.daemon.interval(cx.now, cx.config)
}

pub fn poll(cx: &mut Context) {
    let is_growing = cx.config.uncertainty && cx.config.drift_bound > 0;
    if is_growing && cx.now > cx.disk.daemon.polled + cx.config.poll {
        narrate!(cx, story::UNSYNCHRONISED, timestamp(now(cx).epsilon()));
    }
    cx.set_timer(Timer::Poll, cx.config.poll);
    ran!(cx, "poll");
    cx.send(TIME_MASTER, Message::Poll { sent: cx.now });
}

/// The master read its clock at some point during the round trip, so half of that remains uncertain. An answer
/// that took so long that it would make things worse is ignored.
pub fn on_time(sent: Micros, time: Timestamp, cx: &mut Context) {
    /// Covers the rounding of both clock readings to whole µs.
    const ROUNDING: u64 = 2;
    let Some(round_trip) = cx.now.checked_sub(sent) else { return };
    let old = cx.disk.daemon;
    let before = now(cx).epsilon();
    let epsilon = round_trip / 2 + worst_drift(round_trip, cx.config) + ROUNDING;
    ran!(cx, "check-time", timestamp(epsilon as i64));
    if epsilon <= old.epsilon + worst_drift(cx.now.abs_diff(old.polled), cx.config) {
        let correction = time + (round_trip / 2) as i64 - cx.now as i64;
        cx.disk.daemon = Daemon { polled: cx.now, correction, epsilon };
        ran!(cx, "set-clock" => story::POLLED, timestamp(before), timestamp(now(cx).epsilon()));
    }
}
