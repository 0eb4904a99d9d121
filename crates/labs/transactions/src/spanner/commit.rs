//! Two-phase commit, the choice of timestamps, and commit wait (§4.1.2, §4.2.1).

use super::story::{self, exact_timestamp, timestamp};
use super::{
    CommitWait, Context, Entry, Message, RESEND, Stage, Timer, Timestamp, Txn, Write, locks, other_shard,
    true_time,
};
use netsplit_sim::{MS, NodeId, narrate, ran};

/// After this many timeouts without a message from its client, a transaction loses its locks.
const SILENCE_MAX: u8 = 4;

/// Asks for the write lock. A transaction that has lost its read lock has no entry, and learns that it aborted.
pub fn on_commit(txn: Txn, write: Write, cx: &mut Context) {
    let Some(entry) = cx.disk.shard.entry(txn) else { return repeat_outcome(txn, txn.client, cx) };
    entry.silence = 0;
    if entry.stage == Stage::HasReadLock {
        entry.stage = Stage::WantsWriteLock(write);
        ran!(cx, "on-commit");
        locks::tell_if_waiting(txn, cx);
    }
}

/// Once it has the write lock, a participant prepares, and the coordinator decides as soon as it has the vote.
pub fn proceed(txn: Txn, cx: &mut Context) {
    let Some(&mut Entry { stage: Stage::HasWriteLock(write), vote, .. }) = cx.disk.shard.entry(txn) else {
        return;
    };
    if write.coordinator != cx.me {
        prepare(txn, write, cx);
    } else if vote.is_some() || !write.is_distributed {
        pick_timestamp(txn, write, vote.unwrap_or_default(), cx);
    }
}

/// Moves a transaction to a stage with a new timestamp, which is higher than any that the shard has used.
fn assign(txn: Txn, least: Timestamp, stage: impl Fn(Timestamp) -> Stage, cx: &mut Context) -> Timestamp {
    let at = least.max(cx.disk.shard.s_max + 1);
    cx.disk.shard.s_max = at;
    if let Some(entry) = cx.disk.shard.entry(txn) {
        entry.stage = stage(at);
    }
    at
}

/// Any new timestamp would do. One that has just passed holds up neither older reads nor the commit.
fn prepare(txn: Txn, write: Write, cx: &mut Context) {
    let at = assign(txn, true_time::now(cx).earliest, |at| Stage::Prepared(write, at), cx);
    ran!(cx, "prepare", exact_timestamp(at));
    cx.send(write.coordinator, Message::Prepared { txn, at });
    ran!(cx, "vote" => story::PREPARES, txn.client, timestamp(at));
}

pub fn on_prepared(txn: Txn, at: Timestamp, cx: &mut Context) {
    ran!(cx, "on-prepared", exact_timestamp(at));
    match cx.disk.shard.entry(txn) {
        Some(entry) => entry.vote = Some(at),
        None => repeat_outcome(txn, other_shard(cx.me), cx),
    }
}

/// The start rule (§4.1.2): s is later than the true time can be now, and not below the prepare timestamp.
fn pick_timestamp(txn: Txn, write: Write, prepared: Timestamp, cx: &mut Context) {
    let now = true_time::now(cx);
    let s = assign(txn, prepared.max(now.latest + 1), |s| Stage::CommitWait(write, s), cx);
    ran!(cx, "now", story::bounds(now));
    ran!(cx, "start-rule", exact_timestamp(now.latest));
    ran!(cx, "pick", exact_timestamp(s));
    cx.disk.shard.wait = Some(CommitWait { s, first: now, last: now, is_over: false });
    if cx.config.commit_wait {
        narrate!(cx, story::PICKS, story::bounds(now), timestamp(s), txn.client);
    }
    check_commit_wait(cx);
}

