//! The client (§4.1). With each write, it passes a context: the versions of the key that it has seen. It also
//! reconciles the conflicting versions that the nodes can't reconcile themselves (§4.4).

use super::driver::Driver;
use super::message::{AcknowledgedVersion, Answer, Message};
use super::parameters::Product;
use super::replication::ring_from;
use super::session::OwnWrites;
use super::tombstones::{TOMBSTONE, is_deleted, live};
use super::{Context, Quorum, Timer, story};
use netsplit_kit::client::{self, ClientBehaviour, PendingRequest, RequestReason, Workload};
use netsplit_kit::dotted_versions::{Siblings, Version, VersionSet};
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::{NodeId, Outcome, SortedMap, narrate, ran};
use netsplit_text::msg;
use serde::Serialize;
use std::rc::Rc;

/// The separator between the parts of a merged value.
pub const AND: &str = "+";

pub type Client = client::Client<Quorum>;

/// The client state that is specific to this store.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Memory {
    /// Whether the client is still reading the versions that its write will replace.
    pub reads_first: bool,
    /// The context (§4.1) for each key: the versions that the client has seen.
    pub contexts: SortedMap<Rc<str>, VersionSet>,
    pub own: SortedMap<Rc<str>, OwnWrites>,
    /// The client's own writes that its current read must include.
    pub required: OwnWrites,
    /// The first coordinator that has left the current request unanswered.
    pub first_silent: Option<NodeId>,
    /// Only Cassandra's clients have one.
    driver: Option<Driver>,
    /// The outcome of the last request. Only the monitors use this.
    #[serde(skip)]
    pub told: Option<ClientOutcome>,
}

/// The outcome of a request, as reported to the client.
#[derive(Clone, Debug)]
pub struct ClientOutcome {
    /// The version history of the read's result or, for a write, of the new version.
    pub seen: VersionSet,
    /// The versions that a read has returned, including tombstones.
    pub found: Siblings,
    /// For a write, the version that it created.
    pub stored: Option<AcknowledgedVersion>,
    /// The client's own writes, if the read had to include them.
    pub own: OwnWrites,
}

impl ClientBehaviour for Quorum {
    type Memory = Memory;
    /// The siblings that a merged value replaces.
    type With = Option<VersionSet>;

    const PATIENCE: Timer = Timer::Patience;
    const WORKLOAD: Timer = Timer::Workload;

    fn workload(config: &Self::Config) -> Workload {
        // Clients act as if behind a load balancer that ignores keys, so a request can go to any node.
        let servers = config.nodes;
        let rate = config.rate;
        let patience = config.client_timeout;
        Workload { servers, rate, patience, keys: &["x", "y"], reads: 2 }
    }

    fn on_begin(client: &mut Client, cx: &mut Context) {
        let Some(request) = client.requests.outstanding() else { return };
        let writes = request.what.op.value.is_some() && request.what.with.is_none();
        client.memory.reads_first = cx.config.read_first && writes;
        client.memory.first_silent = None;
        if cx.config.like == Product::Cassandra {
            client.memory.driver.get_or_insert_default().choose_coordinator(cx);
        }
    }

    fn prefers(client: &Client) -> Option<NodeId> {
        client.memory.driver.as_ref()?.coordinator
    }

    fn tell(client: &Client, to: NodeId, cx: &mut Context) {
        let Some(request) = client.requests.outstanding() else { return };
        let op = &request.what.op;
        if client.why == RequestReason::Silence {
            narrate!(cx, story::TRIES_ANOTHER, to, story::request(op));
        } else if op.value.as_deref() == Some(TOMBSTONE) {
            narrate!(cx, story::DELETES, to, &*op.key);
        } else if client.memory.reads_first {
            narrate!(cx, story::LOOKS_FIRST, to, story::request(op));
        } else {
            narrate!(cx, client::ASKS, to, story::request(op));
        }
    }

