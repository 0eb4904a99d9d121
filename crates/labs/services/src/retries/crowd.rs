//! A crowd of users: an open-loop load. New requests keep arriving at random, however slow the service is.

use super::caller::{Caller, FinishedCall, Origin};
use super::{Context, Timer, story};
use netsplit_kit::load::set_arrival_timer;
use netsplit_sim::{Outcome, narrate};
use netsplit_text::msg;
use serde::Serialize;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Crowd {
    pub caller: Caller,
    pub answered: u32,
    pub abandoned: u32,
}

impl Crowd {
    pub fn start(cx: &mut Context) -> Self {
        set_arrival_timer(cx.config.mean_arrival_interval(), Timer::Arrival, cx);
        Crowd::default()
    }

    /// Sends a request and schedules the next one. While the load is 0, the timer only polls for a change in
    /// the setting.
    pub fn on_arrival(&mut self, cx: &mut Context) {
        if cx.config.load > 0 {
            self.request(false, cx);
        }
        set_arrival_timer(cx.config.mean_arrival_interval(), Timer::Arrival, cx);
    }

    pub fn request(&mut self, by_hand: bool, cx: &mut Context) {
        let operation = cx.begin_operation("order", "lamp", None);
        let ended = self.caller.begin(Origin::User { operation, by_hand }, cx);
        if is_extra(by_hand, cx) {
            narrate!(cx, story::EXTRA);
        }
        self.respond(ended, cx);
    }

    pub fn on_answer(&mut self, call: u32, attempt: u32, cx: &mut Context) {
        let ended = self.caller.on_answer(call, attempt, cx);
        self.respond(ended, cx);
    }

    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        let ended = self.caller.on_timer(timer, cx);
        self.respond(ended, cx);
    }

    fn respond(&mut self, ended: FinishedCall, cx: &mut Context) {
        let Some((Origin::User { operation, by_hand }, done)) = ended else { return };
        match (is_extra(by_hand, cx), done) {
            (true, true) => narrate!(cx, story::EXTRA_SUCCEEDS),
            (true, false) => narrate!(cx, story::EXTRA_FAILS),
            (false, _) => {}
        }
        let count = if done { &mut self.answered } else { &mut self.abandoned };
        *count += 1;
        let failed = || Outcome::Fail(msg!(outcome: "no reply").to_owned());
        cx.end_operation(operation, if done { Outcome::Ok(None) } else { failed() });
    }
}

/// Whether the story singles an order out, because it would get lost among the random ones.
fn is_extra(by_hand: bool, cx: &Context) -> bool {
    by_hand && cx.config.load > 0
}
