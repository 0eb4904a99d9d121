use super::view::{owners, values};
use crate::shards::{Action, Message, Request};
use netsplit_kit::store_picture::pair;
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::Request(Request { key, action, serial, number, .. }) => request(label!("Request"), Tone::Client),
        label: match action {
            Action::Read => t!("read {key}", key),
            Action::Write(value) => t!("write {key} = {value}", key, value),
            Action::Append(value) => t!("append {value} to {key}", key, value),
        },
        fields: [msg!("serial number") => serial, msg!("configuration") => number];
    Message::Reply { serial, read, value, .. } => reply(label!("Reply"), Tone::Good),
        label: match (read, value) {
            (None, _) => t!("OK").to_owned(),
            (_, None) => t!("no value").to_owned(),
            (Some(key), Some(value)) => pair(&key.to_string(), value),
        },
        fields: [msg!("serial number") => serial];
    Message::WrongGroup { serial } => rejection(label!("Wrong group"), Tone::Bad),
        fields: [msg!("serial number") => serial];
    Message::NotReady { serial } => rejection(label!("Not ready"), Tone::Bad),
        fields: [msg!("serial number") => serial];
    Message::Query => request(label!("Map request"), Tone::Client);
    Message::Map(map) => reply(label!("Shard map"), Tone::Lead),
        label: t!("config {number}", number = map.number),
        fields: [msg!("configuration") => map.number, msg!("shard map") => owners(map)];
    Message::Configure(map) => request(label!("New configuration"), Tone::Lead),
        label: t!("config {number}", number = map.number),
        fields: [msg!("configuration") => map.number, msg!("shard map") => owners(map)];
    Message::Done { number } => reply(label!("Configuration finished"), Tone::Follow).routine(),
        fields: [msg!("configuration") => number];
    Message::Hot { at } => request(label!("Hot shard"), Tone::Candidate),
        label: t!("split at {key}", key = at);
    Message::Handover(shard) => request(label!("Hand-over"), Tone::Candidate),
        label: t!("Shard {range}", range = shard.range),
        fields: [
            msg!("configuration") => shard.number,
            msg!("data") => values(shard.data.iter()),
            msg!("duplicate table") => table(&shard.executed),
        ];
    Message::Installed { number, range, .. } => reply(label!("Shard installed"), Tone::Good),
        label: t!("{range} installed", range),
        fields: [msg!("configuration") => number];
}

pub fn table(executed: &SortedMap<NodeId, u32>) -> Value {
    Value::map(executed.iter().copied())
}
