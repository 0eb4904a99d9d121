//! The path of a request: from the users through the service to a pod.

use super::cluster::PodId;
use super::{Context, Endpoints, Message, SERVICE, Timer, USERS, story};
use netsplit_kit::client::{is_due, set_wake_timer};
use netsplit_sim::{Micros, Outcome, narrate, ran};
use netsplit_text::msg;
use serde::Serialize;

/// How many outcomes the users remember.
pub const RECENT: usize = 6;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Service {
    turn: u32,
}

/// The service keeps its endpoints until a worker has newer ones, however long that takes.
pub fn on_endpoints(endpoints: Endpoints, cx: &mut Context) {
    if endpoints.version <= cx.disk.endpoints.version {
        return;
    }
    if endpoints.pods.len() != cx.disk.endpoints.pods.len() {
        narrate!(cx, story::ROUTES, endpoints.pods.len());
    }
    cx.disk.endpoints = endpoints;
}

impl Service {
    /// The service neither checks that a pod works, nor tries another.
    pub fn forward(&mut self, id: u32, cx: &mut Context) {
        self.turn += 1;
        let place = (self.turn as usize).checked_rem(cx.disk.endpoints.pods.len());
        let Some((pod, worker)) = place.map(|place| cx.disk.endpoints.pods[place]) else {
            return cx.send(USERS, Message::Response { id, pod: None });
        };
        ran!(cx, "forward", pod);
        cx.send(worker, Message::Request { id, pod: Some(pod) });
    }
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Users {
    /// The number of each open operation, and when it began. The oldest comes first.
    open: Vec<(u32, Micros)>,
    /// Whether each of the latest requests succeeded.
    pub recent: Vec<bool>,
}

/// Returns how long a user waits for a response, in µs.
pub fn request_timeout(config: &super::Config) -> Micros {
    config.grace.max(config.heartbeat) / 2 + config.heartbeat / 2
}

impl Users {
    pub fn start(cx: &mut Context) -> Self {
        set_wake_timer(cx.config.rate, Timer::Workload, cx);
        Users::default()
    }

    pub fn on_workload(&mut self, cx: &mut Context) {
        if is_due(cx.config.rate, false, cx) {
            self.request(cx);
        }
        set_wake_timer(cx.config.rate, Timer::Workload, cx);
    }

    pub fn request(&mut self, cx: &mut Context) {
        let id = cx.begin_operation("request", "/", None);
        self.open.push((id, cx.now));
        self.set_timer(cx);
        cx.send(SERVICE, Message::Request { id, pod: None });
    }

    fn set_timer(&self, cx: &mut Context) {
        match self.open.first() {
            Some((_, began)) => {
                let waited = cx.now.saturating_sub(*began);
                cx.set_timer(Timer::Request, request_timeout(cx.config).saturating_sub(waited));
            }
            None => cx.cancel_timer(Timer::Request),
        }
    }

    pub fn on_response(&mut self, id: u32, pod: Option<PodId>, cx: &mut Context) {
        let Some(place) = self.open.iter().position(|(open, _)| *open == id) else { return };
        if let Some(pod) = pod {
            narrate!(cx, story::SERVED, pod);
            self.end(place, Outcome::Ok(Some(pod.to_string())), cx);
        } else {
            narrate!(cx, story::REFUSED);
            self.end(place, Outcome::Fail(msg!("connection refused").to_owned()), cx);
        }
    }

    pub fn on_timeout(&mut self, cx: &mut Context) {
        narrate!(cx, story::FAILED);
        self.end(0, Outcome::Unknown, cx);
    }

    fn end(&mut self, place: usize, outcome: Outcome, cx: &mut Context) {
        self.recent.push(matches!(outcome, Outcome::Ok(_)));
        self.recent.drain(..self.recent.len().saturating_sub(RECENT));
        cx.end_operation(self.open.remove(place).0, outcome);
        self.set_timer(cx);
    }
}
