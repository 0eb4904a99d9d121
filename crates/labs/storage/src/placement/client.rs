//! A client locally computes which node holds a key, and reads the key from that node.

use super::map::Map;
use super::schemes::locate;
use super::{Context, KEEPER, Message, Timer, key_name, key_title, story};
use netsplit_kit::client::{is_due, set_wake_timer};
use netsplit_sim::{MS, Micros, NodeId, Outcome, narrate, ran};
use netsplit_text::msg;
use serde::Serialize;
use std::rc::Rc;

/// The time of the first client's first read, in µs.
const FIRST: Micros = 20 * MS;

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Read {
    /// The read's operation number in the history.
    pub operation: u32,
    pub key: u16,
    pub asked: Option<NodeId>,
    /// The number of timeouts so far. Each timeout moves the read to the next replica.
    pub timeouts: u32,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Client {
    pub pending: Option<Read>,
    /// Whether the client has started a read yet.
    pub begun: bool,
    /// The last key that was reported missing.
    pub missed: Option<u16>,
}

impl Client {
    pub fn start(cx: &mut Context) -> Self {
        let is_first = u64::from(cx.me.0) == cx.config.nodes + cx.config.outside + 1;
        if cx.config.rate > 0 && is_first {
            cx.set_timer(Timer::Workload, FIRST);
        } else {
            set_wake_timer(cx.config.rate, Timer::Workload, cx);
        }
        Client::default()
    }

    /// Starts a read. Any pending read is abandoned, since its key might be permanently unavailable.
    pub fn read(&mut self, key: u16, cx: &mut Context) {
        if let Some(read) = self.pending {
            narrate!(cx, story::GIVES_UP, key_title(read.key));
            cx.end_operation(read.operation, Outcome::Unknown);
        }
        self.begun = true;
        let operation = cx.begin_operation("read", &key_name(key), None);
        self.pending = Some(Read { operation, key, asked: None, timeouts: 0 });
        self.ask(cx);
    }

    fn ask(&mut self, cx: &mut Context) {
        let Some(read) = &mut self.pending else { return };
        let key = read.key;
        let owners = locate(read.key, cx);
        let Some(&node) = owners.get(read.timeouts as usize % owners.len().max(1)) else { return };
        match read.asked.replace(node).filter(|before| owners.contains(before)) {
            Some(before) if before == node => narrate!(cx, story::ASKS_AGAIN, node, key_title(key)),
            Some(before) => narrate!(cx, story::TRIES_NEXT, before, node, key_title(key)),
            None => narrate!(cx, story::ASKS, node, key_title(key)),
        }
        ran!(cx, "get", cx.disk.map.epoch, node);
        cx.send(node, Message::Get { key, epoch: cx.disk.map.epoch });
        cx.set_timer(Timer::Timeout, cx.config.look);
    }

    /// Installs a newer map and retries the pending read. The map comes from the keeper, or from a node that
    /// no longer owns the key.
    pub fn on_map(&mut self, map: &Rc<Map>, cx: &mut Context) {
        if map.epoch > cx.disk.map.epoch {
            ran!(cx, "learn", map.epoch);
            cx.disk.map = map.clone();
            narrate!(cx, story::LEARNS, map.epoch);
            self.ask(cx);
        }
    }

    pub fn on_value(&mut self, from: NodeId, key: u16, found: bool, cx: &mut Context) {
        let awaited = |read: &mut Read| read.key == key && (found || read.asked == Some(from));
        let Some(Read { operation, .. }) = self.pending.take_if(awaited) else { return };
        ran!(cx, "on-value");
        cx.cancel_timer(Timer::Timeout);
        if found {
            narrate!(cx, story::READS, from, key_title(key));
            cx.end_operation(operation, Outcome::Ok(Some(format!("v{key}"))));
        } else {
            self.missed = Some(key);
            cx.end_operation(operation, Outcome::Fail(msg!(outcome: "key not found").to_owned()));
        }
    }

    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        if timer == Timer::Timeout {
            if let Some(read) = &mut self.pending {
                read.timeouts += 1;
            }
            ran!(cx, "timeout");
            cx.send(KEEPER, Message::Newer { epoch: cx.disk.map.epoch, disk: 0 });
            self.ask(cx);
            return;
        }
        if is_due(cx.config.rate, !self.begun, cx) {
            let key = cx.random(1, cx.disk.map.keys().len() as u64) as u16;
            if self.pending.is_none() {
                self.read(key, cx);
            }
        }
        set_wake_timer(cx.config.rate, Timer::Workload, cx);
    }
}
