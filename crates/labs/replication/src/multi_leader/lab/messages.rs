//! How messages are drawn and inspected.

use crate::multi_leader::Message;
use crate::replica_ids::vector;
use netsplit_kit::client::request_fields;
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t, tn};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Writes(_) => (label!("Writes"), MessageRole::Request, Tone::Lead),
            Message::Have(_) => (label!("Have" => "Catch up"), MessageRole::Request, Tone::Follow),
            Message::ClientRequest { .. } => {
                (Label::untranslated("ClientRequest"), MessageRole::Request, Tone::Client)
            }
            Message::ClientReply { .. } => {
                (Label::untranslated("ClientReply"), MessageRole::Reply, Tone::Good)
            }
        };
        MessageStyle { kind, form, tone, routine: matches!(self, Message::Have(_)) }
    }

    fn label(&self) -> String {
        match self {
            Message::Writes(writes) if writes.len() == 1 => writes[0].to_string(),
            Message::Writes(writes) => tn!(writes.len() as u64, "{n} write", "{n} writes"),
            Message::Have(_) => t!("What have I missed?").to_owned(),
            Message::ClientRequest { op, .. } => op.to_string(),
            Message::ClientReply { answer, .. } => answer.label(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Writes(writes) => {
                let writes = writes.iter().map(|write| Value::Text(write.to_string())).collect();
                vec![(msg!("writes"), Value::List(writes))]
            }
            Message::Have(history) => vec![(msg!("version vector"), vector(history))],
            Message::ClientRequest { origin, op } => request_fields(*origin, op),
            Message::ClientReply { origin, answer } => answer.fields(*origin),
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