    fn question(client: &mut Client, origin: RequestId, cx: &mut Context) -> Option<Message> {
        let PendingRequest { op: Op { key, value, .. }, with: merges, .. } =
            client.requests.outstanding()?.what.clone();
        let memory = &mut client.memory;
        if !cx.config.siblings {
            memory.own.get_or_insert_default(key.clone()).last_write_has_won = true;
        }
        let seen = || memory.contexts.get(&key).cloned().unwrap_or_default();
        Some(match value {
            Some(value) if !memory.reads_first => {
                ran!(cx, "put", &*value);
                Message::Put { origin, context: merges.unwrap_or_else(seen), key, value }
            }
            _ => {
                let own = if cx.config.session { memory.own.get(&key).cloned() } else { None };
                memory.required = own.unwrap_or_default();
                ran!(cx, "get", &*key);
                Message::Get { origin, key, own: memory.required.clone() }
            }
        })
    }

    fn on_silence(client: &mut Client, cx: &mut Context) {
        if let (Some(driver), Some(silent)) = (&mut client.memory.driver, client.asked) {
            driver.on_silence(silent, cx);
        }
        let Some(next) = next_coordinator(client, cx) else { return give_up(client, cx) };
        ran!(cx, "retry", next);
        client.why = RequestReason::Silence;
        client.ask(next, cx);
    }

    /// Returns the `nth` value that a client writes: `a1`, `a2`… for the first client, `b1`, `b2`… for the
    /// second.
    fn value(client: u64, nth: u32) -> String {
        format!("{}{nth}", char::from(b'a' + client as u8))
    }
}

/// Any node can coordinate (§4.5), so a client goes once round the ring, unless it was told which node to use.
fn next_coordinator(client: &mut Client, cx: &Context) -> Option<NodeId> {
    client.requests.outstanding().filter(|request| request.what.to.is_none())?;
    let silent = client.asked?;
    let first = *client.memory.first_silent.get_or_insert(silent);
    let coordinators = cx.config.coordinators_of(cx.me);
    let next = ring_from(silent, cx.config).skip(1).find(|node| coordinators.contains(*node))?;
    (next != first).then_some(next)
}

/// Queues a request issued by the user or by a script.
pub fn on_command(client: &mut Client, to: Option<NodeId>, op: Op, cx: &mut Context) {
    if client.requests.outstanding().is_some() {
        narrate!(cx, client::QUEUES, story::request(&op));
    }
    client.requests.push(PendingRequest { to, op, with: None });
    send_next(client, cx);
}

/// Like `Client::ask_next`, but the history records a delete as a write of null, which is what later reads return.
fn send_next(client: &mut Client, cx: &mut Context) {
    let mut target = None;
    let begun = client.requests.begin(|PendingRequest { to, op, .. }| {
        target = *to;
        cx.begin_operation(op.name(), &op.key, op.value.as_deref().filter(|value| *value != TOMBSTONE))
    });
    if begun {
        Quorum::on_begin(client, cx);
        let to = target.or(Quorum::prefers(client)).unwrap_or_else(|| cx.random_node(cx.config.nodes, None));
        client.ask(to, cx);
    }
}

pub fn on_message(client: &mut Client, from: NodeId, message: Message, cx: &mut Context) {
    let Message::Answer { origin, result } = message else { return };
    let Some(request) = client.outstanding_for(origin) else { return };
    if client.asked != Some(from) {
        return;
    }
    let writes = request.what.op.value.is_some();
    let reads_first = client.memory.reads_first;
    match result {
        Answer::Found(found) if writes && reads_first => {
            let key = request.what.op.key.clone();
            ran!(cx, "on-answer");
            client.memory.contexts.get_or_insert_default(key).join(&found.history());
            client.memory.reads_first = false;
            client.send(cx);
        }
        Answer::Found(found) if !writes => on_found(client, from, &found, cx),
        Answer::Stored(version) if writes && !reads_first => on_stored(client, from, &version, cx),
        Answer::Failed => give_up(client, cx),
        Answer::Unavailable => on_refused(client, cx),
        // Ignore duplicate replies.
        Answer::Found(_) | Answer::Stored(_) => {}
    }
}

