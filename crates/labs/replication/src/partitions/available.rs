//! Local reads, and the strategies that favour availability: a server replies without contacting any other
//! server. Conflicts are resolved when the replicas exchange their writes (`netsplit_kit::conflicts`).

use super::message::{Answer, Message};
use super::server::{Server, merge_versions};
use super::{Context, story};
use netsplit_kit::dotted_versions::{Siblings, Version};
use netsplit_kit::kv::RequestId;
use netsplit_sim::{Value, narrate, ran};
use std::rc::Rc;

/// Acknowledges a write immediately and replicates it asynchronously. Returns the new version.
pub fn write(origin: RequestId, key: &Rc<str>, value: Rc<str>, cx: &mut Context) -> Rc<Version> {
    narrate!(cx, story::ALONE, format!("{key}←{value}"), origin.client);
    ran!(cx, "on-write", &**key);
    ran!(cx, "version", &*value);
    ran!(cx, "past");
    ran!(cx, "stamp", Value::Time(cx.timestamp), Value::Time(cx.disk.latest));
    let stamp = cx.timestamp.max(cx.disk.latest + 1);
    let version = cx.disk.version(cx.me, key, value, stamp);
    let new = Siblings::one(version.clone());
    ran!(cx, "update");
    merge_versions(key, &new, cx);
    for other in Server::others(cx) {
        cx.send(other, Message::New(key.clone(), new.clone()));
    }
    ran!(cx, "acknowledge");
    cx.send(origin.client, Message::ClientReply { origin, answer: Answer::Done(None) });
    version
}

/// Answers a read from this server's replica, which might be stale.
pub fn read(origin: RequestId, key: &str, cx: &mut Context) {
    let found = cx.disk.store.get(key).and_then(|stored| cx.config.value_of(stored));
    ran!(cx, "read", found.as_deref());
    match found.as_deref() {
        Some(value) => narrate!(cx, story::READS, origin.client, key, value),
        None => narrate!(cx, story::FINDS_NOTHING, origin.client, key),
    }
    cx.send(origin.client, Message::ClientReply { origin, answer: Answer::Done(found.map(Into::into)) });
}
