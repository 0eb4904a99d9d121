//! A server in the chain.

use super::client::ChainEnds;
use super::message::{Message, Status};
use super::{Context, Timer, master, story};
use netsplit_kit::kv::{Op, RequestId, Store, Update};
use netsplit_sim::{Micros, NodeId, Value, narrate, ran};
use serde::Serialize;
use std::collections::VecDeque;

/// A server's volatile state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Server {
    /// The server's predecessor, or `None` for the head.
    pub predecessor: Option<NodeId>,
    /// The number of the link from the predecessor, or 0 while the server isn't in the chain.
    pub link: u64,
    pub successor: Successor,
    /// Whether the server has caught up since it joined. Until it has, it doesn't act as the tail.
    pub current: bool,
    /// When the server's lease expires, by its own clock.
    pub lease_end: Micros,
    /// The result of applying the whole history.
    pub store: Store,
    /// The length of the history at the last heartbeat. Updates up to this index are resent if they are still
    /// unconfirmed at the next heartbeat.
    pub last_beat: u64,
    /// The number of consecutive heartbeats at which the successor was behind.
    pub repeats: u64,
    /// The number of consecutive heartbeats at which the successor was up to date, but the tail's ack was overdue.
    pub overdue: u64,
    /// The queue of messages that take time to process, with their senders. The front message is being
    /// processed.
    pub work: VecDeque<(NodeId, Message)>,
}

/// A server's record of its successor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Successor {
    /// The successor, or `None` for the tail.
    pub node: Option<NodeId>,
    pub link: u64,
    /// The index of the last update that the successor has confirmed.
    pub has: u64,
    /// Whether the successor has replied over this link yet.
    pub heard: bool,
}

impl Server {
    /// Starts a server. Initially, the servers are chained in name order; a server that restarts has to
    /// rejoin.
    pub fn start(cx: &mut Context) -> Self {
        cx.disk.incarnation += 1;
        let mut server = Server::default();
        for entry in cx.disk.log.from(1) {
            server.store.apply(Some(entry.command.origin), &entry.command.op);
        }
        cx.set_timer(Timer::Heartbeat, cx.config.heartbeat);
        if cx.disk.incarnation > 1 {
            server.report(cx);
            return server;
        }
        let me = u64::from(cx.me.0);
        let servers = cx.config.servers;
        server.predecessor = me.checked_sub(1).map(|before| NodeId(before as u16));
        let after = (me + 1 < servers).then_some(NodeId(cx.me.0 + 1));
        server.successor = Successor { node: after, link: 1, has: 0, heard: true };
        server.link = 1;
        server.current = true;
        server.lease_end = cx.now + cx.config.lease;
        server
    }

    /// Whether this server is the head, which orders the updates.
    pub fn is_head(&self) -> bool {
        self.link > 0 && self.predecessor.is_none()
    }

    /// Whether this server is the tail, which replies to clients.
    pub fn is_tail(&self) -> bool {
        self.link > 0 && self.successor.node.is_none() && self.current
    }

    /// Processes a message immediately, or queues it if processing takes time.
    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        if self.must_queue(&message, cx) {
            self.enqueue(from, message, cx);
        } else {
            self.process(from, message, cx);
        }
    }

    pub(super) fn process(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::ClientRequest { origin, op, passed } => self.on_client_request(origin, op, passed, cx),
            Message::Updates { link, first, stable, entries } => {
                if (self.predecessor, self.link) == (Some(from), link) {
                    self.on_updates(first, stable, entries, cx);
                }
            }
            Message::Ack { link, index, has } => {
                if (self.successor.node, self.successor.link) == (Some(from), link) {
                    self.on_ack(index, has, cx);
                }
            }
            Message::Lease { until, incarnation } => {
                if incarnation == cx.disk.incarnation {
                    ran!(cx, "on-lease", Value::Time(until));
                    self.lease_end = self.lease_end.max(until);
                }
            }
            Message::Predecessor { incarnation, link, node, anew } => {
                if incarnation == cx.disk.incarnation && link > self.link {
                    self.on_predecessor(link, node, anew, cx);
                }
            }
            Message::Successor { incarnation, link, node, has } => {
                if incarnation == cx.disk.incarnation && link > self.successor.link {
                    self.on_successor(Successor { node, link, has, heard: false }, cx);
                }
            }
            Message::Status(_)
            | Message::Where
            | Message::Ends(ChainEnds { .. })
            | Message::ClientReply { .. } => {}
        }
    }

    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Heartbeat => {
                ran!(cx, "heartbeat");
                self.report(cx);
                self.resend_unconfirmed(cx);
                cx.set_timer(Timer::Heartbeat, cx.config.heartbeat);
            }
            Timer::Work => self.on_work_done(cx),
            Timer::Silence(_) | Timer::Retry | Timer::Workload => {}
        }
    }

    /// Sends a heartbeat to the master.
    pub(super) fn report(&self, cx: &mut Context) {
        let incarnation = cx.disk.incarnation;
        let has = cx.disk.log.last_index();
        let before = self.link;
        let after = self.successor.link;
        let current = self.current;
        let status = Status { at: cx.now, incarnation, before, after, has, current };
        cx.send(master(cx.config), Message::Status(status));
    }

    /// Handles a client request. The head accepts updates and the tail answers queries; any other server
    /// forwards the request towards the correct end.
    fn on_client_request(&mut self, origin: RequestId, op: Op, passed: u64, cx: &mut Context) {
        if self.link == 0 {
            return narrate!(cx, story::NOT_IN_CHAIN, op.to_string());
        }
        let next = if op.value.is_some() { self.predecessor } else { self.successor.node };
        match next {
            Some(_) if passed == cx.config.servers => {}
            Some(next) => {
                ran!(cx, "redirect" => story::PASSES_ON, op.to_string(), next);
                cx.send(next, Message::ClientRequest { origin, op, passed: passed + 1 });
            }
            None if op.value.is_some() => self.on_update(Update { origin, op }, cx),
            None => self.on_query(origin, &op, cx),
        }
    }
}
