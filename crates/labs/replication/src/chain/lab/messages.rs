//! How messages are displayed: their labels and fields.

use crate::chain::Message;
use netsplit_kit::client::request_fields;
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::Updates { link, first, stable, entries } => request(label!("Updates"), Tone::Lead),
        label: match &entries[..] {
            [] => t!("no new updates").to_owned(),
            [one] => one.command.to_string(),
            [first, ..] => t!("{first} and more", first = first.command),
        },
        fields: [
            msg!("link") => link,
            msg!("first") => first,
            msg!("answered") => stable,
            msg!("updates") => {
                let commands: Vec<_> = entries.iter().map(|entry| entry.command.to_string()).collect();
                commands.join(", ")
            },
        ];
    Message::Ack { link, index, has } => reply("ack", Tone::Good),
        label: t!("acks up to {index}", index),
        fields: [msg!("link") => link, msg!("answered") => index, msg!("has") => has];
    Message::Status(status) => request(label!("Status"), Tone::Follow).routine(),
        label: t!("heartbeat: at update {index}", index = status.has),
        fields: [
            msg!("boot") => status.incarnation,
            msg!("has") => status.has,
            msg!("inbound link") => status.before,
            msg!("outbound link") => status.after,
        ];
    Message::Lease { until, .. } => reply(label!("Lease"), Tone::Follow).routine(),
        label: t!("lease renewed"),
        fields: [msg!("until") => Value::Time(*until)];
    Message::Predecessor { link, node, .. } => request(label!("Predecessor"), Tone::Candidate),
        label: if node.is_some() { t!("new predecessor") } else { t!("you are the head") },
        fields: [msg!("link") => link, msg!("predecessor") => node];
    Message::Successor { link, node, has, .. } => request(label!("Successor"), Tone::Candidate),
        label: if node.is_some() { t!("new successor") } else { t!("you are the tail") },
        fields: [msg!("link") => link, msg!("successor") => node, msg!("has") => has];
    Message::Where => request(label!("Where" => "Lookup"), Tone::Client),
        label: t!("head and tail?");
    Message::Ends(ends) => reply(label!("Ends" => "Result"), Tone::Candidate),
        label: t!("head and tail"),
        fields: [msg!("head") => ends.head, msg!("tail") => ends.tail];
    Message::ClientRequest { origin, op, .. } => request("ClientRequest", Tone::Client),
        label: op.to_string(),
        fields: [request_fields(*origin, op)];
    Message::ClientReply { origin, response } => reply("ClientReply", Tone::Good),
        label: match response {
            Some(value) => t!("result: {value}", value),
            None => t!("done").to_owned(),
        },
        fields: [msg!("request ID") => origin.serial, "response" => response.as_deref()];
}
