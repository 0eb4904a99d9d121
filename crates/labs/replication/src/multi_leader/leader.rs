//! A leader accepts writes without coordination and replicates them asynchronously.
//!
//! As in Bayou (Terry et al. 1995, §3), pairs of servers also run anti-entropy to find the writes that one of
//! them has missed.

use super::message::Message;
use super::write::Write;
use super::{Context, Disk, Timer, Topology, story};
use crate::replica_ids::{host, replica_id, vector};
use netsplit_kit::client::{self, Answer};
use netsplit_kit::conflicts::rival;
use netsplit_kit::dotted_versions::{Dot, Siblings, Version, VersionSet, missing};
use netsplit_kit::kv::{Op, RequestId};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, Value, narrate, ran};
use serde::Serialize;
use std::rc::Rc;

/// A leader's volatile state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Leader {
    /// Writes that are waiting for their causal predecessors.
    pub held_back: Vec<Rc<Write>>,
    /// When this leader last started a round of anti-entropy, in µs on its local clock.
    pub last_catch_up: Micros,
}

impl Leader {
    /// Creates the leader's state and schedules the first round of anti-entropy.
    pub fn start(cx: &mut Context) -> Self {
        cx.set_timer(Timer::CatchUp, cx.config.catch_up / 2);
        Leader { held_back: Vec::new(), last_catch_up: cx.now }
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::ClientRequest { origin, op } => on_request(origin, op, cx),
            Message::ClientReply { .. } => {}
            Message::Writes(writes) => self.on_writes(writes, cx),
            Message::Have(history) => on_have(from, &history, cx),
        }
    }

    /// Applies other leaders' writes in causal order.
    fn on_writes(&mut self, writes: Vec<Rc<Write>>, cx: &mut Context) {
        ran!(cx, "on-writes");
        for write in writes {
            if !cx.disk.known.contains(write.version.dot) && !self.held_back.contains(&write) {
                self.held_back.push(write);
            }
        }
        // Applying one write can unblock others.
        while let Some(place) = self.held_back.iter().position(|write| is_deliverable(write, cx)) {
            let write = self.held_back.remove(place);
            ran!(cx, "check-past", vector(&cx.disk.known), vector(&write.version.past));
            ran!(cx, "deliver" => story::COPIES, write.to_string(), host(write.version.dot.node));
            apply(&write, cx);
            replicate(&write, cx);
        }
        if let Some(write) = self.held_back.last() {
            ran!(cx, "check-past", vector(&cx.disk.known), vector(&write.version.past));
            ran!(cx, "hold", write.to_string() => story::HOLDS_BACK, write.to_string());
        }
    }

    /// Runs a round of anti-entropy: sends this leader's version vector to its peers, which reply with the
    /// writes that this leader lacks.
    pub fn catch_up(&mut self, cx: &mut Context) {
        self.last_catch_up = cx.now;
        cx.set_timer(Timer::CatchUp, cx.config.catch_up);
        if cx.config.repair {
            ran!(cx, "catch-up", vector(&cx.disk.known));
            let have = cx.disk.known.clone();
            // In a ring, writes only come from the predecessor.
            let sources = if cx.config.links == Topology::Ring {
                Tally::default().with(neighbour(cx.config.servers - 1, cx))
            } else {
                others(cx)
            };
            for other in sources.iter() {
                cx.send(other, Message::Have(have.clone()));
            }
        }
    }
}

/// Executes a request locally and replies without waiting for any other leader.
fn on_request(origin: RequestId, op: Op, cx: &mut Context) {
    let RequestId { client, session, serial } = origin;
    let Some(value) = op.value else {
        let found = cx.disk.store.get(&op.key).and_then(|stored| cx.config.conflicts.shown(stored));
        ran!(cx, "on-read", &*op.key);
        ran!(cx, "read", found.as_deref());
        match found.as_deref() {
            Some(value) => narrate!(cx, story::READS, client, &*op.key, value),
            None => narrate!(cx, story::FINDS_NOTHING, client, &*op.key),
        }
        let answer = Answer::Done(found.map(Into::into));
        return cx.send(client, Message::ClientReply { origin, answer });
    };
    ran!(cx, "check-retry");
    if cx.disk.answered.get(&(client, session)).is_some_and(|last| serial <= *last) {
        narrate!(cx, client::TWICE, client);
    } else {
        let write = new_write(origin, op.key, value, cx);
        ran!(cx, "apply-own" => story::ACCEPTS, write.to_string(), client);
        apply(&write, cx);
        replicate(&write, cx);
    }
    ran!(cx, "acknowledge");
    cx.send(client, Message::ClientReply { origin, answer: Answer::Done(None) });
}

