//! How messages are displayed: their labels and fields, named as in the paper.

use crate::zab::{Message, zxid};
use netsplit_kit::client::{Answer, request_fields};
use netsplit_sim::{Epoch, InspectorField, Label, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

/// Wraps an epoch number for display.
pub fn epoch(number: u64) -> Epoch {
    Epoch { word: msg!("epoch"), mark: "E", number }
}

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Notification { .. } => {
                (label!("Notification" => "notification"), MessageRole::Request, Tone::Candidate)
            }
            Message::CEpoch { .. } => (Label::untranslated("CEPOCH"), MessageRole::Request, Tone::Follow),
            Message::NewEpoch { .. } => {
                (Label::untranslated("NEWEPOCH"), MessageRole::Request, Tone::Candidate)
            }
            Message::AckEpoch { .. } => (Label::untranslated("ACK-E"), MessageRole::Reply, Tone::Candidate),
            Message::NewLeader { .. } => (Label::untranslated("NEWLEADER"), MessageRole::Request, Tone::Lead),
            Message::AckLeader { .. } => (Label::untranslated("ACK-LD"), MessageRole::Reply, Tone::Good),
            Message::CommitLeader { .. } => {
                (Label::untranslated("COMMIT-LD"), MessageRole::Request, Tone::Good)
            }
            Message::Propose { .. } => (Label::untranslated("PROPOSE"), MessageRole::Request, Tone::Lead),
            Message::Ack { .. } => (Label::untranslated("ACK"), MessageRole::Reply, Tone::Good),
            Message::Commit { .. } => (Label::untranslated("COMMIT"), MessageRole::Request, Tone::Good),
            Message::Ping { .. } => (Label::untranslated("PING"), MessageRole::Request, Tone::Lead),
            Message::Pong => (Label::untranslated("PONG"), MessageRole::Reply, Tone::Follow),
            Message::Forward { .. } => {
                (label!("Forwarded" => "forwarded"), MessageRole::Request, Tone::Client)
            }
            Message::Sync { .. } => (Label::untranslated("SYNC"), MessageRole::Request, Tone::Client),
            Message::Synced { .. } => {
                (label!("SYNC reply" => "sync reply"), MessageRole::Reply, Tone::Client)
            }
            Message::ClientRequest { .. } => {
                (Label::untranslated("ClientRequest"), MessageRole::Request, Tone::Client)
            }
            Message::ClientReply { answer: Answer::Done(_), .. } => {
                (Label::untranslated("ClientReply"), MessageRole::Reply, Tone::Good)
            }
            Message::ClientReply { .. } => {
                (Label::untranslated("ClientReply"), MessageRole::Rejection, Tone::Bad)
            }
        };
        let routine = match self {
            Message::Ping { .. } | Message::Pong => true,
            // Election and recovery messages are routine as long as there are no transactions to lose.
            Message::Notification { vote, .. } => vote.zxid.counter == 0,
            Message::CEpoch { accepted_epoch } => *accepted_epoch == 0,
            Message::NewEpoch { epoch } => *epoch == 1,
            Message::AckEpoch { history, .. } | Message::NewLeader { history, .. } => {
                history.last_index() == 0
            }
            Message::AckLeader { length, .. } | Message::CommitLeader { length, .. } => *length == 0,
            _ => false,
        };
        MessageStyle { kind, form, tone, routine }
    }

    fn label(&self) -> String {
        match self {
            Message::Notification { vote, .. } => t!("vote {zxid}", zxid = vote.zxid),
            Message::CEpoch { accepted_epoch } => format!("CEPOCH E{accepted_epoch}"),
            Message::NewEpoch { epoch } => format!("NEWEPOCH E{epoch}"),
            Message::AckEpoch { epoch, .. } => format!("ACK-E E{epoch}"),
            Message::NewLeader { epoch, .. } => format!("NEWLEADER E{epoch}"),
            Message::AckLeader { epoch, .. } => format!("ACK-LD E{epoch}"),
            Message::CommitLeader { epoch, .. } => format!("COMMIT-LD E{epoch}"),
            Message::Propose { transaction, .. } => {
                format!("{} {}", transaction.command, zxid(transaction))
            }
            Message::Ack { index, .. } => format!("ACK {index}"),
            Message::Commit { index, .. } => format!("COMMIT {index}"),
            Message::Ping { epoch, .. } => format!("PING E{epoch}"),
            Message::Pong => "PONG".to_owned(),
            Message::Forward { op, .. } | Message::ClientRequest { op, .. } => op.to_string(),
            Message::Sync { .. } => "SYNC".to_owned(),
            Message::Synced { .. } => t!("in sync").to_owned(),
            Message::ClientReply { answer, .. } => answer.label(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let of = |number: &u64| (msg!("epoch"), Value::Epoch(epoch(*number)));
        let length = |length: u64| (msg!("transactions"), Value::from(length));
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Notification { round, vote } => vec![
                (msg!("vote"), vote.leader.into()),
                (msg!("candidate's last zxid"), Value::Text(vote.zxid.to_string())),
                (msg!("round"), (*round).into()),
            ],
            Message::CEpoch { accepted_epoch } => vec![("f.p", Value::Epoch(epoch(*accepted_epoch)))],
            Message::NewEpoch { epoch } | Message::Ping { epoch, .. } => vec![of(epoch)],
            Message::AckEpoch { epoch: agreed, current_epoch, history, .. } => {
                vec![of(agreed), ("f.a", Value::Epoch(epoch(*current_epoch))), length(history.last_index())]
            }
            Message::NewLeader { epoch, history } => vec![of(epoch), length(history.last_index())],
            Message::AckLeader { epoch, length: sent } | Message::CommitLeader { epoch, length: sent } => {
                vec![of(epoch), length(*sent)]
            }
            Message::Propose { index, transaction } => vec![
                (msg!("index"), (*index).into()),
                ("zxid", Value::Text(zxid(transaction).to_string())),
                (msg!("operation"), Value::Text(transaction.command.to_string())),
            ],
            Message::Ack { epoch, index } | Message::Commit { epoch, index } => {
                vec![of(epoch), (msg!("up to index"), (*index).into())]
            }
            Message::Forward { origin, op } => request_fields(*origin, op),
            Message::ClientRequest { origin, op, last_zxid } => {
                [request_fields(*origin, op), vec![(msg!("last zxid"), Value::Text(last_zxid.to_string()))]]
                    .concat()
            }
            Message::Sync { origin } | Message::Synced { origin, .. } => {
                vec![(msg!("client"), origin.client.into())]
            }
            Message::Pong => Vec::new(),
            Message::ClientReply { origin, answer, zxid } => {
                [answer.fields(*origin), vec![("zxid", Value::Text(zxid.to_string()))]].concat()
            }
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
