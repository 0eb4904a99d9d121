use crate::retries::Message;
use netsplit_sim::{InspectorField, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Call { attempt: 1, .. } => (label!("Call"), MessageRole::Request, Tone::Client),
            Message::Call { .. } => (label!("Retry"), MessageRole::Request, Tone::Bad),
            Message::Answer { .. } => (label!("Answer" => "Reply"), MessageRole::Reply, Tone::Good),
            Message::Read(_) => (label!("Read"), MessageRole::Request, Tone::Follow),
            Message::Version(..) => (label!("Version"), MessageRole::Reply, Tone::Follow),
            Message::Write(..) => {
                (label!("Compare and set" => "Compare-and-set"), MessageRole::Request, Tone::Lead)
            }
            Message::Written(_, true) => (label!("Changed" => "Success"), MessageRole::Reply, Tone::Good),
            Message::Written(_, false) => (label!("Conflict"), MessageRole::Rejection, Tone::Bad),
        };
        // The first call, and the first attempt of an order placed by hand, are worth following individually.
        // Other calls are routine traffic.
        let routine = match self {
            Message::Call { attempt: 1, by_hand: true, .. } => false,
            Message::Call { call, .. } | Message::Answer { call, .. } => *call > 1,
            _ => false,
        };
        MessageStyle { kind, form, tone, routine }
    }

    fn label(&self) -> String {
        match self {
            Message::Call { call, attempt: 1, .. } => t!("Call {call}", call),
            Message::Call { call, attempt, .. } => t!("Call {call}, attempt {attempt}", call, attempt),
            Message::Answer { call, .. } => t!("Reply {call}", call),
            Message::Read(_) => t!("Which version?").to_owned(),
            Message::Version(_, version) => t!("Version {version}", version),
            Message::Write(_, version) => t!("Set if version {version}", version),
            Message::Written(_, true) => t!("row updated").to_owned(),
            Message::Written(_, false) => t!("too late").to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Call { call, attempt, .. } | Message::Answer { call, attempt } => {
                vec![(msg!("call"), (*call).into()), (msg!("attempt"), (*attempt).into())]
            }
            Message::Version(_, version) | Message::Write(_, version) => {
                vec![(msg!("version"), (*version).into())]
            }
            Message::Written(_, done) => vec![(msg!("row updated"), Value::Bool(*done))],
            Message::Read(_) => Vec::new(),
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
