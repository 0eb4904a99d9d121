use crate::placement::{Message, key_name, key_title};
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::Newer { epoch, .. } => request(label!("Newer map?"), Tone::Follow).routine(),
        label: t!("newer than epoch {epoch}?", epoch),
        fields: [msg!("epoch") => epoch];
    Message::Map(map) => reply(label!("Map"), Tone::Candidate),
        label: t!("epoch {epoch}", epoch = map.epoch),
        fields: [
            msg!("epoch") => map.epoch,
            msg!("weights") => Value::map(map.members.iter().map(|member| (member.node, member.weight))),
        ];
    Message::Transfer { key, epoch } => request(label!("Give" => "Transfer keys"), Tone::Lead),
        label: key_title(*key),
        fields: [msg!("key") => key_title(*key), msg!("epoch") => epoch];
    Message::TransferDone { key, epoch } => reply(label!("Got" => "Ack"), Tone::Follow).routine(),
        label: given(*key).map_or_else(|| t!("got k{key}", key), |key| t!("got {key}", key)),
        fields: [msg!("key") => key_title(*key), msg!("epoch") => epoch];
    Message::Get { key, epoch } => request(label!("Get"), Tone::Client),
        label: given(*key).map_or_else(|| t!("read k{key}", key), |key| t!("read {key}", key)),
        fields: [msg!("key") => key_title(*key), msg!("epoch") => epoch];
    Message::Value { key, found } => reply(label!("Value"), Tone::Good).rejection_if(!found),
        label: match given(*key) {
            _ if *found => format!("{} = v{key}", key_title(*key)),
            Some(key) => t!("{key} not found", key),
            None => t!("k{key} not found", key),
        },
        fields: [msg!("key") => key_title(*key), msg!("found") => found];
}

/// Returns a key's given name. Transcripts record a label's arguments, so an unnamed key has to stay a number there.
fn given(key: u16) -> Option<String> {
    Some(key_title(key)).filter(|title| *title != key_name(key))
}