/// Completes a read. If the result contains siblings, the client merges them and writes the merged value back
/// (semantic reconciliation, §4.4).
fn on_found(client: &mut Client, from: NodeId, found: &Siblings, cx: &mut Context) {
    let Some(PendingRequest { op, .. }) = client.finish(Outcome::Ok(live(found).text()), cx) else { return };
    let own = client.memory.required.clone();
    client.memory.told =
        Some(ClientOutcome { seen: found.history(), found: found.clone(), stored: None, own });
    client.memory.contexts.get_or_insert_default(op.key.clone()).join(&found.history());
    report_found(from, &op.key, found, cx);
    if cx.config.merge && found.len() > 1 && !is_deleted(found) {
        ran!(cx, "merge");
        let op = Op::write(&op.key, &merged(&live(found)));
        client.requests.push(PendingRequest { to: Some(from), op, with: Some(found.history()) });
    }
    send_next(client, cx);
}

fn on_stored(client: &mut Client, from: NodeId, version: &Rc<Version>, cx: &mut Context) {
    let Some(PendingRequest { op, .. }) = client.finish(Outcome::Ok(None), cx) else { return };
    let stored = Some(AcknowledgedVersion { dot: version.dot, value: version.value.clone() });
    let found = Siblings::default();
    let own = OwnWrites::default();
    client.memory.told = Some(ClientOutcome { seen: version.history(), found, stored, own });
    client.memory.contexts.get_or_insert_default(op.key.clone()).join(&version.history());
    let own = client.memory.own.get_or_insert_default(op.key.clone());
    own.versions.add(version.dot);
    own.last = Some(version.clone());
    ran!(cx, "on-answer" => story::STORED, from, story::request(&op));
    send_next(client, cx);
}

/// Ends a request that its coordinator has refused. Only one that was asked earlier can have stored anything.
fn on_refused(client: &mut Client, cx: &mut Context) {
    if client.memory.first_silent.is_some() {
        return give_up(client, cx);
    }
    let outcome = Outcome::Fail(msg!("unavailable").to_owned());
    let Some(PendingRequest { op, .. }) = client.finish(outcome, cx) else { return };
    client.memory.told = None;
    ran!(cx, "abandon" => story::FAILED, story::request(&op));
    send_next(client, cx);
}

/// Abandons a request that has failed or timed out. A write might still have been stored on some nodes.
fn give_up(client: &mut Client, cx: &mut Context) {
    let Some(request) = client.requests.outstanding() else { return };
    let writing = request.what.op.value.is_some() && !client.memory.reads_first;
    let outcome = if writing { Outcome::Unknown } else { Outcome::Fail(msg!("too few replies").to_owned()) };
    let Some(PendingRequest { op, .. }) = client.finish(outcome, cx) else { return };
    client.memory.told = None;
    let sentence = if writing { &story::UNSURE } else { &story::FAILED };
    ran!(cx, "abandon" => sentence, story::request(&op));
    send_next(client, cx);
}

/// Merges siblings by taking their union, like a shopping cart that keeps every item from any of its
/// versions. An added item is never lost, but a deleted item can reappear (§4.4).
fn merged(found: &Siblings) -> String {
    let mut parts: Vec<&str> = found.iter().flat_map(|version| version.value.split(AND)).collect();
    parts.sort_unstable();
    parts.dedup();
    parts.join(AND)
}

fn report_found(from: NodeId, key: &str, found: &Siblings, cx: &mut Context) {
    ran!(cx, "on-answer");
    if is_deleted(found) {
        narrate!(cx, story::FOUND_TOMBSTONE, from, key);
    } else if found.len() > 1 {
        narrate!(cx, story::SIBLINGS, from, key, story::values(found));
    } else {
        narrate!(cx, story::FOUND, from, key, found.text().as_deref());
    }
}
