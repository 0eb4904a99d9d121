use crate::placement::{Message, key_title};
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
        label: t!("got {key}", key = key_title(*key)),
        fields: [msg!("key") => key_title(*key), msg!("epoch") => epoch];
    Message::Get { key, epoch } => request(label!("Get"), Tone::Client),
        label: t!("read {key}", key = key_title(*key)),
        fields: [msg!("key") => key_title(*key), msg!("epoch") => epoch];
    Message::Value { key, found } => reply(label!("Value"), Tone::Good).rejection_if(!found),
        label: if *found { format!("{} = v{key}", key_title(*key)) } else { t!("{key} not found", key = key_title(*key)) },
        fields: [msg!("key") => key_title(*key), msg!("found") => found];
}
