//! Reads, which see only committed updates because a failover can roll back uncommitted ones.
//!
//! Reads can still be stale: a backup can lag behind, and a primary doesn't check whether it has been
//! replaced.

use super::message::Message;
use super::server::{Role, Server};
use super::{Context, story};
use netsplit_kit::client::Answer;
use netsplit_kit::kv::{Op, RequestId, Store};
use netsplit_sim::{narrate, ran};
use std::rc::Rc;

impl Server {
    /// Applies the log to the store, up to the last update that reads are allowed to see.
    pub(super) fn apply_log(&mut self, cx: &Context) {
        let visible = if cx.config.committed_reads { cx.disk.committed } else { cx.disk.log.last_index() };
        if visible < self.applied {
            return self.replay_log(cx);
        }
        for entry in cx.disk.log.from(self.applied + 1).take((visible - self.applied) as usize) {
            self.store.apply(Some(entry.command.origin), &entry.command.op);
        }
        self.applied = visible;
    }

    /// Rebuilds the store by replaying the log from the start.
    pub(super) fn replay_log(&mut self, cx: &Context) {
        self.store = Store::default();
        self.applied = 0;
        self.apply_log(cx);
    }

    pub(super) fn on_read(&mut self, origin: RequestId, key: Rc<str>, cx: &mut Context) {
        self.apply_log(cx);
        let client = origin.client;
        let value = self.store.read(&key);
        let uncommitted = cx.disk.log.from(cx.disk.committed + 1).filter(|entry| entry.command.op.key == key);
        let uncommitted = uncommitted.last().map(|entry| entry.command.to_string());
        match (&mut self.role, uncommitted) {
            // The previous primary might have acknowledged any of the inherited updates, so the read waits
            // until they are all applied.
            (Role::Primary(primary), _) if self.applied < primary.inherited => {
                ran!(cx, "hold-read" => story::HOLDS_READ, client);
                return primary.reads.insert(origin, key);
            }
            (Role::Primary(_), None) => {}
            (Role::Primary(_), Some(write)) if cx.config.committed_reads => {
                narrate!(cx, story::HIDES, client, write);
            }
            (Role::Primary(_), Some(write)) => narrate!(cx, story::SHOWS, client, write),
            _ => narrate!(cx, story::READS_COPY, client, &*key, value.as_deref()),
        }
        ran!(cx, "read", value.as_deref());
        let source = value.as_deref().and_then(|value| self.source_of(&Op::write(&key, value), cx));
        cx.send(client, Message::ClientReply { origin, answer: Answer::Done(value), source });
    }

    /// Returns the ID of the last applied request that performed `write`. Several requests can write the same
    /// value.
    fn source_of(&self, write: &Op, cx: &Context) -> Option<RequestId> {
        let mut applied = (1..=self.applied).rev().filter_map(|index| cx.disk.log.get(index));
        applied.find(|entry| entry.command.op == *write).map(|entry| entry.command.origin)
    }

    pub(super) fn answer_waiting_reads(&mut self, cx: &mut Context) {
        let Role::Primary(primary) = &mut self.role else { return };
        if self.applied >= primary.inherited {
            for (origin, key) in &std::mem::take(&mut primary.reads) {
                self.on_read(*origin, key.clone(), cx);
            }
        }
    }
}
