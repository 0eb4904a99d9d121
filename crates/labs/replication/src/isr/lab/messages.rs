//! How messages are displayed. Records are labelled with their values, so that the user can follow a record
//! from node to node.

use crate::isr::{Batch, EpochEnd, Fetch, Message, Partition, Refusal};
use netsplit_sim::{Epoch, InspectorField, Label, MessageRole, MessageStyle, Tone, Value};
use netsplit_text::{msg, t};

/// Wraps a leader epoch number for display.
pub fn leader_epoch(number: u64) -> Epoch {
    Epoch { word: msg!("leader epoch"), mark: "E", number }
}

/// Returns Kafka's error code for a refusal.
fn code(refusal: Refusal) -> &'static str {
    match refusal {
        Refusal::NotLeader => "NOT_LEADER_OR_FOLLOWER",
        Refusal::Fenced => "FENCED_LEADER_EPOCH",
        Refusal::Unknown => "UNKNOWN_LEADER_EPOCH",
        Refusal::NotEnough => "NOT_ENOUGH_REPLICAS",
        Refusal::NotEnoughAfter => "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
        Refusal::Ineligible(_) => "INELIGIBLE_REPLICA",
    }
}

/// Returns a plain-language description of a refusal.
fn why(refusal: Refusal) -> &'static str {
    match refusal {
        Refusal::NotLeader => t!("not the leader"),
        Refusal::Fenced => t!("stale epoch"),
        Refusal::Unknown => t!("unknown epoch"),
        Refusal::NotEnough | Refusal::NotEnoughAfter => t!("not enough replicas"),
        Refusal::Ineligible(_) => t!("replica has restarted"),
    }
}

/// Formats the values of a batch's records, as in `a b c`.
fn values(batch: &Batch) -> String {
    batch.records.iter().map(|entry| &*entry.command.value).collect::<Vec<_>>().join(" ")
}

fn answer<T>(result: &Result<T, Refusal>, tone: Tone) -> (MessageRole, Tone) {
    if result.is_ok() { (MessageRole::Reply, tone) } else { (MessageRole::Rejection, Tone::Bad) }
}

/// Returns the inspector fields for the partition's state.
fn partition_fields(partition: &Partition) -> Vec<(&'static str, Value)> {
    vec![
        ("leader", partition.leader.into()),
        ("leaderEpoch", Value::Epoch(leader_epoch(partition.leader_epoch))),
        ("isr", partition.isr.into()),
        ("elr", partition.elr.into()),
        ("partitionEpoch", partition.partition_epoch.into()),
    ]
}

