//! A client (§4.1): it passes what it has seen of a key with each of its writes, and reconciles what nodes cannot
//! (§4.4).

use super::message::{AcknowledgedVersion, Answer, Message};
use super::session::OwnWrites;
use super::tombstones::{TOMBSTONE, is_deleted, live};
use super::{Context, Quorum, Timer, story};
use netsplit_kit::client::{self, ClientBehaviour, PendingRequest, Workload};
use netsplit_kit::dotted_versions::{Siblings, Version, VersionSet};
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::{NodeId, Outcome, SortedMap, narrate};
use netsplit_text::msg;
use serde::Serialize;
use std::rc::Rc;

/// Separates the parts of a merged value.
const AND: &str = "+";

/// A client.
pub type Client = client::Client<Quorum>;

/// What a client of this store remembers.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Memory {
    /// Whether it is still reading the versions that its write will replace.
    pub reads_first: bool,
    /// What it has seen of each key: the contexts of §4.1.
    pub contexts: SortedMap<Rc<str>, VersionSet>,
    /// What it has written itself.
    pub own: SortedMap<Rc<str>, OwnWrites>,
    /// The writes that its current read must include.
    pub required: OwnWrites,
    /// The last reply. Only the monitors look at it.
    #[serde(skip)]
    pub told: Option<ClientOutcome>,
}

/// What a client was told.
#[derive(Clone, Debug)]
pub struct ClientOutcome {
    /// The versions that a read has shown it, or that its write has replaced.
    pub seen: VersionSet,
    /// The versions that a read has returned, including tombstones.
    pub found: Siblings,
    /// The version that a write became.
    pub stored: Option<AcknowledgedVersion>,
    /// Its own writes, if it asked to read them.
    pub own: OwnWrites,
}

impl ClientBehaviour for Quorum {
    type Memory = Memory;
    /// The siblings that a merged value replaces.
    type With = Option<VersionSet>;

    const PATIENCE: Timer = Timer::Patience;
    const WORKLOAD: Timer = Timer::Workload;

    fn workload(config: &Self::Config) -> Workload {
        // A load balancer knows nothing of keys: any node will do.
        let (servers, rate, patience) = (config.nodes, config.rate, config.client_timeout);
        Workload { servers, rate, patience, keys: &["x", "y"], reads: 2 }
    }

    fn on_begin(client: &mut Client, cx: &mut Context) {
        let Some(request) = client.requests.outstanding() else { return };
        let writes = request.what.op.value.is_some() && request.what.with.is_none();
        client.memory.reads_first = cx.config.read_first && writes;
    }

    fn tell(client: &Client, to: NodeId, cx: &mut Context) {
        match client.requests.outstanding() {
            Some(request) if is_delete(&request.what.op) => {
                narrate!(cx, story::DELETES, to, &*request.what.op.key);
            }
            Some(request) if client.memory.reads_first => {
                narrate!(cx, story::LOOKS_FIRST, to, request.what.op.to_string());
            }
            _ => client.tell_whom(to, cx),
        }
    }

    fn question(client: &mut Client, origin: RequestId, cx: &mut Context) -> Option<Message> {
        let PendingRequest { op: Op { key, value }, with: merges, .. } =
            client.requests.outstanding()?.what.clone();
        let memory = &mut client.memory;
        if !cx.config.siblings {
            memory.own.get_or_insert_default(key.clone()).last_write_has_won = true;
        }
        let seen = || memory.contexts.get(&key).cloned().unwrap_or_default();
        Some(match value {
            Some(value) if !memory.reads_first => {
                Message::Put { origin, context: merges.unwrap_or_else(seen), key, value }
            }
            _ => {
                let own = if cx.config.session { memory.own.get(&key).cloned() } else { None };
                memory.required = own.unwrap_or_default();
                Message::Get { origin, key, own: memory.required.clone() }
            }
        })
    }

    fn on_silence(client: &mut Client, cx: &mut Context) {
        give_up(client, cx);
    }

    /// `a1`, `a2`… of the first client, `b1`… of the second.
    fn value(client: u64, nth: u32) -> String {
        format!("{}{nth}", char::from(b'a' + client as u8))
    }
}

fn is_delete(op: &Op) -> bool {
    op.value.as_deref() == Some(TOMBSTONE)
}

/// Queues a request that was made by hand or by a script.
pub fn on_command(client: &mut Client, to: Option<NodeId>, op: Op, cx: &mut Context) {
    if client.requests.outstanding().is_some() {
        narrate!(cx, client::QUEUES, op.to_string());
    }
    client.requests.push(PendingRequest { to, op, with: None });
    send_next(client, cx);
}

