//! A web server's circuit breakers. It treats a silent server as down, and calls it only in the background.

use super::calls::RESEND_AFTER;
use super::{Body, Context, Message, Timer};
use netsplit_sim::{NodeId, SortedMap, ran};
use serde::Serialize;

/// The unanswered background call to each server that is treated as down.
///
/// A server ignores a call once it has seen a later one from the same sender. So each server gets one call at a time,
/// and the answer to that call proves that no abandoned one can still take effect.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Breakers(SortedMap<NodeId, Message>);

impl Breakers {
    pub fn is_open(&self, server: NodeId) -> bool {
        self.0.contains(&server)
    }

    pub fn are_closed(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the servers that are treated as down.
    pub fn servers(&self) -> impl Iterator<Item = NodeId> {
        self.0.iter().map(|(server, _)| *server)
    }

    pub(super) fn holds_delete(&self) -> bool {
        self.0.iter().any(|(_, message)| message.body == Body::Delete)
    }

    /// Treats a server as down until it answers `body`, which replaces any earlier background call.
    pub(super) fn open(&mut self, server: NodeId, body: Body, cx: &mut Context) {
        cx.disk.counter += 1;
        self.0.insert(server, Message { call: cx.disk.counter, body });
        self.probe(server, cx);
    }

    pub(super) fn probe(&self, server: NodeId, cx: &mut Context) {
        if let Some(message) = self.0.get(&server) {
            ran!(cx, "probe");
            cx.send(server, *message);
            cx.set_timer(Timer::Probe(server), RESEND_AFTER);
        }
    }

    /// Closes a server's breaker if `call` is the background call to it, and returns whether it was.
    pub(super) fn close(&mut self, server: NodeId, call: u64, cx: &mut Context) -> bool {
        let is_answered = self.0.get(&server).is_some_and(|message| message.call == call);
        if is_answered {
            self.0.remove(&server);
            cx.cancel_timer(Timer::Probe(server));
        }
        is_answered
    }
}
