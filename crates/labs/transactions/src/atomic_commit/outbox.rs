//! Messages to several processes are sent one after another, so a process can crash between two of them.

use super::message::{Body, Message};
use super::transaction::Tx;
use super::{Context, Timer};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, ran};
use serde::Serialize;
use std::collections::VecDeque;

pub fn send(to: NodeId, tx: Tx, body: Body, cx: &mut Context) {
    cx.send(to, Message { tx, body });
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Outbox {
    waiting: VecDeque<(NodeId, Message)>,
}

impl Outbox {
    pub(super) fn backlog(&self) -> u64 {
        self.waiting.len() as u64
    }

    /// Returns an upper bound on the time until the last queued message is sent. A timeout that treats
    /// silence as a crash must include this time. Otherwise, the sender could give up on a process that it
    /// hasn't asked yet.
    pub(super) fn time_to_drain(&self, cx: &Context) -> Micros {
        self.backlog() * cx.config.send_gap
    }

    /// Sends the same message to several processes, waiting `send_gap` between sends.
    pub fn send_all(&mut self, to: Tally, tx: Tx, body: Body, cx: &mut Context) {
        let idle = self.waiting.is_empty();
        self.waiting.extend(to.iter().map(|node| (node, Message { tx, body })));
        if idle {
            self.send_next(cx);
        }
    }

    pub fn on_timer(&mut self, cx: &mut Context) {
        ran!(cx, "send-next");
        self.send_next(cx);
    }

    /// Sends the next message, and schedules the one after it.
    fn send_next(&mut self, cx: &mut Context) {
        let gap = cx.config.send_gap;
        while let Some((to, message)) = self.waiting.pop_front() {
            cx.send(to, message);
            if gap > 0 && !self.waiting.is_empty() {
                cx.set_timer(Timer::Send, gap);
                return;
            }
        }
    }
}
