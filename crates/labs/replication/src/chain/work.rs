//! Processing time, as in the paper's simulations (§5): a server does one thing at a time.
//!
//! Only the head computes an update; the other servers store its result, which is cheaper. Only the tail
//! answers queries. So the two ends share the work that a primary would do alone.

use super::message::Message;
use super::server::Server;
use super::{Context, Timer, story};
use netsplit_sim::{Micros, NodeId, Value, narrate};

/// The capacity of a server's queue. Further messages are dropped, and their senders retry.
const QUEUE_MAX: usize = 100;

impl Server {
    pub(super) fn must_queue(&self, message: &Message, cx: &Context) -> bool {
        let is_work = matches!(message, Message::ClientRequest { .. } | Message::Updates { .. });
        is_work && (!self.work.is_empty() || self.cost(message, cx) > 0)
    }

    pub(super) fn enqueue(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        if self.work.len() == QUEUE_MAX {
            return;
        }
        if self.work.is_empty() {
            self.start_work(&message, cx);
        } else if let Message::ClientRequest { op, .. } = &message {
            narrate!(cx, story::BUSY, op.to_string());
        }
        self.work.push_back((from, message));
    }

    pub(super) fn on_work_done(&mut self, cx: &mut Context) {
        while let Some((from, message)) = self.work.pop_front() {
            self.process(from, message, cx);
            if let Some((_, next)) = self.work.front().filter(|(_, next)| self.cost(next, cx) > 0) {
                return self.start_work(next, cx);
            }
        }
    }

    fn start_work(&self, message: &Message, cx: &mut Context) {
        let cost = self.cost(message, cx);
        if let Message::ClientRequest { op, .. } = message
            && op.value.is_some()
        {
            narrate!(cx, story::COMPUTES, op.to_string(), Value::Time(cost));
        }
        cx.set_timer(Timer::Work, cost);
    }

    /// Returns the time needed to process `message`. Forwarding a request or recognising a duplicate takes no
    /// time.
    fn cost(&self, message: &Message, cx: &Context) -> Micros {
        match message {
            Message::ClientRequest { op, .. } if op.value.is_none() && self.is_tail() => cx.config.query_time,
            Message::ClientRequest { op, .. } if op.value.is_none() => 0,
            Message::ClientRequest { origin, .. }
                if self.is_head() && self.store.answered(*origin).is_none() =>
            {
                cx.config.update_time
            }
            Message::Updates { first, entries, .. } => {
                let known = (cx.disk.log.last_index() + 1).checked_sub(*first);
                let new = known.map_or(0, |known| (entries.len() as u64).saturating_sub(known));
                new * cx.config.apply_time
            }
            _ => 0,
        }
    }
}
