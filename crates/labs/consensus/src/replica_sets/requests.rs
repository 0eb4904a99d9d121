//! Clients' requests. The write concern decides when a write is acknowledged, and the read concern what a read sees.
//! Neither changes how entries are replicated or committed.

use super::parameters::ReadConcern;
use super::replication::copies;
use super::{Context, Member, Message, Role, story};
use netsplit_kit::client::Answer;
use netsplit_kit::kv::{Op, RequestId, Response, Update};
use netsplit_sim::{narrate, ran};
use serde::Serialize;

/// A reply that the primary holds back until enough members have the entry at `index`.
#[derive(Clone, Debug, Serialize)]
pub struct WaitingReply {
    pub origin: RequestId,
    pub index: u64,
    /// The result of a linearizable read, or `None` for a write.
    read: Option<Response>,
}

impl WaitingReply {
    pub fn is_write(&self) -> bool {
        self.read.is_none()
    }
}

impl Member {
    pub fn reply(origin: RequestId, answer: Answer, cx: &mut Context) {
        cx.send(origin.client, Message::ClientReply { origin, answer });
    }

    pub fn on_request(&mut self, origin: RequestId, op: Op, cx: &mut Context) {
        let is_read = op.value.is_none();
        if is_read && (self.is_primary() || cx.config.do_secondaries_serve_reads() && cx.disk.has_data()) {
            return self.on_read(origin, &op.key, cx);
        }
        if self.is_primary() {
            return self.on_write(Update { origin, op }, cx);
        }
        let primary = self.primary(cx.me, cx.disk.term);
        ran!(cx, "redirect");
        match primary {
            Some(primary) => narrate!(cx, story::REDIRECTS, origin.client, primary),
            None => narrate!(cx, story::NO_PRIMARY, origin.client),
        }
        Self::reply(origin, Answer::NotLeader(primary), cx);
    }

    /// A retried write that is already in the oplog isn't applied again, but it too waits for its write concern.
    fn on_write(&mut self, update: Update, cx: &mut Context) {
        let origin = update.origin;
        if self.store.answered(origin).is_none() {
            ran!(cx, "append-write" => story::APPENDS, update.to_string(), cx.disk.oplog.last_index() + 1);
            self.append_as_primary(Some(update), cx);
        }
        self.reply_later(origin, None, cx);
    }

    fn on_read(&mut self, origin: RequestId, key: &str, cx: &mut Context) {
        let value = match cx.config.read_concern {
            ReadConcern::Local => {
                ran!(cx, "read-local");
                self.store.read(key)
            }
            ReadConcern::Majority => {
                ran!(cx, "read-majority");
                cx.disk.read_committed(key)
            }
            ReadConcern::Linearizable => {
                // A deposed primary can't commit the no-op, so it never returns its stale value.
                ran!(cx, "read-linearizable" => story::CONFIRMS, origin.client);
                self.append_as_primary(None, cx);
                return self.reply_later(origin, Some(self.store.read(key)), cx);
            }
        };
        if !self.is_primary() {
            narrate!(cx, story::SECONDARY_READS, origin.client, key, value.as_deref());
        }
        Self::reply(origin, Answer::Done(value), cx);
    }

    fn reply_later(&mut self, origin: RequestId, read: Option<Response>, cx: &mut Context) {
        if let Role::Primary { waiting } = &mut self.role
            && waiting.iter().all(|reply| reply.origin != origin)
        {
            waiting.push(WaitingReply { origin, index: cx.disk.oplog.last_index(), read });
        }
        self.advance_commit_point(cx);
    }

    pub fn send_due_replies(&mut self, cx: &mut Context) {
        while let Some(WaitingReply { origin, index, read }) = self.take_due_reply(cx) {
            if read.is_none() {
                let count = copies(&self.peers, index, cx);
                ran!(cx, "acknowledge" => story::ACKNOWLEDGES, origin.client, count, cx.config.servers);
            }
            Self::reply(origin, Answer::Done(read.flatten()), cx);
        }
    }

    fn take_due_reply(&mut self, cx: &Context) -> Option<WaitingReply> {
        let Role::Primary { waiting } = &mut self.role else { return None };
        let place = waiting.iter().position(|reply| match reply.read {
            Some(_) => reply.index <= cx.disk.commit_point,
            None => copies(&self.peers, reply.index, cx) >= cx.config.copies_needed(),
        })?;
        Some(waiting.remove(place))
    }
}