/// Like `Client::ask_next`, but the history records a delete as a write of null, which is what later reads return.
fn send_next(client: &mut Client, cx: &mut Context) {
    let mut named = None;
    let begun = client.requests.begin(|PendingRequest { to, op, .. }| {
        named = *to;
        cx.begin_operation(op.name(), &op.key, op.value.as_deref().filter(|_| !is_delete(op)))
    });
    if begun {
        Quorum::on_begin(client, cx);
        let to = named.unwrap_or_else(|| cx.random_node(cx.config.nodes, None));
        client.ask(to, cx);
    }
}

/// Handles a coordinator's reply.
pub fn on_message(client: &mut Client, from: NodeId, message: Message, cx: &mut Context) {
    let Message::Answer { origin, result } = message else { return };
    let Some(request) = client.outstanding_for(origin).filter(|_| client.asked == Some(from)) else { return };
    let (writes, reads_first) = (request.what.op.value.is_some(), client.memory.reads_first);
    match result {
        Answer::Found(found) if writes && reads_first => {
            let key = request.what.op.key.clone();
            client.memory.contexts.get_or_insert_default(key).join(&found.history());
            client.memory.reads_first = false;
            client.send(cx);
        }
        Answer::Found(found) if !writes => on_found(client, from, &found, cx),
        Answer::Stored(version) if writes && !reads_first => on_stored(client, from, &version, cx),
        Answer::Failed => give_up(client, cx),
        // A duplicate.
        Answer::Found(_) | Answer::Stored(_) => {}
    }
}

/// A read has its answer. If it contains siblings, the client merges them and writes the result back (semantic
/// reconciliation, §4.4).
fn on_found(client: &mut Client, from: NodeId, found: &Siblings, cx: &mut Context) {
    let Some(PendingRequest { op, .. }) = client.finish(Outcome::Ok(live(found).text()), cx) else { return };
    let own = client.memory.required.clone();
    client.memory.told =
        Some(ClientOutcome { seen: found.history(), found: found.clone(), stored: None, own });
    client.memory.contexts.get_or_insert_default(op.key.clone()).join(&found.history());
    if is_deleted(found) {
        narrate!(cx, story::FOUND_TOMBSTONE, from, &*op.key);
    } else if found.len() > 1 {
        narrate!(cx, story::SIBLINGS, from, &*op.key, found.text().unwrap_or_default());
        if cx.config.merge {
            let op = Op::write(&op.key, &merged(&live(found)));
            client.requests.push(PendingRequest { to: Some(from), op, with: Some(found.history()) });
        }
    } else {
        narrate!(cx, story::FOUND, from, &*op.key, found.text().as_deref());
    }
    send_next(client, cx);
}

fn on_stored(client: &mut Client, from: NodeId, version: &Rc<Version>, cx: &mut Context) {
    let Some(PendingRequest { op, .. }) = client.finish(Outcome::Ok(None), cx) else { return };
    let (dot, value) = (version.dot, version.value.clone());
    let stored = Some(AcknowledgedVersion { dot, value });
    let (found, own) = (Siblings::default(), OwnWrites::default());
    client.memory.told = Some(ClientOutcome { seen: version.history(), found, stored, own });
    client.memory.contexts.get_or_insert_default(op.key.clone()).join(&version.history());
    let own = client.memory.own.get_or_insert_default(op.key.clone());
    own.versions.add(version.dot);
    own.last = Some(version.clone());
    narrate!(cx, story::STORED, from, op.to_string());
    send_next(client, cx);
}

/// The request has failed or timed out. A write might have been stored on some nodes nevertheless.
fn give_up(client: &mut Client, cx: &mut Context) {
    let Some(request) = client.requests.outstanding() else { return };
    let writing = request.what.op.value.is_some() && !client.memory.reads_first;
    let outcome = if writing { Outcome::Unknown } else { Outcome::Fail(msg!("too few replies").to_owned()) };
    let Some(PendingRequest { op, .. }) = client.finish(outcome, cx) else { return };
    client.memory.told = None;
    let sentence = if writing { &story::UNSURE } else { &story::FAILED };
    narrate!(cx, sentence, op.to_string());
    send_next(client, cx);
}

/// The union of all siblings, like a shopping cart with every item from any of its versions. No item
/// that was added gets lost, but a deleted one can come back (§4.4).
fn merged(found: &Siblings) -> String {
    let mut parts: Vec<&str> = Vec::new();
    for part in found.iter().flat_map(|version| version.value.split(AND)) {
        if let Err(place) = parts.binary_search(&part) {
            parts.insert(place, part);
        }
    }
    parts.join(AND)
}
