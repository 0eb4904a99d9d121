//! A program that relies on the clock, to show what a correction does to it. It takes a lease and writes log
//! entries until the lease expires.
//!
//! The entries need the time of day, so they get it from the wall clock. The lease needs a duration, which a
//! monotonic clock measures whatever happens to the wall clock. Here, that is the quartz.

use super::{Computer, Context, Timer, story};
use netsplit_sim::{MS, Micros, Value, narrate};
use serde::Serialize;

/// How long a lease lasts in true time.
pub const LEASE: Micros = 500 * MS;
/// Time between two log entries.
const INTERVAL: Micros = 100 * MS;
/// How many log entries a computer keeps.
const KEPT: usize = 12;

/// When the holder must stop, by each of its clocks. It keeps both because the rule can change at any time.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Lease {
    monotonic: Micros,
    wall: i64,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct LogEntry {
    /// Counted from 1 since the computer started.
    pub number: u32,
    /// By the wall clock, µs.
    pub timestamp: i64,
}

impl Computer {
    /// Does nothing while a job is running.
    pub fn start_job(&mut self, cx: &mut Context) {
        if self.lease.is_some() {
            return;
        }
        // The quartz might be slow, so the holder stops early by the greatest drift and a little more.
        let usable = LEASE - LEASE * cx.config.ppm() as u64 / 1_000_000 - MS;
        let wall = self.clock.reading(cx.now) + usable as i64;
        self.lease = Some(Lease { monotonic: cx.now + usable, wall });
        narrate!(cx, story::TAKES_LEASE, Value::Time(LEASE));
        self.continue_job(cx);
    }

    /// Checks the lease, and writes the next entry if it seems valid.
    pub fn continue_job(&mut self, cx: &mut Context) {
        let Some(lease) = self.lease else { return };
        let timestamp = self.clock.reading(cx.now);
        let expired = if cx.config.monotonic { cx.now >= lease.monotonic } else { timestamp >= lease.wall };
        if expired {
            self.lease = None;
            narrate!(cx, story::ENDS_JOB);
            return;
        }
        let previous = self.log.back().copied();
        let number = previous.map_or(1, |entry| entry.number + 1);
        if self.log.len() == KEPT {
            self.log.pop_front();
        }
        self.log.push_back(LogEntry { number, timestamp });
        match previous.filter(|entry| timestamp < entry.timestamp) {
            Some(entry) => {
                let earlier_by = Value::Time(entry.timestamp.abs_diff(timestamp));
                narrate!(cx, story::LOGS_OUT_OF_ORDER, number, earlier_by);
            }
            None => narrate!(cx, story::LOGS, number),
        }
        cx.set_timer(Timer::Job, INTERVAL);
    }
}
