//! How messages are displayed: their labels and fields.

use crate::gossip::{Message, Update};
use netsplit_sim::{InspectorField, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let colour = |update: &Update| if update.is_certificate { Tone::Bad } else { Tone::Lead };
        let (kind, form, tone, routine) = match self {
            Message::Rumour(update) => {
                (label!("Rumour" => "rumour"), MessageRole::Request, colour(update), false)
            }
            Message::Pull => (label!("Pull" => "pull"), MessageRole::Request, Tone::Follow, true),
            Message::Feedback { needed: true, .. } => {
                (label!("Feedback" => "feedback"), MessageRole::Reply, Tone::Good, true)
            }
            Message::Feedback { needed: false, .. } => {
                (label!("Feedback" => "feedback"), MessageRole::Rejection, Tone::Bad, true)
            }
            Message::Digest(_) => (label!("Digest" => "digest"), MessageRole::Request, Tone::Follow, true),
            Message::Want => (label!("Want" => "want"), MessageRole::Reply, Tone::Candidate, true),
            Message::Update(update) => {
                (label!("Update" => "update"), MessageRole::Reply, colour(update), false)
            }
        };
        MessageStyle { kind, form, tone, routine }
    }

    fn label(&self) -> String {
        match self {
            Message::Feedback { needed: true, .. } => t!("new to me").to_owned(),
            Message::Feedback { needed: false, .. } => t!("I already knew").to_owned(),
            Message::Rumour(update) | Message::Update(update) if update.is_certificate => {
                t!("death certificate").to_owned()
            }
            _ => self.style().kind.text().to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let field = |name, value: Value| InspectorField { name, value, disk: false };
        let of = |update: &Update| {
            vec![
                field(msg!("made by"), update.origin.into()),
                field(msg!("timestamp"), Value::Time(update.stamp)),
                field(msg!("death certificate"), Value::Bool(update.is_certificate)),
            ]
        };
        match self {
            Message::Rumour(update) | Message::Update(update) | Message::Digest(Some(update)) => of(update),
            Message::Feedback { update, needed } => {
                let mut fields = of(update);
                fields.push(field(msg!("needed"), Value::Bool(*needed)));
                fields
            }
            Message::Pull | Message::Want | Message::Digest(None) => Vec::new(),
        }
    }
}
