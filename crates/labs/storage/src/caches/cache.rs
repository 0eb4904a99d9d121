//! The shared look-aside cache. It never talks to the database.

use super::calls::{Arrival, Calls};
use super::{Body, Context, Item, Message, Scheme, Timer, story};
use netsplit_sim::{MS, Micros, NodeId, Value, narrate, ran};
use serde::Serialize;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Cache {
    pub item: Option<Item>,
    /// The web server that was last sent to the database, and when, until the key is set or deleted.
    pub filler: Option<(NodeId, Micros)>,
    pub hits: u64,
    pub misses: u64,
    /// The latest answer, with its number among all answers and its receiver.
    pub latest: Option<(u64, NodeId, Body)>,
    /// Tokens up to this one are no longer valid.
    void_up_to: u64,
    pub(super) calls: Calls,
}

impl Cache {
    pub(super) fn start(cx: &mut Context) -> Self {
        if cx.now > 0 {
            narrate!(cx, story::STARTS_EMPTY;);
        }
        Cache { void_up_to: cx.disk.counter, ..Cache::default() }
    }

    pub(super) fn on_call(&mut self, from: NodeId, Message { call, body }: Message, cx: &mut Context) {
        if let Arrival::Repeated(answer) = self.calls.admit(from, call) {
            ran!(cx, "repeat");
            if let Some(answer) = answer {
                cx.send(from, answer);
            }
            return;
        }
        let answer = match body {
            Body::Peek if self.item.is_none() => {
                self.misses += 1;
                ran!(cx, "not-found" => story::MISS; from);
                Body::NotFound
            }
            Body::Get | Body::Peek => self.get(from, cx),
            Body::Set { item, token } => self.set(from, item, token, cx),
            Body::Delete => self.delete(from, cx),
            Body::Ping => Body::Pong,
            _ => return,
        };
        self.latest = Some((self.latest.map_or(1, |(count, ..)| count + 1), from, answer));
        cx.send(from, self.calls.answer(from, call, answer));
    }

    /// §3.2.1: a miss comes with a lease token, but only once per interval. Other web servers have to wait. The
    /// token's holder asks again only if it has given up on its query, and then it gets a new token.
    fn get(&mut self, from: NodeId, cx: &mut Context) -> Body {
        if let Some(item) = self.item {
            self.hits += 1;
            ran!(cx, "hit", item.price => story::HIT; from, item.price);
            return Body::Hit(item);
        }

        self.misses += 1;
        let has_leases = cx.config.scheme == Scheme::LookAside;
        if has_leases
            && cx.config.ration
            && let Some((filler, since)) = self.filler
            && filler != from
            && cx.now < since + cx.config.token_interval
        {
            ran!(cx, "wait", filler => story::TOLD_TO_WAIT; from, filler);
            return Body::Wait;
        }

        self.filler = Some((from, cx.now));
        if !(has_leases && cx.config.tokens) {
            ran!(cx, "miss", Value::None => story::MISS; from);
            return Body::Miss { token: None };
        }
        cx.disk.counter += 1;
        ran!(cx, "miss", cx.disk.counter => story::MISS_WITH_TOKEN; from, cx.disk.counter);
        Body::Miss { token: Some(cx.disk.counter) }
    }

    /// §3.2.1: stores the value only if its token is still valid.
    fn set(&mut self, from: NodeId, item: Item, token: Option<u64>, cx: &mut Context) -> Body {
        ran!(cx, "on-set", item.price);
        if let Some(token) = token.filter(|token| *token <= self.void_up_to) {
            ran!(cx, "refuse", token => story::REJECTS_SET; from, item.price, token);
            return Body::NotStored;
        }
        ran!(cx, "store");
        self.replace(Some(item), cx);
        if cx.config.scheme == Scheme::Expiry {
            ran!(cx, "start-ttl", Value::Time(cx.config.ttl));
            cx.set_timer(Timer::Expiry, cx.config.ttl);
        }
        narrate!(cx, story::STORES; from, item.price);
        Body::Stored(item)
    }

    fn delete(&mut self, from: NodeId, cx: &mut Context) -> Body {
        let has_tokens = cx.config.tokens && cx.config.scheme == Scheme::LookAside;
        match self.filler {
            Some((filler, _)) if has_tokens => narrate!(cx, story::DELETES_TOKEN; from, filler),
            _ => narrate!(cx, story::DELETES; from),
        }
        ran!(cx, "delete");
        self.replace(None, cx);
        if cx.config.scheme == Scheme::Expiry {
            cx.cancel_timer(Timer::Expiry);
        }
        Body::Deleted
    }

    pub(super) fn expire(&mut self, cx: &mut Context) {
        self.item = None;
        ran!(cx, "expire" => story::TTL_ENDS; cx.config.ttl / MS);
    }

    /// Any change to the key invalidates the tokens that were given out before it.
    fn replace(&mut self, item: Option<Item>, cx: &mut Context) {
        ran!(cx, "cancel");
        self.item = item;
        self.filler = None;
        self.void_up_to = cx.disk.counter;
    }
}
