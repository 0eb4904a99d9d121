//! A client sends each request straight to the group that its cached map names. It asks the controller only
//! when the map turns out to be wrong (Bigtable, §5.1).

use super::map::{Configuration, KEYS, Key};
use super::{Action, CONTROLLER, Context, Message, Request, Timer, story};
use netsplit_kit::store_picture::pair;
use netsplit_sim::{Outcome, narrate, ran};
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Serialize)]
pub struct Client {
    pub map: Rc<Configuration>,
    /// The number of the latest request.
    pub serial: u32,
}

/// The request that a client is waiting for.
#[derive(Clone, Debug, Serialize)]
pub struct Pending {
    operation: u32,
    pub request: Request,
}

/// A client has one request open at a time, so one serial number per client is enough to detect duplicates.
pub fn begin(pending: &mut Option<Pending>, key: Key, action: Action, cx: &mut Context) {
    if pending.is_some() {
        return narrate!(cx, story::BUSY);
    }
    let (name, value) = match &action {
        Action::Read => ("read", None),
        Action::Write(value) => ("write", Some(&**value)),
        Action::Append(value) => ("append", Some(&**value)),
    };
    let operation = cx.begin_operation(name, &key.to_string(), value);
    let client = cx.disk.client();
    client.serial += 1;
    let request = Request { serial: client.serial, number: 0, key, action };
    let shard = client.map.shard_of(key);
    ran!(cx, "begin", request.serial => story::ROUTES, key.to_string(), shard.range.to_string(), shard.owner);
    ran!(cx, "request", shard.owner);
    send(pending.insert(Pending { operation, request }), cx);
}

fn send(Pending { request, .. }: &mut Pending, cx: &mut Context) {
    let map = cx.disk.configuration();
    request.number = map.number;
    cx.send(map.shard_of(request.key).owner, Message::Request(request.clone()));
    cx.set_timer(Timer::Retry, cx.config.timeout);
}

pub fn on_reply(pending: &mut Option<Pending>, serial: u32, value: Option<Rc<str>>, cx: &mut Context) {
    let Some(Pending { operation, request }) = pending.take_if(|open| open.request.serial == serial) else {
        return;
    };
    ran!(cx, "on-reply");
    cx.cancel_timer(Timer::Retry);
    match (request.action, &value) {
        (Action::Read, Some(value)) => narrate!(cx, story::READS, pair(&request.key.to_string(), value)),
        (Action::Read, None) => narrate!(cx, story::READS_NOTHING, request.key.to_string()),
        _ => narrate!(cx, story::ACKNOWLEDGED, request.key.to_string()),
    }
    cx.end_operation(operation, Outcome::Ok(value.map(|value| value.to_string())));
}

pub fn on_wrong_group(pending: Option<&Pending>, serial: u32, cx: &mut Context) {
    if pending.is_some_and(|open| open.request.serial == serial) {
        ran!(cx, "query" => story::QUERIES);
        cx.send(CONTROLLER, Message::Query);
    }
}

/// A silent group might have handed the shard over and then crashed, so the client also checks its map.
pub fn on_timeout(pending: Option<&mut Pending>, cx: &mut Context) {
    if let Some(pending) = pending {
        ran!(cx, "retry" => story::RETRIES);
        send(pending, cx);
        cx.send(CONTROLLER, Message::Query);
    }
}

pub fn on_map(pending: Option<&mut Pending>, map: Rc<Configuration>, cx: &mut Context) {
    if map.number <= cx.disk.configuration().number {
        return;
    }
    ran!(cx, "on-map", map.number);
    let old = std::mem::replace(&mut cx.disk.client().map, map);
    let Some(pending) = pending else { return };
    let owner = cx.disk.configuration().shard_of(pending.request.key).owner;
    if owner != old.shard_of(pending.request.key).owner {
        ran!(cx, "reroute", owner => story::REROUTES, cx.disk.configuration().number, owner);
        send(pending, cx);
    }
}

pub fn request_at_random(pending: &mut Option<Pending>, cx: &mut Context) {
    schedule(cx);
    if pending.is_none() {
        let key = Key(cx.random(0, u64::from(KEYS) - 1) as u8);
        let digit = cx.random(1, 9).to_string().into();
        let action = match cx.random(0, 4) {
            0 => Action::Append(digit),
            1 | 2 => Action::Write(digit),
            _ => Action::Read,
        };
        begin(pending, key, action, cx);
    }
}

/// Schedules the next random request, unless the rate is 0.
pub fn schedule(cx: &mut Context) {
    // The rate is in hundredths of a request per second.
    if let Some(mean) = 100_000_000_u64.checked_div(cx.config.rate) {
        let after = cx.random(mean / 2, mean + mean / 2);
        cx.set_timer(Timer::Request, after);
    }
}
