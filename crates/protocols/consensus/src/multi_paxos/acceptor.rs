//! Acceptors: as in `paxos`, but that a promise holds for all slots at once (§3).

use super::disk::Entry;
use super::message::{Message, Promise};
use super::server::Server;
use super::{Context, replica, story};
use netsplit_sim::{NodeId, SortedMap, narrate};

/// A restarted server keeps its promise and what it has accepted (§2.2): if it forgot them, a slot could get a second command.
pub fn start(cx: &mut Context) {
    // At time 0, a promise on disk comes from a preset.
    if !cx.config.stable && cx.disk.promised > 0 && cx.now > 0 {
        (cx.disk.promised, cx.disk.accepted) = (0, SortedMap::default());
        narrate!(cx, story::FORGETS);
    }
}

/// Phase 1b: one promise covers every slot from here on, and lists the few of them in which something has been accepted (§3).
pub fn promise(n: u64, slot: u64, cx: &mut Context) -> Promise {
    cx.disk.promised = n;
    let disk = &*cx.disk;
    let all = disk.accepted.iter().chain(disk.beyond.iter());
    let accepted = all.filter(|(other, _)| *other >= slot).cloned().collect();
    Promise { n, slot, chosen: disk.log.from(slot).cloned().collect(), accepted }
}

/// Phase 2b: accepting is a promise as well.
pub fn accept(slot: u64, entry: Entry, cx: &mut Context) {
    cx.disk.promised = cx.disk.promised.max(entry.term);
    if cx.disk.chosen(slot).is_none() {
        cx.disk.accepted.insert(slot, entry);
    }
}

impl Server {
    /// Somebody wants to lead.
    pub(super) fn on_prepare(&mut self, from: NodeId, n: u64, slot: u64, cx: &mut Context) {
        if n < cx.disk.promised {
            return refuse(from, n, cx);
        }
        if n > cx.disk.promised {
            narrate!(cx, story::PROMISES, n, slot);
        }
        self.follow(from, n, cx);
        let promise = promise(n, slot, cx);
        cx.send(from, Message::Promise(promise));
        replica::request_missing_commands(from, slot, cx);
    }

    /// The leader proposes something.
    pub(super) fn on_accept(&mut self, from: NodeId, slot: u64, entry: Entry, cx: &mut Context) {
        let n = entry.term;
        if n < cx.disk.promised && cx.config.promise {
            return refuse(from, n, cx);
        }
        if n >= cx.disk.promised {
            self.follow(from, n, cx);
        }
        accept(slot, entry, cx);
        cx.send(from, Message::Accepted { n, slot });
    }
}

/// Names the higher number that it has promised, so that the sender gives up early instead of waiting for its timeout (§2.2).
pub fn refuse(from: NodeId, n: u64, cx: &mut Context) {
    let promised = cx.disk.promised;
    narrate!(cx, story::REFUSES, n, from, promised);
    cx.send(from, Message::Refusal { n, promised });
}
