//! Handling failures (§4.6): sloppy quorums and hinted handoff.

use super::coordinator::ActiveRequest;
use super::disk::Disk;
use super::message::{Entry, Message, Purpose};
use super::partitioning::range_of;
use super::replication::{is_replica, preference_list, replicas};
use super::story::{self, named};
use super::versioning::reconcile;
use super::{Config, Context};
use netsplit_kit::dotted_versions::Siblings;
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, SortedMap, narrate, ran};
use std::rc::Rc;

impl ActiveRequest {
    /// Returns the nodes whose replies count towards the quorum. In Dynamo's *sloppy quorum*, every reply
    /// counts; in a strict quorum, only replies from the first N nodes of the preference list do.
    pub(super) fn counted(&self, coordinator: NodeId, config: &Config) -> Tally {
        self.answered.among(self.requirement(coordinator, config).voters)
    }

    /// Asks the next node in the preference list to stand in for each replica that has neither replied nor
    /// been covered by a stand-in's reply. Returns whether any node was asked.
    pub(super) fn turn_to_others(&mut self, cx: &mut Context) -> bool {
        let asked = self.asked;
        let before = self.stand_ins.len();
        let replied = self.stand_ins.iter().filter(|(_, other)| self.answered.contains(*other));
        let covered = replied.map(|(target, _)| *target).fold(Tally::default(), Tally::with);
        let uncovered = self.missing(cx.config).filter(|target| !covered.contains(*target));
        let others = preference_list(range_of(&self.key, cx.config), cx.config);
        let others = others.filter(move |node| !asked.contains(*node));
        for (target, other) in uncovered.zip(others) {
            report_stand_in(self, target, other, cx);
            self.stand_ins.push((target, other));
            self.ask(other, Purpose::Hint(target), cx);
        }
        self.stand_ins.len() > before
    }
}

/// Stores versions on behalf of `target`, with a hint that names `target` as their intended replica.
pub(super) fn keep_hint(target: NodeId, key: &Rc<str>, versions: &Siblings, cx: &mut Context) {
    ran!(cx, "keep-hint", target => story::KEEPS_HINT, named(key, versions), target);
    cx.disk.keep_for(target, key, versions, cx.config);
}

/// Sends the hinted writes to their intended replicas. This runs periodically, because only a reply shows
/// that a replica has recovered.
pub(super) fn hand_over(cx: &mut Context) {
    if !cx.config.handoff {
        return;
    }
    cx.disk.move_out(cx.me, cx.config);
    let mut by_target: SortedMap<NodeId, Vec<Entry>> = SortedMap::default();
    for ((target, key), kept) in &cx.disk.hints {
        by_target.get_or_insert_default(*target).push((key.clone(), kept.clone()));
    }
    for (target, entries) in by_target {
        if target == cx.me {
            // N has changed, and this node is now a replica of the key.
            for (key, kept) in entries {
                cx.disk.store_versions(&key, &kept, cx.config);
                cx.disk.drop_hint(target, &key, kept.fingerprint());
            }
        } else {
            ran!(cx, "hand-over", target);
            cx.send(target, Message::Handoff { entries });
        }
    }
}

/// Stores the writes that another node held for this one while it was unreachable.
pub(super) fn on_handoff(from: NodeId, entries: Vec<Entry>, cx: &mut Context) {
    report_handoff(cx);
    let mut taken = Vec::new();
    for (key, versions) in entries {
        let is_new = cx.disk.store_versions(&key, &versions, cx.config);
        report_hinted_write(from, &key, &versions, is_new, cx);
        taken.push((key, versions.fingerprint()));
    }
    cx.send(from, Message::Handed { entries: taken });
}

/// Drops the hints that their intended replica has acknowledged.
pub(super) fn on_handed(from: NodeId, entries: &[(Rc<str>, u64)], cx: &mut Context) {
    ran!(cx, "on-received");
    for (key, fingerprint) in entries {
        cx.disk.drop_hint(from, key, *fingerprint);
    }
}

/// Hints are stored separately from the data that the node holds as a replica.
impl Disk {
    /// Stores versions as a hint for `target`.
    pub(super) fn keep_for(&mut self, target: NodeId, key: &Rc<str>, versions: &Siblings, config: &Config) {
        reconcile(self.hints.get_or_insert_default((target, key.clone())), versions, config);
        self.changes += 1;
    }

    /// Drops a hint that `target` has received, unless a newer write has changed it in the meantime.
    fn drop_hint(&mut self, target: NodeId, key: &Rc<str>, fingerprint: u64) {
        let hint = (target, key.clone());
        if self.hints.get(&hint).is_some_and(|kept| kept.fingerprint() == fingerprint) {
            self.hints.remove(&hint);
            self.changes += 1;
        }
    }

    /// Turns the keys that this node no longer replicates after a change to N into hints for their current
    /// replicas.
    fn move_out(&mut self, me: NodeId, config: &Config) {
        let stays = |key: &str| is_replica(me, range_of(key, config), config);
        let leave: Vec<Rc<str>> =
            self.store.iter().filter(|(key, _)| !stays(key)).map(|(key, _)| key.clone()).collect();
        for key in leave {
            let kept = self.store.remove(&key).unwrap_or_default();
            self.deleted.remove(&key);
            for target in replicas(range_of(&key, config), config) {
                self.keep_for(target, &key, &kept, config);
            }
        }
    }
}

fn report_stand_in(request: &ActiveRequest, target: NodeId, other: NodeId, cx: &mut Context) {
    match request.stand_ins.iter().rfind(|(replica, _)| *replica == target) {
        Some((_, silent)) => narrate!(cx, story::WALKS_ON, target, other, *silent),
        None => narrate!(cx, story::TURNS_TO, target, other),
    }
    ran!(cx, "stand-in", target, other);
}

fn report_handoff(cx: &mut Context) {
    ran!(cx, "on-handoff");
    ran!(cx, "reconcile");
}

fn report_hinted_write(from: NodeId, key: &str, versions: &Siblings, is_new: bool, cx: &mut Context) {
    let how = if is_new { &story::TAKES_OVER } else { &story::HAD_ALREADY };
    narrate!(cx, how, from, named(key, versions));
}
