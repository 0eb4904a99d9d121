//! How messages are drawn and inspected.

use crate::crdt::{Message, Operation, Update};
use crate::replica_ids::{host, vector};
use netsplit_sim::{InspectorField, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t, tn};
use std::rc::Rc;

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Operations(_) => (label!("Changes" => "operations"), MessageRole::Request, Tone::Lead),
            Message::Missing(_) => (label!("Missing" => "missing"), MessageRole::Reply, Tone::Lead),
            Message::Have(_) => (label!("Have" => "Catch up"), MessageRole::Request, Tone::Follow),
            Message::State(..) => (label!("Copy"), MessageRole::Request, Tone::Client),
        };
        MessageStyle { kind, form, tone, routine: matches!(self, Message::Have(_)) }
    }

    fn label(&self) -> String {
        match self {
            Message::Operations(changes) | Message::Missing(changes) if changes.len() == 1 => {
                changes[0].update.to_string()
            }
            Message::Operations(changes) | Message::Missing(changes) => {
                tn!(changes.len() as u64, "{n} operation", "{n} operations")
            }
            Message::Have(_) => t!("What have I missed?").to_owned(),
            Message::State(..) => t!("my whole state").to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Operations(changes) | Message::Missing(changes) => {
                let changes = changes.iter().map(|change| Value::Text(described(change))).collect();
                vec![(msg!("operations"), Value::List(changes))]
            }
            Message::Have(known) => vec![(msg!("version vector"), vector(known))],
            Message::State(note, known) => vec![
                (msg!("text"), note.text.read().into()),
                (msg!("guests"), Value::Int(note.guests.value())),
                (msg!("version vector"), vector(known)),
            ],
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}

/// Describes an operation. For an insertion, the preceding letter is identified by its id.
fn described(change: &Rc<Operation>) -> String {
    let update = &change.update;
    match update {
        Update::Insert { after: None, .. } => t!("{update} at the start", update),
        Update::Insert { after: Some(after), .. } => {
            t!(
                "{update} after letter {letter}",
                update,
                letter = format!("{}.{}", after.count, host(after.node).0 + 1)
            )
        }
        _ => update.to_string(),
    }
}
