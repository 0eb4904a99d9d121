//! A *transactional outbox*: messages are written to disk together with the work that they report, and are
//! repeated until they are answered, so a crash in between loses neither. A service may therefore receive
//! everything more than once.

use super::message::{Message, Signal};
use super::work::{Saga, Step};
use super::{Context, Timer};
use netsplit_sim::{Micros, NodeId};
use serde::Serialize;

/// A message that waits for an answer.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct OutboxEntry {
    pub to: NodeId,
    pub saga: Saga,
    pub signal: Signal,
    /// How often it was sent.
    pub tries: u32,
    /// When it was sent first and last, by the sender's clock, µs. Only the properties read this.
    pub sent: (Micros, Micros),
}

/// Sends a message about a saga once. It names the receiver's step if it tells a service what to do,
/// otherwise the sender's own.
pub fn send_once(to: NodeId, saga: Saga, signal: Signal, cx: &mut Context) {
    let is_instruction = matches!(
        signal,
        Signal::Do | Signal::Undo | Signal::Ordered | Signal::VoteReq | Signal::Commit | Signal::Abort
    );
    let (speaker, listener) = (Step::of(cx.me), Step::of(to));
    if let Some(step) = if is_instruction { listener } else { speaker.or(listener) } {
        cx.send(to, Message::Step { saga, step, signal });
    }
}

/// Sends a message about a saga until it is answered. It replaces the previous message to the same node
/// about that saga.
pub fn send_until_answered(to: NodeId, saga: Saga, signal: Signal, cx: &mut Context) {
    cx.disk.outbox.retain(|entry| !entry.matches(saga.number, to));
    cx.disk.outbox.push(OutboxEntry { to, saga, signal, tries: 0, sent: (cx.now, cx.now) });
    resend(saga.number, to, cx);
}

/// Sends the message, for the first time or again.
pub fn resend(number: u32, to: NodeId, cx: &mut Context) {
    let Some(entry) = cx.disk.outbox.iter_mut().find(|entry| entry.matches(number, to)) else { return };
    entry.tries += 1;
    entry.sent.1 = cx.now;
    let entry = *entry;
    send_once(to, entry.saga, entry.signal, cx);
    cx.set_timer(Timer::Resend(number, to), cx.config.retry);
}

/// Handles an answer. False if it doesn't answer the last message: then it is late.
pub fn take_answered(from: NodeId, saga: Saga, asked: impl Fn(Signal) -> bool, cx: &mut Context) -> bool {
    let awaited = |entry: &OutboxEntry| entry.matches(saga.number, from) && asked(entry.signal);
    let Some(place) = cx.disk.outbox.iter().position(awaited) else { return false };
    cx.disk.outbox.remove(place);
    cx.cancel_timer(Timer::Resend(saga.number, from));
    true
}

/// The unanswered messages when a node restarts.
pub fn unanswered(cx: &mut Context) -> Vec<OutboxEntry> {
    if !cx.config.outbox {
        cx.disk.outbox.clear();
    }
    cx.disk.outbox.clone()
}

impl OutboxEntry {
    /// Whether it is the message to this node about this saga.
    pub fn matches(&self, number: u32, to: NodeId) -> bool {
        self.saga.number == number && self.to == to
    }
}
