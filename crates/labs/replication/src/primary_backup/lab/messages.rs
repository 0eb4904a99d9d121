//! How messages are drawn and inspected.

use crate::primary_backup::{Message, State, view as epoch};
use netsplit_kit::client::{Answer, request_fields};
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Copy { .. } => (label!("Copy"), MessageRole::Request, Tone::Lead),
            Message::Copied { .. } => (label!("Copied"), MessageRole::Reply, Tone::Good),
            Message::Heartbeat { .. } => (label!("Heartbeat"), MessageRole::Request, Tone::Lead),
            Message::Missed { .. } => (label!("Missed" => "GetState"), MessageRole::Request, Tone::Follow),
            Message::TakeOver { .. } => {
                (label!("TakeOver" => "ViewChange"), MessageRole::Request, Tone::Candidate)
            }
            Message::State(_) => (label!("State"), MessageRole::Reply, Tone::Candidate),
            Message::Refusal { .. } => (label!("Refusal"), MessageRole::Rejection, Tone::Bad),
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
        MessageStyle { kind, form, tone, routine: matches!(self, Message::Heartbeat { .. }) }
    }

    fn label(&self) -> String {
        match self {
            Message::Copy { entry, .. } => entry.command.to_string(),
            Message::Copied { index, .. } => t!("up to {index}", index),
            Message::Heartbeat { .. } => t!("I'm alive").to_owned(),
            Message::Missed { .. } => t!("What have I missed?").to_owned(),
            Message::TakeOver { .. } => t!("send me your log").to_owned(),
            Message::State(State { log, .. }) => t!("log up to {index}", index = log.last_index()),
            Message::Refusal { .. } => t!("this view is over").to_owned(),
            Message::ClientRequest { op, .. } => op.to_string(),
            Message::ClientReply { answer: Answer::NotLeader(Some(_)), .. } => {
                t!("ask the primary").to_owned()
            }
            Message::ClientReply { answer: Answer::NotLeader(None), .. } => t!("no primary known").to_owned(),
            Message::ClientReply { answer, .. } => answer.label(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let view = |number: u64| (msg!("view"), Value::Epoch(epoch(number)));
        let index = |index: u64| (msg!("index"), Value::from(index));
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Copy { view: of, index: at, entry } => {
                vec![view(*of), index(*at), (msg!("operation"), Value::Text(entry.command.to_string()))]
            }
            Message::Copied { view: of, index: at } => vec![view(*of), index(*at)],
            Message::Heartbeat { view: of }
            | Message::Missed { view: of }
            | Message::TakeOver { view: of }
            | Message::Refusal { view: of } => vec![view(*of)],
            Message::State(State { view: of, copied, log }) => {
                vec![
                    view(*of),
                    (msg!("log from view"), Value::Epoch(epoch(*copied))),
                    index(log.last_index()),
                ]
            }
            Message::ClientRequest { origin, op } => request_fields(*origin, op),
            Message::ClientReply { origin, answer, .. } => answer.fields(*origin),
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
