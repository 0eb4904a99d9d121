//! A server, which is the primary, a backup or a candidate.

use super::message::Message;
use super::primary::Primary;
use super::take_over::Candidate;
use super::{Context, Timer, backup, story};
use netsplit_kit::client::Answer;
use netsplit_kit::kv::{Op, RequestId, Store};
use netsplit_sim::{NodeId, narrate, ran};
use serde::Serialize;
use std::collections::VecDeque;

/// A server's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Server {
    pub role: Role,
    /// The primary, as far as this server knows.
    pub primary: Option<NodeId>,
    /// The data that reads see.
    pub store: Store,
    /// The index of the last update that has been applied to `store`.
    pub applied: u64,
    /// The queue of messages that take time to process, with their senders. The message at the front is being
    /// processed.
    pub work: VecDeque<(NodeId, Message)>,
}

#[derive(Clone, Debug, Serialize)]
pub enum Role {
    /// A backup, which copies the primary's updates.
    Backup,
    /// A candidate, which is collecting logs in order to become the primary.
    Candidate(Candidate),
    /// The primary, which orders the updates.
    Primary(Primary),
}

impl Server {
    /// Starts or restarts a server. n1 is the first primary; a server that restarts is a backup, unless it has
    /// no stable storage.
    pub fn start(cx: &mut Context) -> Self {
        if !cx.config.stable && cx.disk.view > 0 {
            *cx.disk = super::Disk::default();
            narrate!(cx, story::FORGETS);
        }
        let mut server = Server {
            role: Role::Backup,
            primary: None,
            store: Store::default(),
            applied: 0,
            work: VecDeque::new(),
        };
        server.apply_log(cx);
        if cx.disk.view == 0 {
            cx.disk.view = 1;
            cx.disk.copied = 1;
            server.primary = Some(NodeId(0));
            if cx.me == NodeId(0) {
                server.become_primary(cx);
                return server;
            }
        } else {
            ran!(cx, "recover", cx.disk.view);
        }
        server.set_primary_timer(cx);
        server
    }

    pub fn others(cx: &Context) -> impl Iterator<Item = NodeId> + use<> {
        let me = cx.me;
        (0..cx.config.servers).map(|place| NodeId(place as u16)).filter(move |other| *other != me)
    }

    /// Processes a message immediately, or queues it if it needs processing time or must wait behind other
    /// work.
    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        if self.must_queue(&message, cx) {
            self.enqueue(from, message, cx);
        } else {
            self.process(from, message, cx);
        }
    }

    pub(super) fn process(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::ClientRequest { origin, op } => self.on_client_request(origin, op, cx),
            Message::ClientReply { .. } => {}
            Message::Refusal { view } => self.on_refusal(view, cx),
            Message::TakeOver { view } => self.on_take_over(from, view, cx),
            Message::State(state) => self.on_state(from, state, cx),
            Message::Copied { view, index } => self.on_copied(from, view, index, cx),
            Message::Missed { view } => self.on_missed(from, view, cx),
            Message::Copy { view, index, entry } => {
                if self.accepts_primary(from, view, cx) {
                    backup::copy(self, from, index, entry, cx);
                }
            }
            Message::Heartbeat { view } => {
                // The primary still believes that a wiped backup is up to date.
                if self.accepts_primary(from, view, cx) && cx.disk.copied == 0 {
                    ran!(cx, "wiped");
                    cx.send(from, Message::Missed { view });
                }
            }
        }
    }

    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Timeout => self.on_timeout(cx),
            Timer::Heartbeat => self.on_heartbeat(cx),
            Timer::Fallback => self.commit(cx),
            Timer::Work => self.on_work_done(cx),
            Timer::Retry | Timer::Workload => {}
        }
    }

    /// Returns whether this server executes `op` itself, rather than redirecting the client.
    pub(super) fn serves(&self, op: &Op, cx: &Context) -> bool {
        matches!(self.role, Role::Primary(_)) || op.value.is_none() && cx.config.reads_anywhere()
    }

    fn on_client_request(&mut self, origin: RequestId, op: Op, cx: &mut Context) {
        let client = origin.client;
        if self.serves(&op, cx) {
            return match op.value {
                Some(_) => self.on_update(origin, op, cx),
                None => self.on_read(origin, op.key, cx),
            };
        }
        ran!(cx, "redirect", self.primary);
        match self.primary {
            Some(primary) => narrate!(cx, story::REDIRECTS, client, primary),
            None => narrate!(cx, story::NO_PRIMARY, client),
        }
        cx.send(
            client,
            Message::ClientReply { origin, answer: Answer::NotLeader(self.primary), source: None },
        );
    }
}
