//! How messages are drawn and inspected.

use crate::primary_backup::{Message, State, view as epoch};
use netsplit_kit::client::{Answer, request_fields};
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::Copy { view, index, entry } => request(label!("Copy"), Tone::Lead),
        label: entry.command.to_string(),
        fields: [
            msg!("view") => epoch(*view),
            msg!("index") => index,
            msg!("operation") => entry.command.to_string(),
        ];
    Message::Copied { view, index } => reply(label!("Copied"), Tone::Good),
        label: t!("up to {index}", index),
        fields: [msg!("view") => epoch(*view), msg!("index") => index];
    Message::Heartbeat { view } => request(label!("Heartbeat"), Tone::Lead).routine(),
        label: t!("I'm alive"),
        fields: [msg!("view") => epoch(*view)];
    Message::Missed { view } => request(label!("Missed" => "GetState"), Tone::Follow),
        label: t!("What have I missed?"),
        fields: [msg!("view") => epoch(*view)];
    Message::TakeOver { view } => request(label!("TakeOver" => "ViewChange"), Tone::Candidate),
        label: t!("send me your log"),
        fields: [msg!("view") => epoch(*view)];
    Message::State(State { view, copied, log }) => reply(label!("State"), Tone::Candidate),
        label: t!("log up to {index}", index = log.last_index()),
        fields: [
            msg!("view") => epoch(*view),
            msg!("log from view") => epoch(*copied),
            msg!("index") => log.last_index(),
        ];
    Message::Refusal { view } => rejection(label!("Refusal"), Tone::Bad),
        label: t!("this view is over"),
        fields: [msg!("view") => epoch(*view)];
    Message::ClientRequest { origin, op } => request("ClientRequest", Tone::Client),
        label: op.to_string(),
        fields: [request_fields(*origin, op)];
    Message::ClientReply { origin, answer, .. } =>
        reply("ClientReply", Tone::Good).rejection_if(answer.is_rejection()),
        label: match answer {
            Answer::NotLeader(Some(_)) => t!("ask the primary").to_owned(),
            Answer::NotLeader(None) => t!("no primary known").to_owned(),
            Answer::Done(_) => answer.label(),
        },
        fields: [answer.fields(*origin)];
}
