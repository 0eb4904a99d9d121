//! The fallback to asynchronous replication when a primary has waited too long for its backups, like
//! `MySQL`'s `rpl_semi_sync_source_timeout`.
//!
//! The acknowledgements look the same as before, so clients can't tell that their writes might now be on only
//! one server.

use super::primary::Primary;
use super::{Context, Timer, story};
use netsplit_sim::{Micros, Value, narrate, ran};

impl Primary {
    /// Falls back to asynchronous replication when a write has timed out, and ends the fallback once the
    /// backups have caught up.
    pub(super) fn check_fallback(&mut self, replicated: u64, cx: &mut Context) {
        let has_caught_up = replicated >= cx.disk.log.last_index();
        if self.has_fallen_back && (has_caught_up || cx.config.fallback == 0) {
            self.has_fallen_back = false;
            ran!(cx, "wait-again" => story::WAITS_AGAIN);
        } else if !self.has_fallen_back && !has_caught_up && self.time_left(cx) == Some(0) {
            self.has_fallen_back = true;
            ran!(cx, "fall-back", Value::Time(cx.config.fallback));
            narrate!(cx, story::FALLS_BACK, Value::Time(cx.config.fallback));
        }
    }

    pub(super) fn set_fallback_timer(&self, cx: &mut Context) {
        match self.time_left(cx) {
            Some(left) => cx.set_timer(Timer::Fallback, left.max(1)),
            None => cx.cancel_timer(Timer::Fallback),
        }
    }

    /// Returns the time until the oldest waiting write times out, or `None` if no write is waiting or the
    /// timeout is disabled.
    fn time_left(&self, cx: &Context) -> Option<Micros> {
        let since = self.waiting.iter().map(|(_, since)| *since).min()?;
        (cx.config.fallback > 0).then(|| (since + cx.config.fallback).saturating_sub(cx.now))
    }
}
