//! A client, which represents many users. Its requests arrive at random and don't wait for earlier replies.

use super::{BALANCER, Context, Job, Message, Reply, Timer, story};
use netsplit_kit::load::set_arrival_timer;
use netsplit_sim::{Outcome, SortedMap, narrate, ran};
use netsplit_text::msg;
use serde::Serialize;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Client {
    /// The number of requests that the client has made.
    pub made: u32,
    /// The number of requests that have ended with an error.
    pub errors: u32,
    /// Maps each open request's serial number to its operation number in the history.
    pub open: SortedMap<u32, u32>,
}

impl Client {
    pub fn start(cx: &mut Context) -> Self {
        set_arrival_timer(cx.config.mean_arrival_interval(), Timer::Arrival, cx);
        Client::default()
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
        self.made += 1;
        // Serial numbers survive a crash, so that an old reply is never matched to a new request.
        *cx.disk += 1;
        let serial = *cx.disk;
        let operation = cx.begin_operation("visit", "shop", None);
        self.open.insert(serial, operation);
        if by_hand {
            narrate!(cx, story::EXTRA, serial);
        }
        ran!(cx, "request", serial);
        cx.send(BALANCER, Message::Ask(Job { client: cx.me, serial, by_hand }));
    }

    pub fn on_answer(&mut self, job: Job, reply: Reply, cx: &mut Context) {
        let Some(operation) = self.open.remove(&job.serial) else { return };
        ran!(cx, "finish", job.serial);
        if job.by_hand && reply == Reply::Success {
            narrate!(cx, story::EXTRA_SUCCEEDS, job.serial);
        } else if job.by_hand {
            narrate!(cx, story::EXTRA_FAILS, job.serial);
        }
        self.errors += u32::from(reply == Reply::Error);
        let outcome = match reply {
            Reply::Success => Outcome::Ok(None),
            Reply::Error => Outcome::Fail(msg!(outcome: "server error").to_owned()),
            Reply::Refused => Outcome::Fail(msg!(outcome: "refused").to_owned()),
        };
        cx.end_operation(operation, outcome);
    }

    /// Handles a broken link to the balancer, which leaves the outcome of every open request unknown.
    pub fn on_closed(&mut self, cx: &mut Context) {
        ran!(cx, "cut-off", self.open.len());
        if !self.open.is_empty() {
            narrate!(cx, story::CUT_OFF, self.open.len());
        }
        for (_, operation) in &std::mem::take(&mut self.open) {
            cx.end_operation(*operation, Outcome::Unknown);
        }
    }
}
