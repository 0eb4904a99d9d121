//! Queries (§3): the tail answers them from its own data. Every server has all the updates that the tail has,
//! and only those updates have been acknowledged.
//!
//! This is safe only if there is one tail at a time. The paper assumes that a replaced tail has stopped. Here
//! it might only be cut off from the master, so the master waits for the tail's lease to expire before
//! replacing it.

use super::message::Message;
use super::server::Server;
use super::{Context, story};
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::ran;

impl Server {
    /// Handles a query that has reached the end of the chain.
    pub(super) fn on_query(&mut self, origin: RequestId, op: &Op, cx: &mut Context) {
        if !self.is_tail() {
            return;
        }
        if cx.config.leased && cx.config.master && cx.now >= self.lease_end {
            return ran!(cx, "no-lease" => story::NO_LEASE, origin.client);
        }
        let response = self.store.read(&op.key);
        ran!(cx, "read", response.as_deref() => story::READS, origin.client, &*op.key, response.as_deref());
        cx.send(origin.client, Message::ClientReply { origin, response });
    }
}