/// The commit wait rule (§4.1.2): nothing shows the commit until `TT.after(s)` is true. The coordinator looks at
/// the clock several times, because a poll can shorten the wait.
pub fn check_commit_wait(cx: &mut Context) {
    let waiting = cx.disk.shard.entries.iter().find(|entry| matches!(entry.stage, Stage::CommitWait(..)));
    let Some(&Entry { txn, stage: Stage::CommitWait(write, s), .. }) = waiting else { return };
    let now = true_time::now(cx);
    ran!(cx, "commit-wait", exact_timestamp(now.earliest), exact_timestamp(s));
    let is_over = now.earliest > s || !cx.config.commit_wait;
    cx.disk.shard.wait = cx.disk.shard.wait.map(|wait| CommitWait { last: now, is_over, ..wait });
    if !is_over {
        // The margin covers the growth of ε during the last step.
        let left = s.abs_diff(now.earliest) + 10;
        let step = (left.max(2 * now.epsilon().unsigned_abs()) / 8).max(MS);
        return cx.set_timer(Timer::CommitWait, if left < step + step / 2 { left } else { step });
    }
    if write.is_distributed {
        cx.disk.shard.coordinated = Some((txn, s));
    }
    if cx.config.commit_wait {
        narrate!(cx, story::WAIT_OVER, story::bounds(now), timestamp(s), txn.client);
    } else {
        narrate!(cx, story::SKIPS_WAIT, timestamp(s));
    }
    ran!(cx, "commit");
    ran!(cx, "announce");
    announce(txn, Some(s), write.is_distributed, cx);
}

/// Aborts a transaction unless it is prepared or in commit wait. Returns whether it did.
pub fn abort_if_allowed(txn: Txn, cx: &mut Context) -> bool {
    let me = cx.me;
    let Some(entry) = cx.disk.shard.entry(txn).filter(|entry| entry.stage.timestamp().is_none()) else {
        return false;
    };
    let coordinates =
        entry.stage.write().is_some_and(|write| write.is_distributed && write.coordinator == me);
    let has_participant = coordinates || entry.vote.is_some();
    ran!(cx, "abort");
    announce(txn, None, has_participant, cx);
    true
}

fn announce(txn: Txn, committed: Option<Timestamp>, has_participant: bool, cx: &mut Context) {
    cx.disk.shard.end(txn, committed);
    cx.send(txn.client, Message::Outcome { txn, committed });
    if has_participant {
        cx.send(other_shard(cx.me), Message::Outcome { txn, committed });
    }
}

pub fn repeat_outcome(txn: Txn, to: NodeId, cx: &mut Context) {
    ran!(cx, "repeat-outcome");
    cx.send(to, Message::Outcome { txn, committed: cx.disk.shard.outcome(txn) });
}

/// A participant applies its write at the coordinator's timestamp, and releases its lock.
pub fn on_outcome(txn: Txn, committed: Option<Timestamp>, cx: &mut Context) {
    if cx.disk.shard.entry(txn).is_some() {
        ran!(cx, if committed.is_some() { "apply" } else { "discard" });
        cx.disk.shard.end(txn, committed);
        if let Some(s) = committed {
            narrate!(cx, story::APPLIES, timestamp(s));
        }
    }
}

/// Reminds the coordinator of prepared transactions, and aborts those whose clients have gone silent.
pub fn on_silence(cx: &mut Context) {
    for entry in &mut cx.disk.shard.entries {
        entry.silence = entry.silence.saturating_add(1);
    }
    for Entry { txn, stage, is_wounded, silence, .. } in cx.disk.shard.entries.clone() {
        if let Stage::Prepared(write, at) = stage {
            ran!(cx, "remind");
            let reminder = if is_wounded { Message::Wound { txn } } else { Message::Prepared { txn, at } };
            cx.send(write.coordinator, reminder);
        } else if silence > SILENCE_MAX && abort_if_allowed(txn, cx) {
            ran!(cx, "expire" => story::TIMES_OUT, txn.client);
        }
    }
    if !cx.disk.shard.entries.is_empty() {
        cx.set_timer(Timer::Resend, RESEND);
    }
}
