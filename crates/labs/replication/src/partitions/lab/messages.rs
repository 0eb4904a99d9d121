//! How messages are drawn and inspected.

use crate::partitions::{Answer, Level, Message};
use netsplit_kit::client::request_fields;
use netsplit_kit::dotted_versions::Siblings;
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Query { .. } => (label!("Query"), MessageRole::Request, Tone::Candidate),
            Message::Found { .. } => (label!("Found" => "Result"), MessageRole::Reply, Tone::Follow),
            Message::Store { .. } => (label!("Store"), MessageRole::Request, Tone::Lead),
            Message::Stored { .. } => (label!("Stored"), MessageRole::Reply, Tone::Good),
            Message::New(..) => (label!("New" => "Update"), MessageRole::Request, Tone::Lead),
            Message::Spread(_) => (label!("Spread" => "Sync"), MessageRole::Request, Tone::Follow),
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
        MessageStyle { kind, form, tone, routine: matches!(self, Message::Spread(_)) }
    }

    fn label(&self) -> String {
        match self {
            Message::Query { key, .. } => format!("{key}?"),
            Message::Found { stored, .. } => text(stored),
            Message::Store { key, stored, .. } | Message::New(key, stored) => {
                format!("{key}←{}", text(stored))
            }
            Message::Stored { .. } => t!("stored").to_owned(),
            Message::Spread(all) => {
                let all: Vec<String> =
                    all.iter().map(|(key, stored)| format!("{key}←{}", text(stored))).collect();
                all.join(" ")
            }
            Message::ClientRequest { op, level: Level::Local, .. } => t!("{op} (local)", op),
            Message::ClientRequest { op, .. } => op.to_string(),
            Message::ClientReply { answer: Answer::Done(Some(value)), .. } => t!("result: {value}", value),
            Message::ClientReply { answer: Answer::Done(None), .. } => t!("done").to_owned(),
            Message::ClientReply { answer: Answer::Refused { might_apply: true }, .. } => {
                t!("outcome unknown").to_owned()
            }
            Message::ClientReply { answer: Answer::Refused { .. }, .. } => t!("refused").to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let round = |round: &u32| (msg!("round"), Value::from(*round));
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Query { round: of, key } => vec![round(of), (msg!("key"), (&**key).into())],
            Message::Found { round: of, stored } => vec![round(of), (msg!("value"), text(stored).into())],
            Message::Store { round: of, key, stored } => {
                vec![round(of), (msg!("key"), (&**key).into()), (msg!("value"), text(stored).into())]
            }
            Message::Stored { round: of } => vec![round(of)],
            Message::New(..) | Message::Spread(_) => vec![(msg!("data"), self.label().into())],
            Message::ClientRequest { origin, op, .. } => request_fields(*origin, op),
            Message::ClientReply { origin, .. } => vec![(msg!("request ID"), origin.serial.into())],
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}

/// Returns the stored values as text, or a dash if there are none.
fn text(stored: &Siblings) -> String {
    stored.text().unwrap_or_else(|| "–".to_owned())
}
