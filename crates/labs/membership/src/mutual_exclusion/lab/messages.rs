//! How messages are displayed.

use crate::mutual_exclusion::{Body, Message};
use netsplit_sim::prelude::*;

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        match self.body {
            Body::Request(_) => MessageStyle::request("REQUEST", Tone::Candidate),
            Body::Release => MessageStyle::request("RELEASE", Tone::Follow),
            Body::Grant => MessageStyle::reply("GRANT", Tone::Good),
            Body::Token => MessageStyle::request("TOKEN", Tone::Lead),
            Body::Ack => MessageStyle::reply("ACK", Tone::Good),
            Body::Reply => MessageStyle::reply("REPLY", Tone::Good),
            Body::Locked => MessageStyle::reply("LOCKED", Tone::Good),
            Body::Failed => MessageStyle::rejection("FAILED", Tone::Bad),
            Body::Inquire => MessageStyle::request("INQUIRE", Tone::Lead),
            Body::Relinquish => MessageStyle::reply("RELINQUISH", Tone::Follow),
            Body::Document => MessageStyle::request(label!("Print this"), Tone::Client),
        }
    }

    fn label(&self) -> String {
        let kind = self.style().kind.text();
        match self.body {
            Body::Request(request) => format!("{kind} {request}"),
            _ => kind.to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        fields![msg!("timestamp") => self.timestamp]
    }
}
