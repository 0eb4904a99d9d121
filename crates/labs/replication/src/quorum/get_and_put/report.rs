//! Reports the steps of a read or a write to the pseudocode and the story. Nothing here changes a node.

use crate::quorum::cassandra::OpKind;
use crate::quorum::coordinator::ActiveRequest;
use crate::quorum::message::Answer;
use crate::quorum::partitioning::range_of;
use crate::quorum::replication::replicas;
use crate::quorum::story::{self, named};
use crate::quorum::{Config, Context};
use netsplit_kit::dotted_versions::{Siblings, Version};
use netsplit_sim::{Value, narrate, ran};

pub fn get(key: &str, cx: &mut Context) {
    ran!(cx, "on-get", listed(key, cx.config));
    narrate!(cx, story::READS, key, listed(key, cx.config), needed(OpKind::Read, key, cx));
}

pub fn put(key: &str, version: &Version, cx: &mut Context) {
    ran!(cx, "on-put", &*version.value);
    ran!(cx, "count", version.dot.count);
    ran!(cx, "version");
    ran!(cx, "send-write", listed(key, cx.config));
    narrate!(
        cx,
        story::WRITES,
        written(key, version),
        listed(key, cx.config),
        needed(OpKind::Write, key, cx)
    );
}

pub fn answer(request: &ActiveRequest, result: &Answer, cx: &mut Context) {
    let client = request.origin.client;
    match result {
        Answer::Stored(version) => {
            ran!(cx, "stored", needed(OpKind::Write, &request.key, cx));
            narrate!(cx, story::ENOUGH_ACKS, request.answered, written(&request.key, version), client);
        }
        Answer::Found(found) => {
            ran!(cx, "found", found.text());
            narrate!(cx, story::ENOUGH_ANSWERS, request.answered, client, named(&request.key, found));
        }
        Answer::Failed | Answer::Unavailable => {}
    }
}

pub fn stored(key: &str, versions: &Siblings, is_new: bool, cx: &mut Context) {
    ran!(cx, "store");
    ran!(cx, "reconcile");
    if is_new {
        narrate!(cx, story::STORES, named(key, versions));
    }
}

fn needed(kind: OpKind, key: &str, cx: &Context) -> u64 {
    cx.config.requirement(kind, range_of(key, cx.config), cx.me).size
}

/// Formats a version for the story, such as `x = 2`.
fn written(key: &str, version: &Version) -> String {
    format!("{key} = {}", version.value)
}

/// Lists the replicas of a key for the story.
fn listed(key: &str, config: &Config) -> Value {
    Value::List(replicas(range_of(key, config), config).map(Value::Node).collect())
}
