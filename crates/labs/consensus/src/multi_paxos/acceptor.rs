//! The acceptor role. It works as in `paxos`, except that one promise covers all slots (§3).

use super::disk::Entry;
use super::message::{Message, Promise};
use super::server::Server;
use super::{Context, replica, story};
use netsplit_sim::{NodeId, SortedMap, narrate, ran};

/// A restarted server keeps its promise and its accepted proposals (§2.2). If it forgot them, a second
/// command could be chosen for a slot.
pub fn start(cx: &mut Context) {
    // At time 0, a promise on disk was given by an example.
    if !cx.config.stable && cx.disk.promised > 0 && cx.now > 0 {
        cx.disk.promised = 0;
        cx.disk.accepted = SortedMap::default();
        narrate!(cx, story::FORGETS);
    }
    if cx.now > 0 {
        ran!(cx, "recover", cx.disk.promised);
    }
}

/// Phase 1b (§3): makes one promise for `slot` and all later slots, and reports the commands that have been
/// accepted, or are known to be chosen, for those slots.
pub fn promise(n: u64, slot: u64, cx: &mut Context) -> Promise {
    cx.disk.promised = n;
    let disk = &*cx.disk;
    let all = disk.accepted.iter().chain(disk.beyond.iter());
    let accepted = all.filter(|(other, _)| *other >= slot).cloned().collect();
    Promise { n, slot, chosen: disk.log.from(slot).cloned().collect(), accepted }
}

/// Phase 2b: accepts a proposal, which also counts as a promise for its number.
pub fn accept(slot: u64, entry: Entry, cx: &mut Context) {
    cx.disk.promised = cx.disk.promised.max(entry.term);
    if cx.disk.chosen(slot).is_none() {
        cx.disk.accepted.insert(slot, entry);
    }
}

impl Server {
    /// Handles a prepare request: promises `n` unless a higher number has already been promised.
    pub(super) fn on_prepare(&mut self, from: NodeId, n: u64, slot: u64, cx: &mut Context) {
        let can_promise = n >= cx.disk.promised;
        report_prepare(n, slot, can_promise, cx);
        if can_promise {
            self.follow(from, n, cx);
            let promise = promise(n, slot, cx);
            cx.send(from, Message::Promise(promise));
            report_promised(cx);
            replica::request_missing_commands(from, slot, cx);
        } else {
            refuse(from, n, cx);
        }
    }

    /// Handles an accept request: accepts the proposal unless a higher number has been promised.
    pub(super) fn on_accept(&mut self, from: NodeId, slot: u64, entry: Entry, cx: &mut Context) {
        let n = entry.term;
        let can_accept = n >= cx.disk.promised || !cx.config.promise;
        report_accept(n, slot, can_accept, cx);
        if !can_accept {
            return refuse(from, n, cx);
        }
        if n >= cx.disk.promised {
            self.follow(from, n, cx);
        }
        accept(slot, entry, cx);
        cx.send(from, Message::Accepted { n, slot });
        report_accepted(cx);
    }
}

/// Refuses a request and reports the higher number that has been promised, so that the sender gives up
/// without waiting for its timeout (§2.2).
pub fn refuse(from: NodeId, n: u64, cx: &mut Context) {
    let promised = cx.disk.promised;
    narrate!(cx, story::REFUSES, n, from, promised);
    cx.send(from, Message::Refusal { n, promised });
}

fn report_prepare(n: u64, slot: u64, can_promise: bool, cx: &mut Context) {
    ran!(cx, "on-prepare", n, slot);
    ran!(cx, "check-prepare", cx.disk.promised);
    if !can_promise {
        ran!(cx, "refuse-prepare");
    } else if n > cx.disk.promised {
        narrate!(cx, story::PROMISES, n);
    }
}

fn report_promised(cx: &mut Context) {
    ran!(cx, "promise");
    ran!(cx, "report");
}

fn report_accept(n: u64, slot: u64, can_accept: bool, cx: &mut Context) {
    ran!(cx, "on-accept", n, slot);
    ran!(cx, "check-accept", cx.disk.promised);
    if !can_accept {
        ran!(cx, "refuse-accept");
    }
}

fn report_accepted(cx: &mut Context) {
    ran!(cx, "accept");
    ran!(cx, "acknowledge");
}
