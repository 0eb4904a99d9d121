//! The messages, named as in Kafka's protocol.

use super::disk::{Entry, Record};
use super::epochs::EpochEnd;
use super::parameters::Acks;
use super::partition::Partition;
use netsplit_kit::quorum::Tally;
use netsplit_sim::NodeId;
use serde::Serialize;
use std::rc::Rc;

/// The reason why a request was refused. Each variant corresponds to a Kafka error code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Refusal {
    /// `NOT_LEADER_OR_FOLLOWER`: the broker isn't the leader.
    NotLeader,
    /// `FENCED_LEADER_EPOCH`: the request's epoch is out of date.
    Fenced,
    /// `UNKNOWN_LEADER_EPOCH`: the request's epoch is newer than any that the broker has seen.
    Unknown,
    /// `NOT_ENOUGH_REPLICAS`: fewer than `min.insync.replicas` replicas are in sync.
    NotEnough,
    /// `NOT_ENOUGH_REPLICAS_AFTER_APPEND`: too few replicas are in sync, but the record has already been
    /// appended.
    NotEnoughAfter,
    /// `INELIGIBLE_REPLICA`: this replica has restarted since it caught up.
    Ineligible(Joiner),
}

/// A replica that a leader wants to add to the ISR.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Joiner {
    pub broker: NodeId,
    /// The incarnation that has caught up.
    pub incarnation: u32,
}

/// A request for records from the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Fetch {
    /// The request's id, which the response echoes.
    pub correlation_id: u32,
    /// The epoch that the sender believes the leader to be in.
    pub current_leader_epoch: u64,
    /// The follower's incarnation, equivalent to Kafka's broker epoch (KIP-903), or 0 for a consumer.
    pub incarnation: u32,
    /// The first offset to fetch. By asking for it, a follower confirms that it has all earlier records.
    pub fetch_offset: u64,
    /// The record that the fetcher has just stored. It's only used in the message's label.
    #[serde(skip)]
    pub confirms: Option<Rc<str>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Batch {
    /// The leader's high watermark.
    pub high_watermark: u64,
    /// Records, with the epochs in which they were appended.
    pub records: Vec<Entry>,
}

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    BrokerHeartbeat {
        incarnation: u32,
        /// The latest partition epoch that the broker has seen since it started.
        partition_epoch: u64,
    },
    /// The controller sends the partition's state.
    LeaderAndIsr {
        /// The incarnation of the broker that this message is meant for.
        incarnation: u32,
        partition: Partition,
        /// Whether the leader has changed. This only affects how the message is drawn.
        #[serde(skip)]
        elected: bool,
    },
    /// A leader asks to change the ISR.
    AlterPartition {
        /// The sender's leader epoch.
        leader_epoch: u64,
        /// The partition epoch on which the change is based.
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
        /// The incarnation of the broker that this message is meant for.
        incarnation: u32,
        partition: Partition,
    },
    /// A producer's request to append a record.
    Produce {
        /// Which replicas the producer waits for.
        acks: Acks,
        record: Record,
    },
    ProduceResponse {
        /// The record that this response is for. Kafka's response carries the request's id instead.
        record: Record,
        /// The record's offset, or the reason for refusing it.
        result: Result<u64, Refusal>,
    },
    Fetch(Fetch),
    FetchResponse {
        correlation_id: u32,
        /// The fetched records, or the reason for refusing the request.
        result: Result<Batch, Refusal>,
    },
    /// Asks where an epoch ends in the leader's log.
    OffsetsForLeaderEpoch {
        /// The request's id, which the response echoes.
        correlation_id: u32,
        /// The epoch that the sender believes the leader to be in.
        current_leader_epoch: u64,
        /// The last epoch in the sender's log.
        leader_epoch: u64,
    },
    OffsetsForLeaderEpochResponse {
        correlation_id: u32,
        /// Where the epoch ends, or the reason for refusing the request.
        result: Result<EpochEnd, Refusal>,
    },
    /// A client asks any broker for the current leader.
    Metadata,
    /// A broker's response to `Metadata`, which might be out of date.
    MetadataResponse {
        /// The leader, if the broker knows of one.
        leader: Option<NodeId>,
        leader_epoch: u64,
    },
}
