//! Cassandra's nodes keep track of which others are up, so a coordinator refuses a request that can't get its quorum.
//!
//! Cassandra spreads its heartbeats by gossip and adapts its timeout. Here, they go to every node, and the timeout is
//! fixed. Source: Apache Cassandra 5.0's documentation, *Architecture: Dynamo*.

use super::cassandra::OpKind;
use super::message::{Answer, Message, RequestId};
use super::parameters::Product;
use super::partitioning::range_of;
use super::replica::Replica;
use super::replication::ring_from;
use super::{Config, Context, Timer, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, narrate};

/// A node counts as down once it has missed more heartbeats than this.
const MISSED_MAX: u64 = 3;

impl Config {
    /// Returns the longest time that nodes take to notice a crash, in µs. It is 0 if they don't try to.
    pub fn detection_time(&self) -> Micros {
        if self.like == Product::Cassandra { (MISSED_MAX + 1) * self.patience } else { 0 }
    }
}

impl Replica {
    pub(super) fn send_heartbeats(&mut self, cx: &mut Context) {
        if cx.config.like != Product::Cassandra {
            return;
        }
        for other in ring_from(cx.me, cx.config).skip(1) {
            cx.send(other, Message::Heartbeat);
            *self.missed_heartbeats.get_or_insert_default(other) += 1;
        }
        cx.set_timer(Timer::Heartbeat, cx.config.patience);
    }

    pub(super) fn on_heartbeat(&mut self, from: NodeId) {
        self.missed_heartbeats.insert(from, 0);
    }

    /// Refuses a request if too few replicas are known to be up, and returns whether it has done so.
    pub(super) fn refuses(&self, kind: OpKind, origin: RequestId, key: &str, cx: &mut Context) -> bool {
        if cx.config.like != Product::Cassandra {
            return false;
        }
        let is_up = |node: &NodeId| self.missed_heartbeats.get(node).is_none_or(|count| *count <= MISSED_MAX);
        let up = ring_from(cx.me, cx.config).filter(is_up).fold(Tally::default(), Tally::with);
        if cx.config.requirement(kind, range_of(key, cx.config), cx.me).is_met_by(up) {
            return false;
        }
        narrate!(cx, story::UNAVAILABLE, key, origin.client);
        cx.send(origin.client, Message::Answer { origin, result: Answer::Unavailable });
        true
    }
}
