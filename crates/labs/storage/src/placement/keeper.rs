//! The keeper holds the authoritative cluster map. The other nodes poll it for newer versions.

use super::{Context, Message, story};
use netsplit_sim::{NodeId, Value, narrate, ran};
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Keeper {
    /// A bit mask of the keys that the picture leaves out. It has no effect on the run.
    #[serde(skip)]
    pub hidden_keys: u64,
}

/// A wiped keeper is back at the first map. It needs a fresh epoch, or the others would keep the lost map.
pub fn start(cx: &mut Context) -> Keeper {
    if cx.disk.map.epoch < cx.disk.lost_epoch {
        Rc::make_mut(&mut cx.disk.map).epoch = cx.disk.lost_epoch + 1;
    }
    Keeper::default()
}

/// As in Ceph, a replaced disk starts a new epoch, so that the other replicas refill it.
pub fn note_disk(node: NodeId, serial: u32, cx: &mut Context) {
    if serial > 0 && !cx.disk.map.new_disks.contains(&(node, serial)) {
        ran!(cx, "new-disk");
        let map = Rc::make_mut(&mut cx.disk.map);
        map.new_disks.push((node, serial));
        map.epoch += 1;
        narrate!(cx, story::NEW_DISK, node, cx.disk.map.epoch);
    }
}

pub fn on_newer(from: NodeId, epoch: u32, cx: &mut Context) {
    ran!(cx, "on-newer", epoch);
    if cx.disk.map.epoch > epoch {
        ran!(cx, "send-map", cx.disk.map.epoch);
        cx.send(from, Message::Map(cx.disk.map.clone()));
    }
}

/// Changes a node's weight. A weight of 0 removes the node from the map.
pub fn set_weight(node: NodeId, weight: u32, cx: &mut Context) {
    ran!(cx, "change", node);
    let next = cx.disk.map.with_weight(node, weight);
    if next.members.is_empty() || next.members == cx.disk.map.members {
        return;
    }
    let is_new = next.members.len() > cx.disk.map.members.len();
    ran!(cx, "publish", next.epoch);
    cx.disk.map = Rc::new(next);
    let epoch = Value::from(cx.disk.map.epoch);
    match weight {
        0 => narrate!(cx, story::TAKES_OUT, node, epoch),
        _ if is_new => narrate!(cx, story::TAKES_IN, node, weight, epoch),
        _ => narrate!(cx, story::REWEIGHTS, node, weight, epoch),
    }
}
