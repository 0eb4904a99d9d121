//! The messages, named as in Kafka's protocol.

use super::disk::{Entry, Record};
use super::epochs::EpochEnd;
use super::parameters::Acks;
use super::partition::Partition;
use netsplit_kit::quorum::Tally;
use netsplit_sim::NodeId;
use serde::Serialize;
use std::rc::Rc;

/// Why a broker refuses something: Kafka's error codes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Refusal {
    /// `NOT_LEADER_OR_FOLLOWER`.
    NotLeader,
    /// `FENCED_LEADER_EPOCH`: a later epoch has begun than the one that the request names.
    Fenced,
    /// `UNKNOWN_LEADER_EPOCH`: the broker has not heard of that epoch yet.
    Unknown,
    /// `NOT_ENOUGH_REPLICAS`: fewer are in sync than `min.insync.replicas`.
    NotEnough,
    /// `NOT_ENOUGH_REPLICAS_AFTER_APPEND`: the same, but the record is in the log by now.
    NotEnoughAfter,
    /// `INELIGIBLE_REPLICA`: this replica has restarted since it caught up.
    Ineligible(Joiner),
}

/// A replica that a leader wants to add to the ISR.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Joiner {
    /// The replica.
    pub broker: NodeId,
    /// The incarnation that has caught up.
    pub incarnation: u32,
}

/// Asks a leader for records.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Fetch {
    /// The number of the request; its answer has the same.
    pub correlation_id: u32,
    /// The epoch of the leader that it is meant for.
    pub current_leader_epoch: u64,
    /// A follower's incarnation, which stands for Kafka's broker epoch (KIP-903); 0 from a consumer.
    pub incarnation: u32,
    /// From which offset on. So a follower also says that it has everything before it.
    pub fetch_offset: u64,
    /// The record that the fetcher has just stored. It's only used in the message's label.
    #[serde(skip)]
    pub confirms: Option<Rc<str>>,
}

/// The contents of a fetch response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Batch {
    /// The leader's high watermark.
    pub high_watermark: u64,
    /// Records, with the epochs in which they were appended.
    pub records: Vec<Entry>,
}

/// A message.
#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// A broker is still running.
    BrokerHeartbeat {
        /// Its incarnation.
        incarnation: u32,
        /// The latest partition epoch that it has seen since it started.
        partition_epoch: u64,
    },
    /// The controller sends the partition's state.
    LeaderAndIsr {
        /// The incarnation of the broker that this is meant for.
        incarnation: u32,
        /// The state of the partition.
        partition: Partition,
        /// Whether the leader has changed. It only affects how the message is drawn.
        #[serde(skip)]
        elected: bool,
    },
    /// A leader asks to change the ISR.
    AlterPartition {
        /// Its epoch.
        leader_epoch: u64,
        /// The state that it wants to change.
        partition_epoch: u64,
        /// The new ISR.
        isr: Tally,
        /// The new member, if the ISR expands.
        joiner: Option<Joiner>,
    },
    /// The controller's decision, with the current state.
    AlterPartitionResponse {
        /// The error, if the change was refused.
        refusal: Option<Refusal>,
        /// The incarnation of the broker that this is meant for.
        incarnation: u32,
        /// The state of the partition.
        partition: Partition,
    },
    /// A producer's record.
    Produce {
        /// Which replicas the producer waits for.
        acks: Acks,
        /// The record.
        record: Record,
    },
    /// The response to a produce request.
    ProduceResponse {
        /// Which record. (Kafka's answer has the number of the request instead.)
        record: Record,
        /// Its offset.
        result: Result<u64, Refusal>,
    },
    /// Asks for records.
    Fetch(Fetch),
    /// The response to a fetch request.
    FetchResponse {
        /// The request's number.
        correlation_id: u32,
        /// The records.
        result: Result<Batch, Refusal>,
    },
    /// Asks where an epoch ends in the leader's log.
    OffsetsForLeaderEpoch {
        /// The number of the request.
        correlation_id: u32,
        /// The epoch of the leader that it is meant for.
        current_leader_epoch: u64,
        /// The last epoch in the sender's log.
        leader_epoch: u64,
    },
    /// The response to that request.
    OffsetsForLeaderEpochResponse {
        /// The request's number.
        correlation_id: u32,
        /// Where the epoch ends.
        result: Result<EpochEnd, Refusal>,
    },
    /// A client asks any broker who leads.
    Metadata,
    /// The leader, as far as that broker knows.
    MetadataResponse {
        /// The leader.
        leader: Option<NodeId>,
        /// Its epoch.
        leader_epoch: u64,
    },
}
