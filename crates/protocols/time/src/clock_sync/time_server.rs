//! A time server, whose clock is accurate thanks to a satellite receiver or an atomic clock.

use super::{Context, Message};
use netsplit_sim::{ByzantineFault, NodeId};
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
}

impl TimeServer {
    pub fn on_ask(&mut self, from: NodeId, t1: u64, cx: &mut Context) {
        self.answers += 1;
        let now = cx.now as i64 + if cx.has_byzantine_fault(&FALSETICKER) { FALSETICKER_OFFSET } else { 0 };
        cx.send(from, Message::Time { t1, t2: now, t3: now });
    }
}
