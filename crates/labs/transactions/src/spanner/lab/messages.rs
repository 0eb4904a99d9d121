use crate::spanner::story::{euros, ms};
use crate::spanner::{Message, Txn};
use netsplit_sim::prelude::*;

const COMMIT: Label = label!("Commit");

messages! {
    for Message;
    Message::Poll { sent } => request(label!("Poll"), Tone::Follow),
        fields: [msg!("timestamp") => ms(*sent as i64)];
    Message::Time { time, .. } => reply(label!("Time"), Tone::Follow),
        fields: [msg!("timestamp") => ms(*time)];
    Message::Read { txn } => request(label!("Read"), Tone::Client),
        fields: [txn_fields(*txn)];
    Message::ReadAt { txn, at } => request(label!("Snapshot read"), Tone::Client),
        label: t!("Read @ {timestamp}", timestamp = ms(*at)),
        fields: [txn_fields(*txn), msg!("timestamp") => ms(*at)];
    Message::Value { txn, version } => reply(label!("Value"), Tone::Follow),
        label: euros(version.euros),
        fields: [
            txn_fields(*txn),
            msg!("balance") => euros(version.euros),
            msg!("timestamp") => ms(version.at),
        ];
    Message::Commit { txn, write } => request(COMMIT, Tone::Client),
        label: format!("{} {}", COMMIT.text(), euros(write.euros)),
        fields: [
            txn_fields(*txn),
            msg!("balance") => euros(write.euros),
            msg!("coordinator") => write.coordinator,
        ];
    Message::Prepared { txn, at } => reply(label!("Prepared"), Tone::Candidate),
        fields: [txn_fields(*txn), msg!("timestamp") => ms(*at)];
    Message::Wound { txn } => request(label!("Wound"), Tone::Bad),
        fields: [txn_fields(*txn)];
    Message::Outcome { txn, committed: Some(at) } => reply(label!("Committed"), Tone::Good),
        label: format!("Commit @ {}", ms(*at)),
        fields: [txn_fields(*txn), msg!("timestamp") => ms(*at)];
    Message::Outcome { txn, committed: None } => rejection(label!("Aborted"), Tone::Bad),
        fields: [txn_fields(*txn)];
}

fn txn_fields(txn: Txn) -> Vec<InspectorField> {
    fields![msg!("client") => txn.client, msg!("attempt") => txn.number]
}
