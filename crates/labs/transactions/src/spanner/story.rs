//! The story's sentences, and helpers that format the values in them.

use super::Interval;
use netsplit_sim::{Value, format_decimal};
use netsplit_text::{marked, t};

netsplit_sim::story! {
    all STORY;
    POLLED "spanner.polled" "{0} synchronises its clock: uncertainty ε drops from {1} to {2} ms." => "uncertainty reset";
    BUSY "spanner.busy" "{0} is still busy with a transaction, so the new one is dropped.";
    QUEUES_TRANSFER "spanner.queues-transfer" "{0} is still busy with a transaction, so the transfer has to wait its turn.";
    TRANSFERS "spanner.transfers" "{0} reads both rows to transfer {1} from {2} to {3}.";
    DEPOSITS "spanner.deposits" "{0} starts to add {1} to {2} by reading that row.";
    READ_LOCK "spanner.read-lock" "{0} gives {1} a read lock and returns the current value, {2}.";
    WAITS_FOR_LOCK "spanner.waits-for-lock" "{0} makes {1} wait for a lock that {2} holds.";
    WOUNDS "spanner.wounds" "{0} aborts {1}'s transaction, because {2}'s counts as older and needs the lock." => "transaction wounded";
    WOUNDS_PREPARED "spanner.wounds-prepared" "{0} aborts {1}'s transaction, which is blocking an older transaction at the other shard." => "transaction wounded";
    TIMES_OUT "spanner.times-out" "{0} hasn't heard from {1} for too long, so it aborts the transaction and releases the lock." => "lock timed out";
    RETRIES "spanner.retries" "{0} learns that the transaction was aborted, and tries again.";
    ASKS_TO_COMMIT "spanner.asks-to-commit" "{0} asks to commit, with {1} as the coordinator.";
    PREPARES "spanner.prepares" "{0} prepares {1}'s transaction at timestamp {2}." => "participant prepared";
    PICKS "spanner.picks" "{0} picks timestamp {2} for {3} and begins its commit wait." => "commit wait begins";
    WAIT_OVER "spanner.wait-over" "TT.now() is {1}, so {2} has passed: {0} commits {3}'s transaction." => "commit wait ends";
    SKIPS_WAIT "spanner.skips-wait" "{0} picks timestamp {1} and commits immediately, although that time might still be in the future.";
    APPLIES "spanner.applies" "{0} commits at the same timestamp, {1}, and releases its lock.";
    COMMITTED "spanner.committed" "{0} learns that the transaction has committed at timestamp {1}." => "commit acknowledged";
    READS "spanner.reads" "TT.now() is {1}, so {0} starts a read-only transaction at timestamp {2}.";
    NOT_SAFE "spanner.not-safe" "{0} delays {1}'s read: timestamp {2} is later than its safe time." => "read waits for safe time";
    SERVES "spanner.serves" "{0} returns {2}, written at timestamp {3}, without taking a lock.";
    SEES "spanner.sees" "{0} sees x = {1} and y = {2} at timestamp {3}." => "snapshot read";
    SEES_NAMED "spanner.sees-named" "{0} sees {4} = {1} and {5} = {2} at timestamp {3}." => "snapshot read";
    OVERDUE "spanner.overdue" "{0} is still waiting for {1}, and keeps repeating the request." => "no reply";
    UNSYNCHRONISED "spanner.unsynchronised" "{0} has missed a correction from the time master, so the uncertainty ε is {1} ms and still growing." => "poll missed";
    FALLS_SHORT "spanner.falls-short" "{0} finds only {1} in {2}, and transfers that instead of {3}." => "amount reduced";
}

// Property violations and broken assumptions.
netsplit_sim::story! {
    OUT_OF_ORDER "spanner.out-of-order" "{0} started after {1} had committed at timestamp {2}, but got timestamp {3}, which isn't later than that commit.";
    MISSED "spanner.missed" "{0}'s transaction has timestamp {1}, but it missed the write to {2} at timestamp {3}.";
    STALE "spanner.stale" "{0} started after a write to {1} had committed at timestamp {2}, but didn't see that write.";
    LOST "spanner.lost" "{0}'s transaction committed at timestamp {1}, but the only copy of its write to {2} has been lost.";
    BEYOND_EPSILON "spanner.beyond-epsilon" "{0}'s clock was off by {1} ms, more than its uncertainty ε.";
    SEVERAL_BEYOND_EPSILON "spanner.several-beyond-epsilon" "More than one clock was off by more than its uncertainty ε.";
    UNFINISHED "spanner.unfinished" "{0}'s transaction still hasn't finished.";
}

pub fn euros(amount: u64) -> String {
    netsplit_sim::format_amount(amount)
}

/// Formats µs as milliseconds, to one decimal place and without the unit.
pub fn ms(micros: i64) -> String {
    marked(format_decimal((micros + 50).div_euclid(100), 1))
}

pub fn interval(now: Interval) -> String {
    t!("[{earliest}, {latest}]", earliest = ms(now.earliest), latest = ms(now.latest))
}

/// Returns a timestamp in µs, which is shown in milliseconds.
pub fn timestamp(micros: i64) -> Value {
    Value::Int(micros).shown_as(ms(micros))
}

/// Like [`timestamp`], but not rounded, because the pseudocode compares times that are microseconds apart.
pub fn exact_timestamp(micros: i64) -> Value {
    let sign = if micros < 0 { "−" } else { "" };
    let size = micros.unsigned_abs();
    Value::Int(micros).shown_as(format!("{sign}{}.{:03}", size / 1000, size % 1000))
}

/// Returns the two ends of an interval in µs, which are shown in milliseconds.
pub fn bounds(now: Interval) -> Value {
    Value::List(vec![Value::Int(now.earliest), Value::Int(now.latest)]).shown_as(interval(now))
}
