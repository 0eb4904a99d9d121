//! When replicas replace the primary (§4.4, §4.5.2): without timeouts a silent one could stop everything.

use super::replica::Replica;
use super::signature::Digest;
use super::{Context, Timer, story};
use netsplit_sim::{Micros, Value, narrate};
use serde::Serialize;

/// What a replica's timer runs for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum TimerReason {
    /// That this request is executed.
    Request(Digest),
    /// That the view of this number begins.
    View(u64),
}

/// The time doubles at most so often.
const DOUBLINGS_MAX: u32 = 10;

impl Replica {
    /// After each event: starts and stops what has to run.
    pub(super) fn update_view_timer(&mut self, cx: &mut Context) {
        let awaits = self.to_await(cx);
        if awaits != self.awaits {
            // The timer runs on: a new primary has to begin its view and get a request executed within the same time,
            // or else it is replaced, too.
            let runs = matches!(
                (&self.awaits, &awaits),
                (Some(TimerReason::View(_)), Some(TimerReason::Request(_)))
            );
            match awaits {
                None => cx.cancel_timer(Timer::View),
                Some(_) if runs => {}
                Some(_) => cx.set_timer(Timer::View, self.patience(cx)),
            }
            self.awaits = awaits;
        }
        self.update_status_timer(cx);
    }

    /// A backup that has a request times how long the primary needs for it, one request after the other (§4.4). During
    /// a view change it first waits until 2f + 1 replicas want this view or a later one (§4.5.2); otherwise a slow
    /// network would use up one view after the other.
    ///
    /// Here the primary starts a timer too, for what has prepared. It may lack the COMMIT of a liar which has told it
    /// to others: they have executed the request and wait no more, and one backup that does is not enough for a view
    /// change.
    fn to_await(&self, cx: &Context) -> Option<TimerReason> {
        let v = cx.disk.view;
        if !cx.config.new_primary {
            return None;
        }
        if cx.disk.changing {
            return (self.supporters(v..).count() >= cx.config.quorum()).then_some(TimerReason::View(v));
        }
        let same = |d: &&Digest| {
            self.awaits.as_ref().is_some_and(|awaits| *awaits == TimerReason::Request((*d).clone()))
        };
        let leads = cx.config.primary(v) == cx.me;
        let waiting = || cx.disk.waiting().map(|(d, _)| d).filter(|d| !leads || cx.disk.has_prepared(d));
        waiting().find(same).or_else(|| waiting().next()).cloned().map(TimerReason::Request)
    }

    /// How long it waits. Each further view change doubles the time until a request is executed, so eventually it is
    /// longer than the network's delays.
    fn patience(&self, cx: &Context) -> Micros {
        cx.config.view_timeout << self.expired.saturating_sub(1).min(DOUBLINGS_MAX)
    }

    /// It has waited long enough.
    pub(super) fn on_view_timeout(&mut self, cx: &mut Context) {
        let (v, patience) = (cx.disk.view, Value::Time(self.patience(cx)));
        match &self.awaits {
            Some(TimerReason::Request(d)) => narrate!(cx, story::IMPATIENT, patience, d.to_string(), v + 1),
            _ => narrate!(cx, story::NO_NEW_VIEW, patience, v, v + 1),
        }
        self.expired += 1;
        self.start_view_change(v + 1, cx);
    }

    /// Somebody wants it to lose patience here and now.
    pub fn on_timeout_command(&mut self, cx: &mut Context) {
        let v = cx.disk.view + 1;
        narrate!(cx, story::TOLD, v);
        self.start_view_change(v, cx);
        self.update_view_timer(cx);
    }
}
