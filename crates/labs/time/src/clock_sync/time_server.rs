//! A time server, whose clock is accurate thanks to a satellite receiver or an atomic clock.

use super::{Context, Message, Timer, story};
use netsplit_sim::{ByzantineFault, Micros, NodeId, ran};
use netsplit_text::msg;
use serde::Serialize;

/// A server that reports the wrong time, known as a *falseticker* (RFC 5905, §11.2.1).
pub const FALSETICKER: ByzantineFault = ByzantineFault {
    id: "ahead",
    label: msg!("falseticker"),
    about: msg!("The server's clock is 400 ms ahead of the true time."),
    at: &["time server"],
};

/// How far a falseticker's clock is ahead, in µs.
pub const FALSETICKER_OFFSET: i64 = 400_000;

/// A time server's state. The server reads the time directly from its hardware clock.
#[derive(Clone, Debug, Default, Serialize)]
pub struct TimeServer {
    pub answers: u32,
    /// The requests that are being processed, oldest first.
    requests: Vec<Request>,
}

#[derive(Clone, Copy, Debug, Serialize)]
struct Request {
    from: NodeId,
    t1: Micros,
    arrived: Micros,
}

impl TimeServer {
    pub fn on_ask(&mut self, from: NodeId, t1: u64, cx: &mut Context) {
        ran!(cx, "on-ask");
        self.requests.push(Request { from, t1, arrived: cx.now });
        if cx.config.processing == 0 {
            self.reply(cx);
        } else if self.requests.len() == 1 {
            cx.set_timer(Timer::Reply, cx.config.processing);
        }
    }

    /// Replies to the oldest request.
    pub fn reply(&mut self, cx: &mut Context) {
        let Request { from, t1, arrived } = self.requests.remove(0);
        let offset = if cx.has_byzantine_fault(&FALSETICKER) { FALSETICKER_OFFSET } else { 0 };
        self.answers += 1;
        let t2 = arrived as i64 + offset;
        let t3 = cx.now as i64 + offset;
        ran!(cx, "reply", story::clock(t2), story::clock(t3));
        cx.send(from, Message::Time { t1, t2, t3 });
        if let Some(next) = self.requests.first() {
            cx.set_timer(Timer::Reply, (next.arrived + cx.config.processing).saturating_sub(cx.now));
        }
    }
}
