//! How messages are displayed: their styles, labels and inspector fields.

use crate::multi_paxos::{Entry, Message, Promise};
use netsplit_kit::ballot::number;
use netsplit_kit::client::{Answer, request_fields};
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Prepare { .. } => {
                (Label::untranslated("Prepare"), MessageRole::Request, Tone::Candidate)
            }
            Message::Promise(_) => (Label::untranslated("Promise"), MessageRole::Reply, Tone::Candidate),
            Message::Accept { .. } => (Label::untranslated("Accept"), MessageRole::Request, Tone::Lead),
            Message::Accepted { .. } => (Label::untranslated("Accepted"), MessageRole::Reply, Tone::Good),
            Message::Refusal { .. } => (label!("Refusal"), MessageRole::Rejection, Tone::Bad),
            Message::Decision { .. } => (Label::untranslated("Decision"), MessageRole::Request, Tone::Good),
            Message::Heartbeat { .. } => (label!("Heartbeat"), MessageRole::Request, Tone::Lead),
            Message::Lacks { .. } => (label!("Lacks" => "Catch-up"), MessageRole::Request, Tone::Follow),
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
        let routine = matches!(self, Message::Heartbeat { .. } | Message::Lacks { .. });
        MessageStyle { kind, form, tone, routine }
    }

    fn label(&self) -> String {
        match self {
            Message::Prepare { n, slot } => t!("Prepare #{n}, slots {slot}+", n, slot),
            Message::Promise(Promise { n, accepted, .. }) => match accepted.len() {
                0 => format!("Promise #{n}"),
                count => t!("Promise #{n}, {count} accepted", n, count),
            },
            Message::Accept { slot, entry } => format!("{slot}: {}", entry.command),
            Message::Accepted { slot, .. } => t!("{slot}: accepted", slot),
            Message::Refusal { promised, .. } => t!("No: promised #{promised}", promised),
            Message::Decision { slot, entries } => match entries.len() {
                1 => t!("{slot}: chosen", slot),
                _ => t!("{first}–{last}: chosen", first = slot, last = slot + entries.len() as u64 - 1),
            },
            Message::Heartbeat { n, .. } => t!("Heartbeat #{n}", n),
            Message::Lacks { slot } => t!("Catch-up {slot}+", slot),
            Message::ClientRequest { op, .. } => op.to_string(),
            Message::ClientReply { answer, .. } => answer.label(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let n = |n: u64| ("n", Value::Epoch(number(n)));
        let slot = |slot: u64| (msg!("slot"), Value::from(slot));
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Prepare { n: asked, slot: from } => vec![n(*asked), (msg!("from slot"), (*from).into())],
            Message::Promise(promise) => vec![
                n(promise.n),
                (msg!("accepted"), Value::List(promise.accepted.iter().map(accepted).collect())),
                (msg!("chosen commands"), (promise.chosen.len() as u64).into()),
            ],
            Message::Accept { slot: at, entry } => {
                vec![n(entry.term), slot(*at), (msg!("operation"), Value::Text(entry.command.to_string()))]
            }
            Message::Accepted { n: proposed, slot: at } => vec![n(*proposed), slot(*at)],
            Message::Refusal { n: refused, promised } => {
                vec![n(*refused), (msg!("promised"), Value::Epoch(number(*promised)))]
            }
            Message::Decision { slot: from, entries } => {
                let commands = entries.iter().map(|entry| Value::Text(entry.command.to_string()));
                vec![slot(*from), (msg!("commands"), Value::List(commands.collect()))]
            }
            Message::Heartbeat { n: led, slot: gap } => vec![n(*led), (msg!("open slot"), (*gap).into())],
            Message::Lacks { slot: from } => vec![(msg!("from slot"), (*from).into())],
            Message::ClientRequest { origin, op } => request_fields(*origin, op),
            Message::ClientReply { origin, answer } => answer.fields(*origin),
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}

/// Formats an accepted proposal as slot, command and proposal number, such as `135: x←5 (#5)`.
pub fn accepted((slot, entry): &(u64, Entry)) -> Value {
    Value::Text(format!("{slot}: {} (#{})", entry.command, entry.term))
}
