//! How messages are drawn and inspected.

use crate::quorum::message::{Answer, Entry, Message, Purpose, TreeHash};
use crate::quorum::story::named;
use netsplit_kit::dotted_versions::Siblings;
use netsplit_kit::merkle::{ROOT, level};
use netsplit_sim::prelude::*;

const ANSWER: Label = label!("Answer" => "Reply");

messages! {
    for Message;
    Message::Get { origin, key, own } => request("Get", Tone::Client),
        label: t!("get {key}", key),
        fields: [
            msg!("request") => origin.serial,
            msg!("key") => key,
            msg!("own writes") => own.versions.vector(),
        ];
    Message::Put { origin, key, value, context } => request("Put", Tone::Client),
        label: t!("put {key} = {value}", key, value),
        fields: [
            msg!("request") => origin.serial,
            msg!("key") => key,
            msg!("value") => value,
            msg!("context") => context.vector(),
        ];
    Message::Answer { origin, result: Answer::Stored(version) } => reply(ANSWER, Tone::Good),
        label: t!("stored"),
        fields: [msg!("request") => origin.serial, msg!("version vector") => version.history().vector()];
    Message::Answer { origin, result: Answer::Found(found) } => reply(ANSWER, Tone::Good),
        label: match found.text() {
            Some(value) => t!("result: {value}", value),
            None => t!("nothing stored").to_owned(),
        },
        fields: [msg!("request") => origin.serial, version_fields(found)];
    Message::Answer { origin, result: Answer::Failed } => rejection(ANSWER, Tone::Bad),
        label: t!("failed"),
        fields: [msg!("request") => origin.serial, msg!("result") => t!("failed")];
    Message::Answer { origin, result: Answer::Unavailable } => rejection(ANSWER, Tone::Bad),
        label: t!("unavailable"),
        fields: [msg!("request") => origin.serial, msg!("result") => t!("unavailable")];
    Message::Heartbeat => request(label!("Heartbeat"), Tone::Follow).routine_if(true),
        label: t!("heartbeat");
    Message::Write { op, key, versions, purpose: Purpose::Client } => request(label!("Write"), Tone::Lead),
        label: named(key, versions),
        fields: [msg!("operation") => op, msg!("key") => key, version_fields(versions)];
    Message::Write { op, key, versions, purpose: Purpose::Hint(target) } =>
        request(label!("Write"), Tone::Lead),
        label: t!("hint {what}", what = named(key, versions)),
        fields: [
            msg!("operation") => op,
            msg!("key") => key,
            version_fields(versions),
            msg!("hint for") => target,
        ];
    Message::Write { op, key, versions, purpose: Purpose::Repair } =>
        request(label!("Repair"), Tone::Candidate),
        label: t!("repair {what}", what = named(key, versions)),
        fields: [msg!("operation") => op, msg!("key") => key, version_fields(versions)];
    Message::Ack { op } => reply("Ack", Tone::Good),
        label: t!("ack"),
        fields: [msg!("operation") => op];
    Message::Read { op, key } => request(label!("Read"), Tone::Lead),
        label: format!("{key}?"),
        fields: [msg!("operation") => op, msg!("key") => key];
    Message::Response { op, versions } => reply(label!("Response"), Tone::Good),
        label: versions.text().unwrap_or_else(|| t!("nothing stored").to_owned()),
        fields: [msg!("operation") => op, version_fields(versions)];
    Message::Handoff { entries } => request(label!("Handoff"), Tone::Candidate),
        label: t!("handoff {what}", what = in_short(entries)),
        fields: [msg!("entries") => listed(entries)];
    Message::Handed { entries } => reply(label!("Handed" => "Received"), Tone::Good),
        label: t!("received"),
        fields: [msg!("keys") => Value::list(entries.iter().map(|(key, _)| key))];
    Message::Hashes { hashes } =>
        request(label!("Hashes"), Tone::Follow).routine_if(hashes.iter().all(|hash| hash.index == ROOT)),
        label: {
            let deepest = hashes.iter().map(|hash| level(hash.index)).max().unwrap_or(0);
            t!("hashes, level {level}", level = deepest)
        },
        fields: [msg!("hashes") => Value::list(hashes.iter().map(describe_hash))];
    Message::Leaves { entries, mutual: true, .. } => request(label!("Leaves"), Tone::Candidate),
        label: describe_leaves(entries),
        fields: [msg!("entries") => listed(entries)];
    Message::Leaves { entries, .. } => reply(label!("Leaves"), Tone::Candidate),
        label: describe_leaves(entries),
        fields: [msg!("entries") => listed(entries)];
}

fn in_short(entries: &[Entry]) -> String {
    if let [(key, versions)] = entries {
        return named(key, versions);
    }
    tn!(entries.len() as u64, "{n} key", "{n} keys")
}

fn describe_leaves(entries: &[Entry]) -> String {
    if entries.is_empty() { t!("nothing stored").to_owned() } else { in_short(entries) }
}

fn listed(entries: &[Entry]) -> Value {
    Value::list(entries.iter().map(|(key, versions)| format!("{};", named(key, versions))))
}

fn version_fields(stored: &Siblings) -> Vec<InspectorField> {
    fields![msg!("values") => stored.text(), msg!("version vector") => stored.history().vector()]
}

/// Prefixes a hash with its range and its index in the tree, as in `n1/4 5e2a91c0`.
fn describe_hash(TreeHash { range, index, hash }: &TreeHash) -> String {
    format!("{}/{index} {}", range.home.given_name_or(format!("n{}", range.home.0 + 1)), short(*hash))
}

/// Returns the first eight hex digits of a hash, or a dash for 0, the hash of an empty subtree.
pub fn short(hash: u64) -> String {
    if hash == 0 { "–".to_owned() } else { format!("{:08x}", hash >> 32) }
}
