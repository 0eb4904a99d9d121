//! Heartbeats, and SWIM's probes.

use super::dissemination::Update;
use netsplit_sim::NodeId;
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// A sign of life.
    Heartbeat {
        /// The heartbeat's sequence number.
        nth: u32,
    },
    /// SWIM: asks for an ack.
    Ping {
        /// The probe's sequence number.
        serial: u32,
        /// For an indirect probe, the member that started the probe.
        behalf: Option<NodeId>,
        /// Piggybacked updates.
        news: Vec<Update>,
    },
    /// SWIM: asks the receiver to ping the target and pass the ack back.
    PingReq {
        /// The probe's sequence number.
        serial: u32,
        target: NodeId,
        /// Piggybacked updates.
        news: Vec<Update>,
    },
    /// SWIM: the reply to a ping.
    Ack {
        /// The probe's sequence number.
        serial: u32,
        /// The member that was pinged.
        of: NodeId,
        /// For an indirect probe, the member that started the probe.
        behalf: Option<NodeId>,
        /// Piggybacked updates.
        news: Vec<Update>,
    },
}
