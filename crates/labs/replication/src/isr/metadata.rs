//! How clients find the leader: they ask any broker for metadata.

use super::message::Message;
use super::{Context, Timer};
use netsplit_sim::{Micros, NodeId, ran};
use serde::Serialize;

/// A client's cached information about the partition's leader.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Metadata {
    /// The leader, or `None` while the client is looking it up.
    pub leader: Option<NodeId>,
    /// The latest leader epoch that the client has seen.
    pub leader_epoch: u64,
    /// The broker that the client asked most recently.
    pub asked: Option<NodeId>,
    /// When the client learned of the leader, in µs.
    pub learned: Micros,
}

impl Metadata {
    /// Requests metadata from a random broker other than the one asked last time.
    pub fn ask(&mut self, cx: &mut Context) {
        let broker = cx.random_node(cx.config.brokers, self.asked);
        self.leader = None;
        self.asked = Some(broker);
        ran!(cx, "ask-metadata", broker);
        cx.send(broker, Message::Metadata);
        cx.set_timer(Timer::Metadata, cx.config.request_timeout);
    }

    /// Whether the metadata is too old to rely on (`metadata.max.age.ms`).
    pub fn is_old(&self, cx: &Context) -> bool {
        cx.now.abs_diff(self.learned) > cx.config.request_timeout
    }

    /// Handles a metadata response, returning the leader and its epoch if the client was waiting for them.
    /// Schedules a retry if the response names no leader or is from an earlier epoch (KIP-320).
    pub fn on_response(
        &mut self,
        leader: Option<NodeId>,
        leader_epoch: u64,
        cx: &mut Context,
    ) -> Option<(NodeId, u64)> {
        if self.leader.is_some() {
            return None;
        }
        ran!(cx, "on-leader", leader);
        let leader = leader.filter(|_| leader_epoch >= self.leader_epoch);
        let Some(found) = leader else {
            cx.set_timer(Timer::Metadata, cx.config.retry_backoff);
            return None;
        };
        cx.cancel_timer(Timer::Metadata);
        self.leader_epoch = leader_epoch;
        self.leader = leader;
        self.learned = cx.now;
        Some((found, leader_epoch))
    }
}