/// Creates a write whose timestamp is higher than any seen so far, even if the local clock is behind (Lamport
/// 1978).
fn new_write(origin: RequestId, key: Rc<str>, value: Rc<str>, cx: &mut Context) -> Rc<Write> {
    ran!(cx, "past", vector(&cx.disk.known));
    ran!(cx, "stamp", Value::Time(cx.timestamp));
    ran!(cx, "raise", Value::Time(cx.disk.latest));
    let Disk { known, made, latest, wipes, .. } = &mut *cx.disk;
    *made += 1;
    let stamp = if cx.config.after_seen { cx.timestamp.max(*latest + 1) } else { cx.timestamp };
    let dot = Dot { node: replica_id(cx.me, *wipes), count: *made };
    Rc::new(Write {
        origin,
        key,
        version: Rc::new(Version { value, dot, past: known.clone(), stamp }),
        made: cx.now,
    })
}

/// Logs and stores a write, and resolves any conflict with the stored versions.
fn apply(write: &Rc<Write>, cx: &mut Context) {
    let how = cx.config.conflicts;
    let new = &write.version;
    ran!(cx, "apply", write.to_string());
    ran!(cx, "log");
    let Disk { log, known, latest, store, answered, .. } = &mut *cx.disk;
    let last = answered.get_or_insert_default((write.origin.client, write.origin.session));
    *last = write.origin.serial.max(*last);
    log.push(write.clone());
    known.add(new.dot);
    *latest = new.stamp.max(*latest);
    let stored = store.get_or_insert_default(write.key.clone());
    let old_stamp = stored.iter().next().map(|old| old.stamp);
    // A retry at another leader writes the same value twice. That isn't a conflict, since no data is lost.
    let rival = rival(stored, new).filter(|old| *old != new.value);
    if cx.config.by_stamp {
        how.add_version(stored, new);
    } else {
        *stored = Siblings::one(new.clone());
    }
    let stored = stored.clone();
    ran!(cx, "compare", Value::Time(new.stamp), old_stamp.map(Value::Time));
    if stored.iter().any(|version| version.dot == new.dot) {
        ran!(cx, "drop");
        ran!(cx, "store");
    }
    let Some(old) = rival else { return };
    if cx.config.by_stamp {
        how.tell(&write.key, [&*old, &*new.value], &stored, cx);
    } else {
        narrate!(cx, story::NEWEST_STAYS, &*write.key, &*old, &*new.value, &*old);
    }
}

/// Returns whether every write that happened before `write` has been applied.
fn is_deliverable(write: &Write, cx: &Context) -> bool {
    !cx.config.causal || cx.disk.known.covers(&write.version.past)
}

/// Sends a write to other leaders. In the all-to-all topology, only the leader that accepted the write sends
/// it. In a ring, each leader forwards it until every leader has it.
fn replicate(write: &Rc<Write>, cx: &mut Context) {
    let maker = host(write.version.dot.node);
    let to = if cx.config.links == Topology::Ring {
        Tally::default().with(neighbour(1, cx)).without(maker)
    } else if maker == cx.me {
        others(cx)
    } else {
        Tally::default()
    };
    for other in to.iter() {
        ran!(cx, if maker == cx.me { "send" } else { "forward" });
        cx.send(other, Message::Writes(vec![write.clone()]));
    }
}

fn others(cx: &Context) -> Tally {
    Tally::first(cx.config.servers).without(cx.me)
}

/// Returns the leader that is `places` steps further round the ring.
fn neighbour(places: u64, cx: &Context) -> NodeId {
    NodeId(((u64::from(cx.me.0) + places) % cx.config.servers) as u16)
}

/// Replies to a peer's version vector with the writes that the peer lacks.
fn on_have(from: NodeId, history: &VersionSet, cx: &mut Context) {
    ran!(cx, "on-catch-up", vector(history));
    if history.covers(&cx.disk.known) {
        return;
    }
    ran!(cx, "send-missing");
    let missing = missing(&cx.disk.log, &cx.disk.known, history, |write| write.version.dot);
    cx.send(from, Message::Writes(missing));
}
