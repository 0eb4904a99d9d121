//! Two-phase locking, with wound-wait against deadlock (§4.2.1).

use super::{Context, Entry, Message, RESEND, Stage, Timer, Txn, commit, other_shard, story};
use netsplit_sim::{narrate, ran};

/// Handles a read in a read-write transaction. A repeated read serves as a keepalive.
pub fn on_read(txn: Txn, cx: &mut Context) {
    if let Some(entry) = cx.disk.shard.entry(txn) {
        entry.silence = 0;
        if entry.stage == Stage::HasReadLock {
            ran!(cx, "repeat-value");
            cx.send(txn.client, Message::Value { txn, version: cx.disk.shard.newest() });
        }
        return;
    }
    if cx.disk.shard.has_ended(txn) {
        return commit::repeat_outcome(txn, txn.client, cx);
    }
    if cx.disk.shard.entries.is_empty() {
        cx.set_timer(Timer::Resend, RESEND);
    }
    // A client runs one attempt at a time, so it has given up on its earlier ones.
    for other in cx.disk.shard.entries.clone().into_iter().filter(|other| other.txn.client == txn.client) {
        if other.txn.number > txn.number {
            return;
        }
        commit::abort_if_allowed(other.txn, cx);
    }
    ran!(cx, "on-read");
    let entries = &mut cx.disk.shard.entries;
    let entry = Entry { txn, stage: Stage::WantsReadLock, vote: None, is_wounded: false, silence: 0 };
    entries.insert(entries.partition_point(|other| other.txn < txn), entry);
    tell_if_waiting(txn, cx);
}

/// Narrates a new request that has to wait for another client's lock.
pub fn tell_if_waiting(txn: Txn, cx: &mut Context) {
    let must_wait = |holder: &Txn| holder.client != txn.client && !may_wound(txn, *holder, cx);
    if let Some(holder) = blockers(txn, cx).into_iter().find(must_wait) {
        ran!(cx, "wait", holder.client => story::WAITS_FOR_LOCK, txn.client, holder.client);
    }
}

/// Grants every lock that can be granted, oldest transaction first, and moves its holder on.
pub fn grant(cx: &mut Context) {
    let mut next = 0;
    while let Some(Entry { txn, .. }) = cx.disk.shard.entries.get(next).copied() {
        let before = cx.disk.shard.entries.len();
        for holder in blockers(txn, cx) {
            if may_wound(txn, holder, cx) {
                wound(holder, txn, cx);
            }
        }
        if blockers(txn, cx).is_empty() {
            take_lock(txn, cx);
            commit::proceed(txn, cx);
        }
        // A transaction that has ended might have been blocking an older one.
        next = if cx.disk.shard.entries.len() < before { 0 } else { next + 1 };
    }
}

/// Returns the transactions whose locks conflict with the lock that `txn` wants.
fn blockers(txn: Txn, cx: &Context) -> Vec<Txn> {
    let entries = &cx.disk.shard.entries;
    let wanted = entries.iter().find(|entry| entry.txn == txn).map(|entry| entry.stage);
    let conflicts = |other: &&Entry| match wanted {
        Some(Stage::WantsReadLock) => other.stage.has_write_lock(),
        Some(Stage::WantsWriteLock(_)) => other.txn != txn && other.stage != Stage::WantsReadLock,
        _ => false,
    };
    entries.iter().filter(conflicts).map(|other| other.txn).collect()
}

fn take_lock(txn: Txn, cx: &mut Context) {
    let Some(entry) = cx.disk.shard.entry(txn) else { return };
    match entry.stage {
        Stage::WantsReadLock => {
            entry.stage = Stage::HasReadLock;
            let version = cx.disk.shard.newest();
            ran!(cx, "read", story::euros(version.euros));
            cx.send(txn.client, Message::Value { txn, version });
            narrate!(cx, story::READ_LOCK, txn.client, story::euros(version.euros));
        }
        Stage::WantsWriteLock(write) => entry.stage = Stage::HasWriteLock(write),
        _ => {}
    }
}

/// An older transaction wounds a younger one, and a younger one waits, so the waits never form a cycle.
fn may_wound(txn: Txn, holder: Txn, cx: &Context) -> bool {
    cx.config.wound_wait && txn < holder
}

/// Only the coordinator can abort a prepared transaction, and not even it can abort one in commit wait.
fn wound(victim: Txn, by: Txn, cx: &mut Context) {
    let Some(entry) = cx.disk.shard.entry(victim).filter(|entry| !entry.is_wounded) else { return };
    entry.is_wounded = true;
    let stage = entry.stage;
    ran!(cx, "wound", victim.client);
    match stage {
        Stage::CommitWait(..) => {}
        Stage::Prepared(..) => {
            ran!(cx, "forward-wound");
            cx.send(other_shard(cx.me), Message::Wound { txn: victim });
        }
        _ => {
            ran!(cx, "abort-wounded" => story::WOUNDS, victim.client, by.client);
            commit::abort_if_allowed(victim, cx);
        }
    }
}

pub fn on_wound(txn: Txn, cx: &mut Context) {
    ran!(cx, "on-wound");
    if cx.disk.shard.entry(txn).is_none() {
        commit::repeat_outcome(txn, other_shard(cx.me), cx);
    } else if commit::abort_if_allowed(txn, cx) {
        narrate!(cx, story::WOUNDS_PREPARED, txn.client);
    }
}
