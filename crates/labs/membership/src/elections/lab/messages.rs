//! How messages are displayed.

use crate::elections::{Message, number};
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, Tone, label};
use netsplit_text::msg;

impl Message {
    /// Returns the number that a ring's message carries.
    fn number(self) -> Option<u64> {
        match self {
            Message::Candidate(process) | Message::Elected(process) => Some(number(process)),
            Message::Election | Message::Ok | Message::Coordinator | Message::Heartbeat => None,
        }
    }
}

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let named = Label::untranslated;
        let (kind, form, tone) = match self {
            Message::Election | Message::Candidate(_) => {
                (named("ELECTION"), MessageRole::Request, Tone::Candidate)
            }
            Message::Ok => (named("OK"), MessageRole::Reply, Tone::Good),
            Message::Coordinator => (named("COORDINATOR"), MessageRole::Request, Tone::Lead),
            Message::Elected(_) => (named("ELECTED"), MessageRole::Request, Tone::Lead),
            Message::Heartbeat => (label!("Heartbeat"), MessageRole::Request, Tone::Lead),
        };
        MessageStyle { kind, form, tone, routine: matches!(self, Message::Heartbeat) }
    }

    fn label(&self) -> String {
        let kind = self.style().kind.text();
        self.number().map_or_else(|| kind.to_owned(), |number| format!("{kind} {number}"))
    }

    fn fields(&self) -> Vec<InspectorField> {
        let field =
            |number: u64| InspectorField { name: msg!("process number"), value: number.into(), disk: false };
        self.number().map(field).into_iter().collect()
    }
}
