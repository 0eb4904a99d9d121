//! How messages are drawn and inspected.

use crate::partitions::{Answer, Level, Message};
use netsplit_kit::client::request_fields;
use netsplit_kit::dotted_versions::Siblings;
use netsplit_sim::prelude::*;
use std::rc::Rc;

messages! {
    for Message;
    Message::Query { round, key } => request(label!("Query"), Tone::Candidate),
        label: format!("{key}?"),
        fields: [msg!("round") => round, msg!("key") => key];
    Message::Found { round, stored } => reply(label!("Found" => "Result"), Tone::Follow),
        label: text(stored),
        fields: [msg!("round") => round, msg!("value") => text(stored)];
    Message::Store { round, key, stored } => request(label!("Store"), Tone::Lead),
        label: assignment(key, stored),
        fields: [msg!("round") => round, msg!("key") => key, msg!("value") => text(stored)];
    Message::Stored { round } => reply(label!("Stored"), Tone::Good),
        label: t!("stored"),
        fields: [msg!("round") => round];
    Message::New(key, stored) => request(label!("New" => "Update"), Tone::Lead),
        label: assignment(key, stored),
        fields: [msg!("data") => assignment(key, stored)];
    Message::Spread(all) => request(label!("Spread" => "Sync"), Tone::Follow).routine(),
        label: assignments(all),
        fields: [msg!("data") => assignments(all)];
    Message::ClientRequest { origin, op, level, .. } => request("ClientRequest", Tone::Client),
        label: if *level == Level::Local { t!("{op} (local)", op) } else { op.to_string() },
        fields: [request_fields(*origin, op)];
    Message::ClientReply { origin, answer, .. } =>
        reply("ClientReply", Tone::Good).rejection_if(!matches!(answer, Answer::Done(_))),
        label: match answer {
            Answer::Done(Some(value)) => t!("result: {value}", value),
            Answer::Done(None) => t!("done").to_owned(),
            Answer::Refused { might_apply: true } => t!("outcome unknown").to_owned(),
            Answer::Refused { .. } => t!("refused").to_owned(),
        },
        fields: [msg!("request ID") => origin.serial];
}

/// Returns the stored values as text, or a dash if there are none.
fn text(stored: &Siblings) -> String {
    stored.text().unwrap_or_else(|| "–".to_owned())
}

fn assignment(key: &str, stored: &Siblings) -> String {
    format!("{key}←{}", text(stored))
}

fn assignments(all: &[(Rc<str>, Siblings)]) -> String {
    all.iter().map(|(key, stored)| assignment(key, stored)).collect::<Vec<_>>().join(" ")
}
