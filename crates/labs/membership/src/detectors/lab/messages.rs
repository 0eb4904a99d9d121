//! How messages are displayed.

use crate::detectors::{Message, Opinion, Update};
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, NodeId, Tone, Value, label};
use netsplit_text::{msg, t, tr};

/// Returns a member's display name.
pub fn name(member: NodeId) -> String {
    format!("n{}", member.0 + 1)
}

/// Returns the one-word label for an opinion.
pub fn word(opinion: Opinion) -> &'static str {
    match opinion {
        Opinion::Trusted => msg!("alive"),
        Opinion::Suspected => msg!("suspected"),
        Opinion::Failed => msg!("dead"),
    }
}

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Heartbeat { .. } => (label!("Heartbeat"), MessageRole::Request, Tone::Follow),
            Message::Ping { .. } => (Label::untranslated("ping"), MessageRole::Request, Tone::Lead),
            Message::PingReq { .. } => {
                (Label::untranslated("ping-req"), MessageRole::Request, Tone::Candidate)
            }
            Message::Ack { .. } => (Label::untranslated("ack"), MessageRole::Reply, Tone::Good),
        };
        // The first round plays slowly enough to follow. After that, only indirect probes stand out.
        let routine = match self {
            Message::Heartbeat { nth } => *nth > 1,
            Message::Ping { serial, behalf: None, .. } | Message::Ack { serial, behalf: None, .. } => {
                *serial > 1
            }
            _ => false,
        };
        MessageStyle { kind, form, tone, routine }
    }

    fn label(&self) -> String {
        match self {
            Message::Heartbeat { .. } => t!("I'm alive").to_owned(),
            Message::Ping { .. } => t!("Are you alive?").to_owned(),
            Message::PingReq { target, .. } => t!("Ping {name} for me", name = name(*target)),
            Message::Ack { of, .. } => t!("{name} is alive", name = name(*of)),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let told = |news: &[Update]| {
            let one = |update: &Update| {
                let said = format!("{} ({})", tr(word(update.opinion)), update.incarnation);
                (update.member.into(), Value::Text(said))
            };
            (msg!("updates"), Value::Map(news.iter().map(one).collect()))
        };
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Heartbeat { .. } => Vec::new(),
            Message::Ping { serial, behalf, news } => {
                vec![(msg!("sequence no."), (*serial).into()), (msg!("for"), (*behalf).into()), told(news)]
            }
            Message::PingReq { serial, target, news } => {
                vec![(msg!("sequence no."), (*serial).into()), (msg!("target"), (*target).into()), told(news)]
            }
            Message::Ack { serial, of, news, .. } => {
                vec![(msg!("sequence no."), (*serial).into()), (msg!("target"), (*of).into()), told(news)]
            }
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
