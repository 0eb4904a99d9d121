//! How messages are labelled and inspected.

use crate::consistency::Message;
use crate::replica_ids::vector;
use netsplit_kit::client::{Answer, request_fields};
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::Order { origin, op } => request(label!("Order"), Tone::Candidate),
        label: op.to_string(),
        fields: [request_fields(*origin, op)];
    Message::Updates(updates) => request(label!("Updates"), Tone::Lead),
        label: match updates.len() as u64 {
            1 => updates[0].to_string(),
            count => tn!(count, "{n} update", "{n} updates"),
        },
        fields: [msg!("updates") => Value::list(updates.iter().map(ToString::to_string))];
    Message::Have(history) => request(label!("Have" => "Catch up"), Tone::Follow).routine(),
        label: t!("What have I missed?"),
        fields: [msg!("has") => vector(history)];
    Message::ClientRequest { origin, op, token } => request("ClientRequest", Tone::Client),
        label: op.to_string(),
        fields: [
            request_fields(*origin, op),
            token.as_ref().map(|token| InspectorField::new(msg!("causal token"), vector(token))),
        ];
    Message::ClientReply(reply) => reply("ClientReply", Tone::Good),
        label: if reply.is_read && reply.found.is_none() {
            t!("no value").to_owned()
        } else {
            Answer::Done(reply.value()).label()
        },
        fields: [
            msg!("request ID") => reply.origin.serial,
            msg!("value") => reply.value().as_deref(),
            msg!("causal token") => vector(&reply.token),
        ];
}
