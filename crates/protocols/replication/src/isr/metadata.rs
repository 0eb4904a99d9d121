//! How clients find the leader: they ask any broker for metadata.

use super::message::Message;
use super::{Context, Timer};
use netsplit_sim::{Micros, NodeId};
use serde::Serialize;

/// What a client knows of the partition.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Metadata {
    /// The leader; none while it looks for it.
    pub leader: Option<NodeId>,
    /// The latest epoch that it has heard of.
    pub leader_epoch: u64,
    /// The broker that it asked last.
    pub asked: Option<NodeId>,
    /// When it learned of the leader, µs.
    pub learned: Micros,
}

impl Metadata {
    /// Asks a different broker from last time.
    pub fn ask(&mut self, cx: &mut Context) {
        let broker = cx.random_node(cx.config.brokers, self.asked);
        (self.leader, self.asked) = (None, Some(broker));
        cx.send(broker, Message::Metadata);
        cx.set_timer(Timer::Metadata, cx.config.request_timeout);
    }

    /// Whether the metadata is too old to rely on (`metadata.max.age.ms`).
    pub fn is_old(&self, cx: &Context) -> bool {
        cx.now.abs_diff(self.learned) > cx.config.request_timeout
    }

    /// Returns the leader and its epoch if the client was waiting for them. A response without a leader, or
    /// from an earlier epoch (KIP-320), leads to a retry.
    pub fn on_response(
        &mut self,
        leader: Option<NodeId>,
        leader_epoch: u64,
        cx: &mut Context,
    ) -> Option<(NodeId, u64)> {
        if self.leader.is_some() {
            return None;
        }
        let leader = leader.filter(|_| leader_epoch >= self.leader_epoch);
        let Some(found) = leader else {
            cx.set_timer(Timer::Metadata, cx.config.retry_backoff);
            return None;
        };
        cx.cancel_timer(Timer::Metadata);
        (self.leader, self.leader_epoch, self.learned) = (leader, leader_epoch, cx.now);
        Some((found, leader_epoch))
    }
}
