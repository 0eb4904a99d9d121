//! A server's replica, and the propagation of updates to the other servers.

use super::message::{Message, Reply};
use super::tokens::Deferred;
use super::update::Update;
use super::{Config, Context, Timer, causal, ordered, story};
use crate::replica_ids::vector;
use netsplit_kit::dotted_versions::{VersionSet, missing};
use netsplit_kit::kv::{Op, RequestId};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, SortedMap, Value, narrate, ran};
use serde::Serialize;
use std::rc::Rc;

/// A server's volatile state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Server {
    /// Updates that are held back until an earlier one arrives.
    pub early: Vec<Rc<Update>>,
    /// The requests waiting for their turn in the sequencer's order, by client.
    pub waiting: SortedMap<NodeId, RequestId>,
    /// Requests that are deferred until this server has caught up with their tokens.
    pub deferred: Vec<Deferred>,
    /// When this server last asked for missed updates, in µs by its own clock.
    pub asked: Micros,
}

impl Server {
    /// Starts a server and schedules its first request for missed updates.
    pub fn start(cx: &mut Context) -> Self {
        cx.set_timer(Timer::CatchUp, cx.config.catch_up / 2);
        Server { asked: cx.now, ..Server::default() }
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::ClientRequest { origin, op, token } => self.on_request(origin, op, token, cx),
            Message::ClientReply(_) => {}
            Message::Order { origin, op } => self.assign_number(origin, op, cx),
            Message::Updates(updates) => self.on_updates(updates, cx),
            Message::Have(history) => on_have(from, &history, cx),
        }
    }

    /// Executes a request as the consistency model requires.
    pub(super) fn execute(&mut self, origin: RequestId, op: Op, cx: &mut Context) {
        if cx.config.promise.is_ordered() {
            self.on_ordered_request(origin, op, cx);
        } else {
            self.on_local_request(origin, op, cx);
        }
    }

    /// Applies each update as soon as the model allows it. One update can unblock others.
    fn on_updates(&mut self, updates: Vec<Rc<Update>>, cx: &mut Context) {
        ran!(cx, "on-updates");
        for update in updates {
            if !cx.disk.known.contains(update.dot) && !self.early.contains(&update) {
                self.early.push(update);
            }
        }
        while let Some(place) =
            self.early.iter().position(|update| is_ready(update, &cx.disk.known, cx.config))
        {
            let update = self.early.remove(place);
            ran!(cx, "check-ready", vector(&cx.disk.known), vector(&update.past), update.dot.count);
            ran!(cx, "deliver");
            if update.op.value.is_some() {
                narrate!(cx, story::COPIES, update.to_string());
            }
            apply_update(self, &update, cx);
        }
        if let Some(update) = self.early.last() {
            ran!(cx, "check-ready", vector(&cx.disk.known), vector(&update.past), update.dot.count);
            ran!(cx, "hold", update.to_string() => story::HOLDS_BACK, update.to_string());
        }
        self.resume_deferred(cx);
    }

    /// Runs anti-entropy: asks the other servers for any updates that this server has missed.
    pub fn catch_up(&mut self, cx: &mut Context) {
        self.asked = cx.now;
        cx.set_timer(Timer::CatchUp, cx.config.catch_up);
        if cx.config.repair {
            ran!(cx, "catch-up", vector(&cx.disk.known));
            let have = cx.disk.known.clone();
            for other in others(cx).iter() {
                cx.send(other, Message::Have(have.clone()));
            }
        }
    }
}

/// Whether a server that has applied the updates in `known` can apply `update`.
pub fn is_ready(update: &Update, known: &VersionSet, config: &Config) -> bool {
    if config.promise.is_ordered() {
        ordered::is_next(update, known, config)
    } else {
        causal::has_causes(update, known, config)
    }
}

/// Applies an update, and replies if its client is waiting at this server.
pub fn apply_update(server: &mut Server, update: &Rc<Update>, cx: &mut Context) {
    ran!(cx, "apply", update.to_string(), update.dot.count);
    ran!(cx, "log");
    let disk = &mut *cx.disk;
    disk.log.push(update.clone());
    disk.known.add(update.dot);
    disk.latest = update.stamp.max(disk.latest);
    let origin = update.origin;
    let key = &update.op.key;
    if update.op.value.is_some() {
        let last = disk.written.get_or_insert_default((origin.client, origin.session));
        *last = origin.serial.max(*last);
        let stored = disk.store.get(key).cloned();
        ran!(cx, "compare", Value::Time(update.stamp), stored.as_ref().map(|old| Value::Time(old.stamp)));
        let newer =
            stored.filter(|stored| !cx.config.promise.is_ordered() && !causal::is_later(update, stored, cx));
        if let Some(stored) = newer {
            narrate!(cx, story::OLDER, update.to_string(), stored.to_string());
        } else {
            ran!(cx, "store");
            cx.disk.store.insert(key.clone(), update.clone());
        }
    }
    if server.waiting.get(&origin.client) == Some(&origin) {
        ran!(cx, "reply", origin.client);
        server.waiting.remove(&origin.client);
        narrate!(cx, story::IN_TURN, update.to_string(), origin.client);
        if update.op.value.is_some() {
            acknowledge(origin, cx);
        } else {
            send_value(origin, key, cx);
        }
    }
}

/// Tells a client that its write has succeeded.
pub fn acknowledge(origin: RequestId, cx: &mut Context) {
    let token = cx.disk.known.clone();
    cx.send(origin.client, Message::ClientReply(Reply { origin, is_read: false, found: None, token }));
}

/// Sends a client the local replica's value for `key`.
fn send_value(origin: RequestId, key: &str, cx: &mut Context) {
    let found = cx.disk.store.get(key).cloned();
    let token = cx.disk.known.clone();
    cx.send(origin.client, Message::ClientReply(Reply { origin, is_read: true, found, token }));
}

/// Answers a read immediately, although the local replica might be stale.
pub fn read(origin: RequestId, key: &str, cx: &mut Context) {
    let found = cx.disk.store.get(key).and_then(|update| update.op.value.clone());
    ran!(cx, "read", found.as_deref());
    match found {
        Some(value) => narrate!(cx, story::READS, origin.client, key, &*value),
        None => narrate!(cx, story::NOTHING, origin.client, key),
    }
    send_value(origin, key, cx);
}

/// Whether this write has already been applied, which makes the request a duplicate.
pub fn is_written(RequestId { client, session, serial }: RequestId, cx: &Context) -> bool {
    cx.disk.written.get(&(client, session)).is_some_and(|last| serial <= *last)
}

pub fn broadcast(update: &Rc<Update>, cx: &mut Context) {
    ran!(cx, "broadcast");
    for other in others(cx).iter() {
        cx.send(other, Message::Updates(vec![update.clone()]));
    }
}

fn others(cx: &Context) -> Tally {
    Tally::first(cx.config.servers).without(cx.me)
}

/// Sends another server the updates that it lacks.
fn on_have(from: NodeId, history: &VersionSet, cx: &mut Context) {
    ran!(cx, "on-catch-up", vector(history));
    if !history.covers(&cx.disk.known) {
        ran!(cx, "send-missing");
        let missing = missing(&cx.disk.log, &cx.disk.known, history, |update| update.dot);
        cx.send(from, Message::Updates(missing));
    }
}
