//! Sequential consistency and linearizability by atomic broadcast: a sequencer numbers the updates, and every server
//! applies them in that order.
//!
//! Attiya and Welch 1994, §3.1, with fast reads: a read returns the local value immediately. A write is broadcast, and
//! acknowledged once the client's server has applied it. For linearizability, reads are broadcast too.

use super::message::Message;
use super::server::{Server, acknowledge, apply_update, broadcast, is_written, read};
use super::update::Update;
use super::{Config, Context, Promise, story};
use crate::replica_ids::replica_id;
use netsplit_kit::dotted_versions::{Dot, VersionSet};
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::{NodeId, Value, narrate, ran};
use std::rc::Rc;

/// The server that numbers the updates.
pub const SEQUENCER: NodeId = NodeId(0);

impl Server {
    /// Answers a read locally if the model allows it, and sends everything else to the sequencer.
    pub(super) fn on_ordered_request(&mut self, origin: RequestId, op: Op, cx: &mut Context) {
        let writes = op.value.is_some();
        let in_turn = writes || (cx.config.promise == Promise::Linearizable && cx.config.reads_in_turn);
        if !in_turn {
            return read(origin, &op.key, cx);
        }
        if writes && is_written(origin, cx) {
            ran!(cx, "duplicate");
            return acknowledge(origin, cx);
        }
        if writes {
            ran!(cx, "wait");
            ran!(cx, "order", op.to_string());
        } else {
            ran!(cx, "read", Value::None);
        }
        if writes && !cx.config.wait_for_turn {
            acknowledge(origin, cx);
        } else {
            self.waiting.insert(origin.client, origin);
        }
        if cx.me == SEQUENCER {
            self.assign_number(origin, op, cx);
        } else {
            narrate!(cx, story::ASKS_FOR_TURN, op.to_string(), SEQUENCER);
            cx.send(SEQUENCER, Message::Order { origin, op });
        }
    }

    /// Gives an update the next sequence number and broadcasts it. Runs at the sequencer.
    pub(super) fn assign_number(&mut self, origin: RequestId, op: Op, cx: &mut Context) {
        if op.value.is_some() && is_written(origin, cx) {
            return;
        }
        ran!(cx, "on-order", op.to_string());
        cx.disk.made += 1;
        let dot = Dot { node: replica_id(cx.me, cx.disk.wipes), count: cx.disk.made };
        ran!(cx, "number", dot.count => story::NUMBERS, op.to_string(), dot.count);
        let update = Rc::new(Update { origin, op, dot, past: VersionSet::default(), stamp: 0, made: cx.now });
        broadcast(&update, cx);
        apply_update(self, &update, cx);
    }
}

/// Whether all updates with smaller numbers have been applied.
pub fn is_next(update: &Update, known: &VersionSet, config: &Config) -> bool {
    let Dot { node, count } = update.dot;
    !config.in_order || count == 1 || known.contains_all_up_to(Dot { node, count: count - 1 })
}
