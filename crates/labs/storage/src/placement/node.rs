//! A storage node transfers keys to their new owners and serves reads of the keys that it owns.

use super::map::Map;
use super::properties::WITHIN;
use super::schemes::{locate, owners};
use super::{Context, KEEPER, Message, Timer, key_title, story};
use crate::recent_interval::RecentInterval;
use netsplit_sim::{NodeId, narrate, ran};
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Node {
    /// The reads that are waiting for a key or a newer map, as (client, key, epoch of the client's map). Each
    /// client has at most one.
    pub waiting: Vec<WaitingRead>,
    /// Read only by the property checks.
    #[serde(skip)]
    pub interval: RecentInterval,
}

#[derive(Clone, Debug, Serialize)]
pub struct WaitingRead {
    client: NodeId,
    key: u16,
    /// The epoch of the client's map.
    epoch: u32,
}

impl Node {
    pub fn start(cx: &mut Context) -> Self {
        let first = cx.random(cx.config.look / 2, cx.config.look);
        cx.set_timer(Timer::Refresh, first);
        let mut node = Node::default();
        node.interval.note(cx.config.look, WITHIN);
        node
    }

    /// Polls for a newer map and resends unacknowledged transfers.
    pub fn on_refresh(&mut self, cx: &mut Context) {
        cx.set_timer(Timer::Refresh, cx.config.look);
        self.interval.note(cx.config.look, WITHIN);
        ran!(cx, "poll");
        cx.send(KEEPER, Message::Newer { epoch: cx.disk.map.epoch, disk: cx.disk.serial });
        ran!(cx, "resend", cx.disk.transfers.len());
        send_transfers(cx);
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::Map(map) => self.on_map(map, cx),
            Message::Transfer { key, epoch } => self.on_transfer(from, key, epoch, cx),
            Message::TransferDone { key, epoch } => on_transfer_done(from, key, epoch, cx),
            Message::Get { key, epoch } => {
                self.waiting.retain(|read| read.client != from);
                self.waiting.push(WaitingRead { client: from, key, epoch });
                self.answer(cx);
            }
            _ => {}
        }
    }

    fn on_map(&mut self, map: Rc<Map>, cx: &mut Context) {
        if map.epoch > cx.disk.map.epoch {
            ran!(cx, "on-map", map.epoch);
            let old = std::mem::replace(&mut cx.disk.map, map);
            ran!(cx, "plan");
            plan_transfers(&old, cx);
            send_transfers(cx);
            self.answer(cx);
        }
    }

    /// Accepts a key only if this node's map is at least as new as the sender's; until then, the sender
    /// retries. Under an older map the key might belong to the sender, so this node would send it straight
    /// back. The key would then cross its own acknowledgement in flight and be lost.
    fn on_transfer(&mut self, from: NodeId, key: u16, epoch: u32, cx: &mut Context) {
        ran!(cx, "on-transfer", key_title(key), epoch);
        if cx.disk.map.epoch < epoch && cx.config.same_map {
            ran!(cx, "behind", cx.disk.map.epoch);
            cx.send(KEEPER, Message::Newer { epoch: cx.disk.map.epoch, disk: cx.disk.serial });
            return;
        }
        ran!(cx, "store");
        if let Err(place) = cx.disk.keys.binary_search(&key) {
            cx.disk.keys.insert(place, key);
            narrate!(cx, story::HAS, key_title(key), from);
            // A sender with a different map doesn't know which other nodes need the key.
            if epoch != cx.disk.map.epoch {
                ran!(cx, "forward");
                let me = cx.me;
                let others = owners(key, &cx.disk.map, cx.config).into_iter().filter(|owner| *owner != me);
                cx.disk.transfers.extend(others.map(|owner| (key, owner)));
                cx.disk.transfers.sort_unstable();
            }
        }
        cx.send(from, Message::TransferDone { key, epoch });
        self.answer(cx);
    }

    /// Answers all reads that can be answered now.
    fn answer(&mut self, cx: &mut Context) {
        for WaitingRead { client, key, epoch } in std::mem::take(&mut self.waiting) {
            ran!(cx, "on-get", epoch);
            ran!(cx, "catch-up", cx.disk.map.epoch);
            let found = cx.disk.keys.contains(&key);
            if cx.disk.map.epoch < epoch {
                // The client's map is newer than this node's, but this node will catch up soon.
                self.waiting.push(WaitingRead { client, key, epoch });
            } else if !locate(key, cx).contains(&cx.me) {
                ran!(cx, "redirect");
                cx.send(client, Message::Map(cx.disk.map.clone()));
            } else if found || !cx.config.wait {
                ran!(cx, if found { "serve" } else { "missing" });
                cx.send(client, Message::Value { key, found });
            } else {
                ran!(cx, "missing");
                // The key is on its way.
                self.waiting.push(WaitingRead { client, key, epoch });
            }
        }
    }
}

fn is_owner(key: u16, cx: &Context) -> bool {
    owners(key, &cx.disk.map, cx.config).contains(&cx.me)
}

/// Plans which of this node's keys must be sent to which nodes under the new map.
///
/// A node that keeps a key sends it only to the key's new owners. A node that gives up a key needs an
/// acknowledgement from every owner before it deletes its replica. A node that has skipped an epoch also
/// sends to every owner, since an owner might have deleted the key under the skipped map. The same goes
/// for a map with a new disk.
fn plan_transfers(old: &Map, cx: &mut Context) {
    let unfinished = std::mem::take(&mut cx.disk.transfers);
    let me = cx.me;
    let missed_a_map = cx.disk.map.epoch > old.epoch + 1;
    for &key in &cx.disk.keys {
        let before = owners(key, old, cx.config);
        let now = owners(key, &cx.disk.map, cx.config);
        let to_all = missed_a_map || old.new_disks != cx.disk.map.new_disks || !now.contains(&me);
        let needs_it =
            |owner: &NodeId| to_all || !before.contains(owner) || unfinished.contains(&(key, *owner));
        let receivers = now.into_iter().filter(|owner| *owner != me).filter(needs_it);
        cx.disk.transfers.extend(receivers.map(|owner| (key, owner)));
    }
}

fn send_transfers(cx: &mut Context) {
    let moving = cx.disk.keys_to_send();
    if moving.is_empty() {
        return;
    }
    narrate!(cx, story::GIVES, moving.len(), cx.disk.keys.len());
    let epoch = cx.disk.map.epoch;
    for (key, to) in cx.disk.transfers.clone() {
        cx.send(to, Message::Transfer { key, epoch });
    }
    if !cx.config.hand_over {
        for key in moving {
            if !is_owner(key, cx) {
                ran!(cx, "delete");
                cx.disk.delete(key);
            }
        }
    }
}

/// Handles the acknowledgement of a transfer. An acknowledgement counts only if it is from the current epoch,
/// because the receiver might have passed the key on after a map change.
fn on_transfer_done(from: NodeId, key: u16, epoch: u32, cx: &mut Context) {
    let Some(place) = cx.disk.transfers.iter().position(|transfer| *transfer == (key, from)) else { return };
    if cx.disk.map.epoch == epoch || !cx.config.same_map {
        ran!(cx, "on-ack", key_title(key));
        ran!(cx, "done");
        cx.disk.transfers.remove(place);
        if cx.disk.transfers.iter().all(|(other, _)| *other != key) && !is_owner(key, cx) {
            ran!(cx, "delete");
            cx.disk.delete(key);
        }
    }
}
