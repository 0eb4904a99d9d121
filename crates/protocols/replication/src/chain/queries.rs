//! Queries (§3): the tail answers them from its own data. Every server has the tail's updates, and no other
//! update has been acknowledged.
//!
//! That is only safe with one tail at a time. In the paper, a replaced tail has stopped. Here it might only
//! be cut off from the master, so its lease expires before the master replaces it.

use super::message::Message;
use super::server::Server;
use super::{Context, story};
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::narrate;

impl Server {
    /// A query reaches the end of the chain.
    pub(super) fn on_query(&mut self, origin: RequestId, op: &Op, cx: &mut Context) {
        if !self.is_tail() {
            return;
        }
        if cx.config.leased && cx.config.master && cx.now >= self.lease_end {
            return narrate!(cx, story::NO_LEASE, origin.client);
        }
        let response = self.store.read(&op.key);
        narrate!(cx, story::READS, origin.client, &*op.key, response.as_deref());
        cx.send(origin.client, Message::ClientReply { origin, response });
    }
}