/// Returns the inspector fields for a response: its error code, or its contents on success.
fn result_fields<T>(
    result: &Result<T, Refusal>,
    fields: impl FnOnce(&T) -> Vec<(&'static str, Value)>,
) -> Vec<(&'static str, Value)> {
    match result {
        Ok(answer) => fields(answer),
        Err(refusal) => vec![("errorCode", code(*refusal).into())],
    }
}

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, (form, tone)) = match self {
            Message::BrokerHeartbeat { .. } => {
                (Label::untranslated("BrokerHeartbeat"), (MessageRole::Request, Tone::Follow))
            }
            Message::LeaderAndIsr { .. } => {
                (Label::untranslated("LeaderAndIsr"), (MessageRole::Request, Tone::Candidate))
            }
            Message::AlterPartition { .. } => {
                (Label::untranslated("AlterPartition"), (MessageRole::Request, Tone::Candidate))
            }
            Message::AlterPartitionResponse { refusal: None, .. } => {
                (Label::untranslated("AlterPartitionResponse"), (MessageRole::Reply, Tone::Candidate))
            }
            Message::AlterPartitionResponse { .. } => {
                (Label::untranslated("AlterPartitionResponse"), (MessageRole::Rejection, Tone::Bad))
            }
            Message::Produce { .. } => (Label::untranslated("Produce"), (MessageRole::Request, Tone::Client)),
            Message::ProduceResponse { result, .. } => {
                (Label::untranslated("ProduceResponse"), answer(result, Tone::Good))
            }
            Message::Fetch(_) => (Label::untranslated("Fetch"), (MessageRole::Request, Tone::Follow)),
            Message::FetchResponse { result, .. } => {
                (Label::untranslated("FetchResponse"), answer(result, Tone::Lead))
            }
            Message::OffsetsForLeaderEpoch { .. } => {
                (Label::untranslated("OffsetsForLeaderEpoch"), (MessageRole::Request, Tone::Follow))
            }
            Message::OffsetsForLeaderEpochResponse { result, .. } => {
                (Label::untranslated("OffsetsForLeaderEpochResponse"), answer(result, Tone::Lead))
            }
            Message::Metadata => (Label::untranslated("Metadata"), (MessageRole::Request, Tone::Client)),
            Message::MetadataResponse { .. } => {
                (Label::untranslated("MetadataResponse"), (MessageRole::Reply, Tone::Client))
            }
        };
        let routine = match self {
            Message::BrokerHeartbeat { partition_epoch, .. } => *partition_epoch > 0,
            Message::LeaderAndIsr { elected, .. } => !elected,
            Message::Fetch(fetch) => fetch.confirms.is_none(),
            Message::FetchResponse { result: Ok(batch), .. } => batch.records.is_empty(),
            Message::Metadata | Message::MetadataResponse { .. } => true,
            _ => false,
        };
        MessageStyle { kind, form, tone, routine }
    }

    fn label(&self) -> String {
        match self {
            Message::LeaderAndIsr {
                partition: Partition { leader: Some(leader), leader_epoch, .. }, ..
            } => {
                t!("b{leader} leads E{epoch}", leader = leader.0 + 1, epoch = leader_epoch)
            }
            Message::LeaderAndIsr { .. } => t!("no leader").to_owned(),
            Message::AlterPartition { isr, .. } => t!("ISR: {isr}", isr = names(*isr)),
            Message::AlterPartitionResponse { refusal: None, partition, .. } => {
                t!("ISR: {isr}", isr = names(partition.isr))
            }
            Message::AlterPartitionResponse { refusal: Some(refusal), .. }
            | Message::FetchResponse { result: Err(refusal), .. }
            | Message::OffsetsForLeaderEpochResponse { result: Err(refusal), .. } => why(*refusal).to_owned(),
            Message::Produce { record, .. } => t!("produce {value}", value = record),
            Message::ProduceResponse { result: Ok(_), record } => t!("{value} acknowledged", value = record),
            Message::ProduceResponse { result: Err(refusal), record } => {
                format!("{record}: {}", why(*refusal))
            }
            Message::Fetch(Fetch { fetch_offset: offset, confirms: Some(value), .. }) => {
                t!("got {value}, fetch offset {offset}", value, offset)
            }
            Message::Fetch(Fetch { fetch_offset, .. }) => t!("fetch offset {offset}", offset = fetch_offset),
            Message::FetchResponse { result: Ok(batch), .. } if batch.records.is_empty() => {
                t!("no new records").to_owned()
            }
            Message::FetchResponse { result: Ok(batch), .. } => values(batch),
            Message::OffsetsForLeaderEpoch { leader_epoch, .. } => {
                t!("end offset of E{epoch}?", epoch = leader_epoch)
            }
            Message::OffsetsForLeaderEpochResponse {
                result: Ok(EpochEnd { leader_epoch: 0, .. }), ..
            } => t!("no such epoch").to_owned(),
            Message::OffsetsForLeaderEpochResponse {
                result: Ok(EpochEnd { leader_epoch, end_offset }),
                ..
            } => t!("E{epoch} ends at {offset}", epoch = leader_epoch, offset = end_offset),
            Message::BrokerHeartbeat { .. } | Message::Metadata | Message::MetadataResponse { .. } => {
                self.style().kind.text().to_owned()
            }
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let epoch = |number: u64| Value::Epoch(leader_epoch(number));
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::BrokerHeartbeat { incarnation, partition_epoch } => {
                vec![("incarnationId", (*incarnation).into()), ("partitionEpoch", (*partition_epoch).into())]
            }
            Message::LeaderAndIsr { partition, .. } => partition_fields(partition),
            Message::AlterPartition { leader_epoch, partition_epoch, isr, joiner } => {
                let mut fields = vec![
                    ("leaderEpoch", epoch(*leader_epoch)),
                    ("newIsr", (*isr).into()),
                    ("partitionEpoch", (*partition_epoch).into()),
                ];
                fields.extend(joiner.map(|joiner| ("brokerEpoch", joiner.incarnation.into())));
                fields
            }
            Message::AlterPartitionResponse { refusal, partition, .. } => {
                let error = refusal.map(|refusal| ("errorCode", Value::from(code(refusal))));
                error.into_iter().chain(partition_fields(partition)).collect()
            }
            Message::Produce { acks, record } => vec![
                ("acks", format!("{acks:?}").to_lowercase().into()),
                (msg!("record"), record.value.to_string().into()),
                ("baseSequence", record.sequence.into()),
            ],
            Message::ProduceResponse { result, .. } => {
                result_fields(result, |offset| vec![("baseOffset", (*offset).into())])
            }
            Message::Fetch(fetch) => {
                let mut fields = vec![
                    ("currentLeaderEpoch", epoch(fetch.current_leader_epoch)),
                    ("fetchOffset", fetch.fetch_offset.into()),
                ];
                fields.extend((fetch.incarnation > 0).then(|| ("replicaEpoch", fetch.incarnation.into())));
                fields
            }
            Message::FetchResponse { result, .. } => result_fields(result, |batch| {
                vec![("highWatermark", batch.high_watermark.into()), (msg!("records"), values(batch).into())]
            }),
            Message::OffsetsForLeaderEpoch { current_leader_epoch, leader_epoch, .. } => {
                vec![
                    ("currentLeaderEpoch", epoch(*current_leader_epoch)),
                    ("leaderEpoch", epoch(*leader_epoch)),
                ]
            }
            Message::OffsetsForLeaderEpochResponse { result, .. } => result_fields(result, |end| {
                vec![("leaderEpoch", epoch(end.leader_epoch)), ("endOffset", end.end_offset.into())]
            }),
            Message::Metadata => Vec::new(),
            Message::MetadataResponse { leader, leader_epoch } => {
                vec![("leader", (*leader).into()), ("leaderEpoch", epoch(*leader_epoch))]
            }
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}

/// Formats a set of brokers by name, as in `b1 b3`.
fn names(brokers: netsplit_kit::quorum::Tally) -> String {
    brokers.iter().map(|broker| format!("b{}", broker.0 + 1)).collect::<Vec<_>>().join(" ")
}
