//! How messages are drawn and inspected.

use crate::crdt::{Message, Operation, Update};
use crate::replica_ids::{host, vector};
use netsplit_sim::prelude::*;
use std::rc::Rc;

messages! {
    for Message;
    Message::Operations(changes) => request(label!("Changes" => "operations"), Tone::Lead),
        label: summary(changes),
        fields: [msg!("operations") => list(changes)];
    Message::Missing(changes) => reply(label!("Missing" => "missing"), Tone::Lead),
        label: summary(changes),
        fields: [msg!("operations") => list(changes)];
    Message::Have(known) => request(label!("Have" => "Catch up"), Tone::Follow).routine(),
        label: t!("What have I missed?"),
        fields: [msg!("version vector") => vector(known)];
    Message::State(note, known) => request(label!("Copy"), Tone::Client),
        label: t!("my whole state"),
        fields: [
            msg!("text") => note.text.read(),
            msg!("guests") => Value::Int(note.guests.value()),
            msg!("version vector") => vector(known),
        ];
}

fn summary(changes: &[Rc<Operation>]) -> String {
    if let [only] = changes {
        return only.update.to_string();
    }
    tn!(changes.len() as u64, "{n} operation", "{n} operations")
}

fn list(changes: &[Rc<Operation>]) -> Value {
    Value::list(changes.iter().map(|change| describe(&change.update)))
}

/// Describes an operation. For an insertion, the preceding letter is identified by its id.
fn describe(update: &Update) -> String {
    match update {
        Update::Insert { after: None, .. } => t!("{update} at the start", update),
        Update::Insert { after: Some(after), .. } => {
            let letter = format!("{}.{}", after.count, host(after.node).0 + 1);
            t!("{update} after letter {letter}", update, letter)
        }
        _ => update.to_string(),
    }
}
