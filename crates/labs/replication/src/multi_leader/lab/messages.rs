//! How messages are drawn and inspected.

use crate::multi_leader::Message;
use crate::replica_ids::vector;
use netsplit_kit::client::request_fields;
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::Writes(writes) => request(label!("Writes"), Tone::Lead),
        label: match writes.len() as u64 {
            1 => writes[0].to_string(),
            count => tn!(count, "{n} write", "{n} writes"),
        },
        fields: [msg!("writes") => Value::list(writes.iter().map(ToString::to_string))];
    Message::Have(history) => request(label!("Have" => "Catch up"), Tone::Follow).routine(),
        label: t!("What have I missed?"),
        fields: [msg!("version vector") => vector(history)];
    Message::ClientRequest { origin, op } => request("ClientRequest", Tone::Client),
        label: op.to_string(),
        fields: [request_fields(*origin, op)];
    Message::ClientReply { origin, answer } => reply("ClientReply", Tone::Good),
        label: answer.label(),
        fields: [answer.fields(*origin)];
}
