//! How messages are displayed: their labels and fields.

use crate::chain::Message;
use netsplit_kit::client::request_fields;
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Updates { .. } => (label!("Updates"), MessageRole::Request, Tone::Lead),
            Message::Ack { .. } => (Label::untranslated("ack"), MessageRole::Reply, Tone::Good),
            Message::Status(_) => (label!("Status"), MessageRole::Request, Tone::Follow),
            Message::Lease { .. } => (label!("Lease"), MessageRole::Reply, Tone::Follow),
            Message::Predecessor { .. } => (label!("Predecessor"), MessageRole::Request, Tone::Candidate),
            Message::Successor { .. } => (label!("Successor"), MessageRole::Request, Tone::Candidate),
            Message::Where => (label!("Where" => "Lookup"), MessageRole::Request, Tone::Client),
            Message::Ends(_) => (label!("Ends" => "Result"), MessageRole::Reply, Tone::Candidate),
            Message::ClientRequest { .. } => {
                (Label::untranslated("ClientRequest"), MessageRole::Request, Tone::Client)
            }
            Message::ClientReply { .. } => {
                (Label::untranslated("ClientReply"), MessageRole::Reply, Tone::Good)
            }
        };
        MessageStyle { kind, form, tone, routine: matches!(self, Message::Status(_) | Message::Lease { .. }) }
    }

    fn label(&self) -> String {
        match self {
            Message::Updates { entries, .. } => match &entries[..] {
                [] => t!("no new updates").to_owned(),
                [one] => one.command.to_string(),
                [first, ..] => t!("{first} and more", first = first.command),
            },
            Message::Ack { index, .. } => t!("acks up to {index}", index),
            Message::Status(status) => t!("heartbeat: at update {index}", index = status.has),
            Message::Lease { .. } => t!("lease renewed").to_owned(),
            Message::Predecessor { node: None, .. } => t!("you are the head").to_owned(),
            Message::Predecessor { .. } => t!("new predecessor").to_owned(),
            Message::Successor { node: None, .. } => t!("you are the tail").to_owned(),
            Message::Successor { .. } => t!("new successor").to_owned(),
            Message::Where => t!("head and tail?").to_owned(),
            Message::Ends(_) => t!("head and tail").to_owned(),
            Message::ClientRequest { op, .. } => op.to_string(),
            Message::ClientReply { response: None, .. } => t!("done").to_owned(),
            Message::ClientReply { response: Some(value), .. } => t!("result: {value}", value),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let link = |link: u64| (msg!("link"), Value::from(link));
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Updates { link: of, first, stable, entries } => {
                let all =
                    entries.iter().map(|entry| entry.command.to_string()).collect::<Vec<_>>().join(", ");
                vec![
                    link(*of),
                    (msg!("first"), (*first).into()),
                    (msg!("answered"), (*stable).into()),
                    (msg!("updates"), Value::Text(all)),
                ]
            }
            Message::Ack { link: of, index, has } => {
                vec![link(*of), (msg!("answered"), (*index).into()), (msg!("has"), (*has).into())]
            }
            Message::Status(status) => vec![
                (msg!("boot"), status.incarnation.into()),
                (msg!("has"), status.has.into()),
                (msg!("inbound link"), status.before.into()),
                (msg!("outbound link"), status.after.into()),
            ],
            Message::Lease { until, .. } => vec![(msg!("until"), Value::Time(*until))],
            Message::Predecessor { link: of, node, .. } => {
                vec![link(*of), (msg!("predecessor"), (*node).into())]
            }
            Message::Successor { link: of, node, has, .. } => {
                vec![link(*of), (msg!("successor"), (*node).into()), (msg!("has"), (*has).into())]
            }
            Message::Where => Vec::new(),
            Message::Ends(ends) => vec![(msg!("head"), ends.head.into()), (msg!("tail"), ends.tail.into())],
            Message::ClientRequest { origin, op, .. } => request_fields(*origin, op),
            Message::ClientReply { origin, response } => vec![
                (msg!("request ID"), u64::from(origin.serial).into()),
                ("response", response.as_deref().into()),
            ],
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
