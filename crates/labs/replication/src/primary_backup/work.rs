//! Processing time, modelled as in van Renesse and Schneider (2004, §5), who compare this protocol with chain
//! replication.
//!
//! A server processes one message at a time, and the primary has to handle both reads and updates.

use super::message::Message;
use super::server::Server;
use super::{Context, Timer, story};
use netsplit_sim::{Micros, NodeId, narrate};

/// The capacity of the work queue. An overloaded server drops any further messages, and their senders retry.
const QUEUE_MAX: usize = 100;

impl Server {
    pub(super) fn must_queue(&self, message: &Message, cx: &Context) -> bool {
        let is_work = matches!(message, Message::ClientRequest { .. } | Message::Copy { .. });
        is_work && (!self.work.is_empty() || self.cost(message, cx) > 0)
    }

    pub(super) fn enqueue(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        // An update doubles as a heartbeat, so it must be treated as one straight away, even if the backup is
        // busy.
        if let Message::Copy { view, .. } = message
            && !self.accepts_primary(from, view, cx)
        {
            return;
        }
        if self.work.len() == QUEUE_MAX {
            return;
        }
        if self.work.is_empty() {
            cx.set_timer(Timer::Work, self.cost(&message, cx));
        } else if let Message::ClientRequest { op, .. } = &message {
            narrate!(cx, story::BUSY, op.to_string());
        }
        self.work.push_back((from, message));
    }

    pub(super) fn on_work_done(&mut self, cx: &mut Context) {
        while let Some((from, message)) = self.work.pop_front() {
            self.process(from, message, cx);
            let next = self.work.front().map_or(0, |(_, next)| self.cost(next, cx));
            if next > 0 {
                return cx.set_timer(Timer::Work, next);
            }
        }
    }

    /// Returns the time needed to process `message`. Redirecting a client or recognising a duplicate takes no
    /// time.
    fn cost(&self, message: &Message, cx: &Context) -> Micros {
        match message {
            Message::ClientRequest { op, .. } if !self.serves(op, cx) => 0,
            Message::ClientRequest { op, .. } if op.value.is_none() => cx.config.query_time,
            Message::ClientRequest { origin, .. } if self.store.answered(*origin).is_none() => {
                cx.config.update_time
            }
            Message::Copy { index, .. } if *index > cx.disk.log.last_index() => cx.config.apply_time,
            _ => 0,
        }
    }
}
