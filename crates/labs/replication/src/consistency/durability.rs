//! Checks that some server still has each write that was acknowledged or read.

use super::message::Message;
use super::server::is_ready;
use super::{SharedMemory, Update, story};
use crate::held_back::{BLOCKED, recoverable};
use crate::losses::on_no_server;
use crate::write_order::WriteOrderMonitor;
use netsplit_kit::durability::{Copies, DurabilityMonitor, Durable, Loss};
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::{MonitorContext, NodeId, NodeState, PropertyReport, sentence};
use std::cell::{LazyCell, OnceCell};
use std::rc::Rc;

type Seen<'a> = MonitorContext<'a, SharedMemory>;

#[derive(Clone, Debug)]
struct Acknowledged {
    /// The writer, or a client that has read the write.
    client: NodeId,
    origin: RequestId,
    op: Op,
    /// The write's update, if that exists already.
    update: Option<Rc<Update>>,
}

impl Durable for Acknowledged {
    const IS_NARRATED: bool = false;

    fn loss(&self, _: NodeId) -> Loss {
        on_no_server(self.client, self.op.to_string())
    }
}

/// A write that was acknowledged on its way to the sequencer. That needs a rule to be off.
#[derive(Clone, Debug)]
struct Unnumbered {
    origin: RequestId,
    op: Op,
}

impl Durable for Unnumbered {
    const IS_NARRATED: bool = false;

    fn loss(&self, _: NodeId) -> Loss {
        let line = sentence!(story::NEVER_ORDERED, self.origin.client, self.op.to_string());
        Loss { nodes: vec![self.origin.client], line }
    }
}

#[derive(Clone, Debug, Default)]
pub struct Durability {
    pub order: WriteOrderMonitor,
    writes: DurabilityMonitor<Acknowledged>,
    unnumbered: DurabilityMonitor<Unnumbered>,
    /// Whether a write has been reported that can never be applied.
    has_blocked_write: bool,
}

impl Durability {
    pub fn on_acknowledged(&mut self, origin: RequestId, op: Op, update: Option<&Rc<Update>>) {
        self.writes.release(|old| {
            let is_outranked = |old: &Rc<Update>| update.is_some_and(|new| old.rank() <= new.rank());
            old.op.key == op.key && old.update.as_ref().is_none_or(is_outranked)
        });
        if update.is_none() {
            self.unnumbered.watch(Unnumbered { origin, op: op.clone() });
        }
        self.writes.watch(Acknowledged { client: origin.client, origin, op, update: update.cloned() });
    }

    pub fn on_read(&mut self, client: NodeId, found: &Rc<Update>) {
        let covers = |other: &Rc<Update>| {
            other.op.key == found.op.key && (other.dot == found.dot || replaces(other, found))
        };
        if !self.writes.items().any(|write| write.update.as_ref().is_some_and(covers)) {
            let origin = found.origin;
            let op = found.op.clone();
            self.writes.watch(Acknowledged { client, origin, op, update: Some(found.clone()) });
        }
    }

    pub fn on_created(&mut self, update: &Rc<Update>) {
        self.unnumbered.release(|write| write.origin == update.origin);
        if self.writes.items().any(|write| write.origin == update.origin && write.update.is_none()) {
            self.on_acknowledged(update.origin, update.op.clone(), Some(update));
        }
    }

    pub fn check(&mut self, seen: &Seen, property: usize, report: &mut PropertyReport) {
        if self.has_blocked_write {
            return;
        }
        if seen.nodes[seen.node.index()].state.is_none() {
            self.writes.unsettle();
        }

        let recoverable = LazyCell::new(|| {
            recoverable(
                seen.nodes.iter().map(|node| &node.disk.known),
                pending(seen).map(|update| (update.dot, update)),
                |update, known| is_ready(update, known, seen.config),
            )
        });
        let blocked = OnceCell::new();
        let is_pending = |write: &Acknowledged| {
            let mut copies = pending(seen).filter(|update| update.origin == write.origin).peekable();
            let exists = copies.peek().is_some();
            if exists && !copies.any(|update| recoverable.contains(update.dot)) {
                blocked.get_or_init(|| (write.client, write.op.to_string()));
            }
            exists
        };
        let find = |write: &Acknowledged| {
            let is_stored = |update| seen.nodes.iter().any(|node| accounts_for(node, update));
            Copies::from(write.update.as_ref().is_some_and(is_stored))
                .or_in_flight(seen, |message| {
                    !matches!(message, Message::Updates(_)) && carries(message, write.origin)
                })
                .or_transient(|| is_pending(write))
        };

        self.writes.check(seen.node, find, property, report);
        if !self.writes.has_lost()
            && let Some((client, write)) = blocked.into_inner()
        {
            self.has_blocked_write = true;
            report.add_violation(property, &[client], sentence!(BLOCKED, client, write));
        }
    }

    /// Checks that every acknowledged write can still get its place in the sequencer's order.
    pub fn check_unnumbered(&mut self, seen: &Seen, property: usize, report: &mut PropertyReport) {
        let find =
            |write: &Unnumbered| Copies::Gone.or_in_flight(seen, |message| carries(message, write.origin));
        self.unnumbered.check(seen.node, find, property, report);
    }
}

fn carries(message: &Message, write: RequestId) -> bool {
    match message {
        Message::Order { origin, .. } | Message::ClientRequest { origin, .. } => *origin == write,
        Message::Updates(updates) => updates.iter().any(|update| update.origin == write),
        Message::Have(_) | Message::ClientReply(_) => false,
    }
}

/// A place in the sequencer's order settles which write is later. A higher timestamp alone doesn't.
fn replaces(new: &Update, old: &Update) -> bool {
    new.rank() > old.rank() && (new.stamp == 0 || new.past.contains(old.dot))
}

/// Whether a node has applied `write`, or has a retry of it or a write that replaces it.
fn accounts_for(node: &NodeState<SharedMemory>, write: &Rc<Update>) -> bool {
    let stored = node.disk.store.get(&write.op.key);
    node.disk.known.contains(write.dot)
        || stored.is_some_and(|stored| stored.origin == write.origin || replaces(stored, write))
}

/// Returns the updates that are held back or in flight.
fn pending<'a>(seen: &'a Seen) -> impl Iterator<Item = &'a Rc<Update>> {
    let held_back = seen.nodes.iter().filter_map(|node| match &node.state {
        Some(SharedMemory::Server(server)) => Some(&server.early),
        _ => None,
    });
    let in_flight = seen.in_flight().filter_map(|message| match message {
        Message::Updates(updates) => Some(updates),
        _ => None,
    });
    held_back.chain(in_flight).flatten()
}
