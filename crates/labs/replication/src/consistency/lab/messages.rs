//! How messages are labelled and inspected.

use crate::consistency::Message;
use crate::replica_ids::vector;
use netsplit_kit::client::{Answer, request_fields};
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t, tn};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Order { .. } => (label!("Order"), MessageRole::Request, Tone::Candidate),
            Message::Updates(_) => (label!("Updates"), MessageRole::Request, Tone::Lead),
            Message::Have(_) => (label!("Have" => "Catch up"), MessageRole::Request, Tone::Follow),
            Message::ClientRequest { .. } => {
                (Label::untranslated("ClientRequest"), MessageRole::Request, Tone::Client)
            }
            Message::ClientReply(_) => (Label::untranslated("ClientReply"), MessageRole::Reply, Tone::Good),
        };
        MessageStyle { kind, form, tone, routine: matches!(self, Message::Have(_)) }
    }

    fn label(&self) -> String {
        match self {
            Message::Order { op, .. } | Message::ClientRequest { op, .. } => op.to_string(),
            Message::Updates(updates) if updates.len() == 1 => updates[0].to_string(),
            Message::Updates(updates) => tn!(updates.len() as u64, "{n} update", "{n} updates"),
            Message::Have(_) => t!("What have I missed?").to_owned(),
            Message::ClientReply(reply) if reply.is_read && reply.found.is_none() => {
                t!("no value").to_owned()
            }
            Message::ClientReply(reply) => Answer::Done(reply.value()).label(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Updates(updates) => {
                let updates = updates.iter().map(|update| Value::Text(update.to_string())).collect();
                vec![(msg!("updates"), Value::List(updates))]
            }
            Message::Have(history) => vec![(msg!("has"), vector(history))],
            Message::Order { origin, op } => request_fields(*origin, op),
            Message::ClientRequest { origin, op, token } => {
                let token = token.iter().map(|token| (msg!("causal token"), vector(token)));
                request_fields(*origin, op).into_iter().chain(token).collect()
            }
            Message::ClientReply(reply) => vec![
                (msg!("request ID"), u64::from(reply.origin.serial).into()),
                (msg!("value"), reply.value().as_deref().into()),
                (msg!("causal token"), vector(&reply.token)),
            ],
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
