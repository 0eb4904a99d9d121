//! The database. If the web servers have their own caches, it also tracks their copies (Gray and Cheriton, §2).

use super::calls::{Arrival, Calls, RESEND_AFTER};
use super::{Body, Context, Item, Message, Price, Scheme, Timer, capacity, story};
use netsplit_sim::{MS, Micros, NodeId, narrate, ran};
use serde::Serialize;

/// How long the database tries to break a callback before it writes anyway, in µs.
const CALLBACK_TIMEOUT: Micros = 250 * MS;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Database {
    pub item: Item,
    pub queries: u64,
    /// The web servers that might have a copy, each with the time at which a write stops waiting for it.
    pub holders: Vec<(NodeId, Micros)>,
    /// The writes that wait for the holders.
    pub writes: Vec<WaitingWrite>,
    pub(super) calls: Calls,
    /// The newest version that a wipe has destroyed. Its number must not be used again.
    pub(super) lost_version: u64,
    /// The queries in progress, if queries take time.
    pub open: Vec<capacity::Query>,
    /// The number of failed queries. No handler reads it.
    #[serde(skip)]
    pub failures: u64,
}

#[derive(Clone, Debug, Serialize)]
pub struct WaitingWrite {
    pub writer: NodeId,
    pub call: u64,
    pub price: Price,
}

pub(super) fn on_message(from: NodeId, Message { call, body }: Message, cx: &mut Context) {
    if let Body::Approve { version } = body {
        return on_approval(from, version, cx);
    }
    match (cx.disk.database.calls.admit(from, call), body) {
        (Arrival::Repeated(Some(answer)), _) => {
            ran!(cx, "repeat");
            cx.send(from, answer);
        }
        (Arrival::New, Body::Select) if cx.config.query_time > 0 => capacity::begin(from, call, cx),
        (Arrival::New, Body::Select) => select(from, call, cx),
        (Arrival::New, Body::Update(price)) => update(from, call, price, cx),
        (Arrival::New, Body::Ping) => {
            let answer = cx.disk.database.calls.answer(from, call, Body::Pong);
            cx.send(from, answer);
        }
        _ => {}
    }
}

pub(super) fn on_timer(timer: Timer, cx: &mut Context) {
    match timer {
        Timer::QueryEnd(web) => capacity::end(web, cx),
        _ => chase_holders(cx),
    }
}

/// A read gets a lease, unless a write is waiting. New leases could hold that write up for ever.
pub(super) fn select(from: NodeId, call: u64, cx: &mut Context) {
    let database = &mut cx.disk.database;
    let scheme = cx.config.scheme;
    let item = database.item;
    let is_promised = cx.config.cache().is_none() && database.writes.is_empty();
    database.queries += 1;
    if is_promised {
        let until = if scheme == Scheme::Leases { cx.now + cx.config.term } else { Micros::MAX };
        database.holders.retain(|(holder, _)| *holder != from);
        database.holders.push((from, until));
        ran!(cx, "grant", from);
    }
    ran!(cx, "select", item.price);
    let answer = cx.disk.database.calls.answer(from, call, Body::Row { item, is_promised });
    cx.send(from, answer);
    match scheme {
        Scheme::Leases if is_promised => {
            narrate!(cx, story::GRANTS_LEASE; from, item.price, cx.config.term / MS);
        }
        Scheme::Callbacks if is_promised => narrate!(cx, story::PROMISES_CALLBACK; from, item.price),
        _ => narrate!(cx, story::SELECTS; from, item.price),
    }
    await_next_expiry(cx);
}

/// The writer has dropped its own copy, so only the other holders have to approve.
fn update(from: NodeId, call: u64, price: Price, cx: &mut Context) {
    ran!(cx, "on-update", price);
    ran!(cx, "remove-writer");
    let database = &mut cx.disk.database;
    database.holders.retain(|(holder, until)| *holder != from && cx.now < *until);
    database.writes.push(WaitingWrite { writer: from, call, price });
    if cx.config.scheme == Scheme::Callbacks {
        for (_, until) in &mut database.holders {
            *until = (cx.now + CALLBACK_TIMEOUT).min(*until);
        }
    }
    if cx.config.scheme == Scheme::Leases && !cx.config.wait_out {
        invalidate_copies(cx);
        ran!(cx, "defer");
        cx.disk.database.holders.clear();
    } else if !database.holders.is_empty() {
        ran!(cx, "defer" => story::DEFERS_WRITE; from, price);
    }
    chase_holders(cx);
}

fn on_approval(from: NodeId, version: u64, cx: &mut Context) {
    if version == cx.disk.database.item.version {
        ran!(cx, "on-approve", from);
        cx.disk.database.holders.retain(|(holder, _)| *holder != from);
        commit_if_free(cx);
    }
}

/// Forgets the holders whose time is up. If a write is still waiting, asks the others for their approval.
pub(super) fn chase_holders(cx: &mut Context) {
    let (over, running) =
        cx.disk.database.holders.iter().copied().partition::<Vec<_>, _>(|(_, until)| *until <= cx.now);
    cx.disk.database.holders = running;
    for &(holder, _) in &over {
        ran!(cx, "remove-holder", holder);
    }
    if !cx.disk.database.writes.is_empty() {
        for (holder, _) in over {
            if cx.config.scheme == Scheme::Leases {
                narrate!(cx, story::WAITED_OUT; holder);
            } else {
                narrate!(cx, story::GIVES_UP; holder);
            }
        }
        invalidate_copies(cx);
        cx.set_timer(Timer::Resend, RESEND_AFTER);
        commit_if_free(cx);
    }
    await_next_expiry(cx);
}

fn invalidate_copies(cx: &mut Context) {
    let body = Body::Invalidate { version: cx.disk.database.item.version };
    for (holder, _) in cx.disk.database.holders.clone() {
        ran!(cx, "invalidate", cx.disk.database.item.version);
        cx.send(holder, Message { call: 0, body });
    }
}

fn commit_if_free(cx: &mut Context) {
    if !cx.disk.database.holders.is_empty() {
        return;
    }
    cx.cancel_timer(Timer::Resend);
    for WaitingWrite { writer, call, price } in std::mem::take(&mut cx.disk.database.writes) {
        let database = &mut cx.disk.database;
        database.item = Item { price, version: database.item.version.max(database.lost_version) + 1 };
        let answer = database.calls.answer(writer, call, Body::Updated(database.item));
        cx.send(writer, answer);
        ran!(cx, "commit", price => story::COMMITS; writer, price);
    }
}

fn await_next_expiry(cx: &mut Context) {
    match cx.disk.database.holders.iter().map(|(_, until)| *until).min().filter(|until| *until < Micros::MAX)
    {
        Some(until) => cx.set_timer(Timer::Expiry, until.saturating_sub(cx.now).max(1)),
        None => cx.cancel_timer(Timer::Expiry),
    }
}
