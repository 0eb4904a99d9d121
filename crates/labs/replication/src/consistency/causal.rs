//! Causal and eventual consistency: a server replies on its own and informs the others afterwards.
//!
//! Ahamad et al. 1995, §4: a write takes effect locally and is broadcast with its dependencies, which are all
//! the updates that its server had applied. The other servers apply the write only after its dependencies.
//! Without that condition, the store is only eventually consistent.

use super::server::{Server, acknowledge, apply_update, broadcast, is_written, read};
use super::update::Update;
use super::{Config, Context, Promise, story};
use crate::replica_ids::{replica_id, vector};
use netsplit_kit::dotted_versions::{Dot, VersionSet};
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::{Value, narrate, ran};
use std::rc::Rc;

impl Server {
    /// Executes a request without waiting for any other server.
    pub(super) fn on_local_request(&mut self, origin: RequestId, op: Op, cx: &mut Context) {
        if op.value.is_none() {
            return read(origin, &op.key, cx);
        }
        ran!(cx, "check-retry");
        if !is_written(origin, cx) {
            narrate!(cx, story::ACCEPTS, op.to_string(), origin.client);
            cx.disk.made += 1;
            let dot = Dot { node: replica_id(cx.me, cx.disk.wipes), count: cx.disk.made };
            // The timestamp is later than that of every update seen here (Lamport 1978), even if this
            // server's clock is slow.
            let stamp = cx.timestamp.max(cx.disk.latest + 1);
            let past = cx.disk.known.clone();
            ran!(cx, "past", vector(&past));
            ran!(cx, "stamp", Value::Time(cx.timestamp), Value::Time(cx.disk.latest));
            let update = Rc::new(Update { origin, op, dot, past, stamp, made: cx.now });
            broadcast(&update, cx);
            apply_update(self, &update, cx);
        }
        ran!(cx, "acknowledge");
        acknowledge(origin, cx);
    }
}

/// Whether all of a write's dependencies have been applied.
pub fn has_causes(update: &Update, known: &VersionSet, config: &Config) -> bool {
    config.promise != Promise::Causal || !config.causes_first || known.covers(&update.past)
}

/// Last write wins: whether a write replaces the stored one. Every replica decides the same way.
pub fn is_later(update: &Update, stored: &Update, cx: &Context) -> bool {
    !cx.config.latest_stays || update.rank() > stored.rank()
}
