//! How messages are displayed.

use crate::mutual_exclusion::{Body, Message};
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, Tone, label};
use netsplit_text::msg;

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let named = Label::untranslated;
        let (kind, form, tone) = match self.body {
            Body::Request(_) => (named("REQUEST"), MessageRole::Request, Tone::Candidate),
            Body::Release => (named("RELEASE"), MessageRole::Request, Tone::Follow),
            Body::Grant => (named("GRANT"), MessageRole::Reply, Tone::Good),
            Body::Token => (named("TOKEN"), MessageRole::Request, Tone::Lead),
            Body::Ack => (named("ACK"), MessageRole::Reply, Tone::Good),
            Body::Reply => (named("REPLY"), MessageRole::Reply, Tone::Good),
            Body::Locked => (named("LOCKED"), MessageRole::Reply, Tone::Good),
            Body::Failed => (named("FAILED"), MessageRole::Rejection, Tone::Bad),
            Body::Inquire => (named("INQUIRE"), MessageRole::Request, Tone::Lead),
            Body::Relinquish => (named("RELINQUISH"), MessageRole::Reply, Tone::Follow),
            Body::Document => (label!("Print this"), MessageRole::Request, Tone::Client),
        };
        MessageStyle { kind, form, tone, routine: false }
    }

    fn label(&self) -> String {
        let kind = self.style().kind.text();
        match self.body {
            Body::Request(request) => format!("{kind} {request}"),
            _ => kind.to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        vec![InspectorField { name: msg!("timestamp"), value: self.timestamp.into(), disk: false }]
    }
}
