//! How messages are displayed: their styles, labels and inspector fields.

use crate::multi_paxos::{Entry, Message, Promise};
use netsplit_kit::ballot::number;
use netsplit_kit::client::request_fields;
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::Prepare { n, slot } => request("Prepare", Tone::Candidate),
        label: t!("Prepare #{n}, slots {slot}+", n, slot),
        fields: ["n" => number(*n), msg!("from slot") => slot];
    Message::Promise(Promise { n, accepted: proposals, chosen, .. }) => reply("Promise", Tone::Candidate),
        label: match proposals.len() {
            0 => format!("Promise #{n}"),
            count => t!("Promise #{n}, {count} accepted", n, count),
        },
        fields: [
            "n" => number(*n),
            msg!("accepted") => Value::list(proposals.iter().map(accepted)),
            msg!("chosen commands") => chosen.len(),
        ];
    Message::Accept { slot, entry } => request("Accept", Tone::Lead),
        label: format!("{slot}: {}", entry.command),
        fields: ["n" => number(entry.term), msg!("slot") => slot, msg!("operation") => operation(entry)];
    Message::Accepted { n, slot } => reply("Accepted", Tone::Good),
        label: t!("{slot}: accepted", slot),
        fields: ["n" => number(*n), msg!("slot") => slot];
    Message::Refusal { n, promised } => rejection(label!("Refusal"), Tone::Bad),
        label: t!("No: promised #{promised}", promised),
        fields: ["n" => number(*n), msg!("promised") => number(*promised)];
    Message::Decision { slot, entries } => request("Decision", Tone::Good),
        label: match entries.len() as u64 {
            1 => t!("{slot}: chosen", slot),
            count => t!("{first}–{last}: chosen", first = slot, last = slot + count - 1),
        },
        fields: [msg!("slot") => slot, msg!("commands") => Value::list(entries.iter().map(operation))];
    Message::Heartbeat { n, slot } => request(label!("Heartbeat"), Tone::Lead).routine(),
        label: t!("Heartbeat #{n}", n),
        fields: ["n" => number(*n), msg!("open slot") => slot];
    Message::Lacks { slot } => request(label!("Lacks" => "Catch-up"), Tone::Follow).routine(),
        label: t!("Catch-up {slot}+", slot),
        fields: [msg!("from slot") => slot];
    Message::ClientRequest { origin, op } => request("ClientRequest", Tone::Client),
        label: op.to_string(),
        fields: [request_fields(*origin, op)];
    Message::ClientReply { origin, answer } =>
        reply("ClientReply", Tone::Good).rejection_if(answer.is_rejection()),
        label: answer.label(),
        fields: [answer.fields(*origin)];
}

fn operation(entry: &Entry) -> String {
    entry.command.to_string()
}

/// Formats an accepted proposal as slot, command and proposal number, such as `135: x←5 (#5)`.
pub fn accepted((slot, entry): &(u64, Entry)) -> Value {
    Value::Text(format!("{slot}: {} (#{})", entry.command, entry.term))
}
