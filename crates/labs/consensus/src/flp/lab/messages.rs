//! How messages are displayed: their styles, labels and inspector fields.

use crate::flp::Message;
use crate::flp::message::digit;
use netsplit_sim::prelude::*;

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let kind = if self.is_first() { label!("Report") } else { label!("Finding" => "proposal") };
        let form = if self.is_first() { MessageRole::Request } else { MessageRole::Reply };
        let tone = match (self.is_first(), self.vote) {
            (_, Some(false)) => Tone::Follow,
            (_, Some(true)) => Tone::Lead,
            _ => Tone::Candidate,
        };
        MessageStyle { kind, form, tone, routine: self.again }
    }

    fn label(&self) -> String {
        match (self.is_first(), self.vote) {
            (true, vote) => t!("report {value}", value = digit(vote.unwrap_or_default())),
            (false, Some(value)) => t!("proposal {value}", value = digit(value)),
            (false, None) => t!("not sure").to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let phase = if self.is_first() { 1_u64 } else { 2 };
        let vote = self.vote.map_or_else(|| Value::from("?"), |value| digit(value).into());
        fields![msg!("phase") => phase, "r" => self.round(), "v" => vote]
    }
}
