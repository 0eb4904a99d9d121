//! How Cassandra's drivers choose a coordinator: at random in their own data centre, avoiding nodes that seem down.
//!
//! Source: the manual of Apache Cassandra's Java driver 4, *Load balancing* and *Reconnection*.

use super::Context;
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId};
use serde::Serialize;

/// A driver tries silent nodes again after this many of its timeouts.
const TIMEOUTS_UNTIL_RECONNECTION: u64 = 10;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Driver {
    /// The coordinator for the current request.
    pub coordinator: Option<NodeId>,
    /// The nodes that have left a request unanswered.
    silent: Tally,
    /// When the driver gives those nodes another chance, in µs on its own clock.
    reconnects_at: Micros,
}

impl Driver {
    pub fn choose_coordinator(&mut self, cx: &mut Context) {
        let local = cx.config.coordinators_of(cx.me);
        if cx.now >= self.reconnects_at || local.except(self.silent).is_empty() {
            self.silent = Tally::default();
        }
        let candidates: Vec<NodeId> = local.except(self.silent).iter().collect();
        self.coordinator = cx.random_choice(&candidates).copied();
    }

    pub fn on_silence(&mut self, node: NodeId, cx: &Context) {
        self.silent.add(node);
        self.reconnects_at = cx.now + TIMEOUTS_UNTIL_RECONNECTION * cx.config.client_timeout;
    }
}
