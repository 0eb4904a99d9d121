//! The story's sentences, and helpers that format the money in them.

use netsplit_sim::Value;

netsplit_sim::story! {
    all STORY;
    PAYS "snapshots.pays" "{0} sends {2} to {1} and has {3} left.";
    PAYS_ITSELF "snapshots.pays-itself" "{0} has no channel to itself. Choose another receiver.";
    CANNOT_PAY "snapshots.cannot-pay" "{0} can't send {1}: it has only {2}.";
    RECEIVES "snapshots.receives" "{0} receives {2} from {1} and now has {3}.";
    STARTS "snapshots.starts" "{0} starts a snapshot and records its {1}." => "snapshot started";
    STILL_RECORDING "snapshots.still-recording" "{0} doesn't start another snapshot, because it's still waiting for a marker." => "marker overdue";
    SKIPS "snapshots.skips" "{0} skips its periodic snapshot, because it's still waiting for a marker." => "marker overdue";
    FIRST_MARKER "snapshots.first-marker" "On its first marker, {0} records {2} and an empty channel from {1}." => "first marker";
    CATCHES "snapshots.catches" "{0} records {2} as in transit: it arrived before {1}'s marker." => "payment in transit" => "amount in transit";
    CLOSES_EMPTY "snapshots.closes-empty" "{0} gets a marker from {1} and records that channel as empty.";
    CLOSES "snapshots.closes" "{0} gets {1}'s marker and stops recording that channel, which contains {2}.";
    COMPLETE "snapshots.complete" "The finished snapshot totals {2}, including {1} in the channels." => "snapshot complete";
    MARKER_LOST "snapshots.marker-lost" "Snapshot {0} has lost a marker, so it can never finish." => "snapshot stuck";
    JOINS_STUCK "snapshots.joins-stuck" "{0} joins snapshot {1}, which has lost a marker and can never finish." => "snapshot stuck";
    NEVER_HAPPENED "snapshots.never-happened" "The snapshot totals {0}, although its state never occurred during the recording." => "state never occurred";
    RECORDS "snapshots.records" "For cut {2}, {0} records that it has {1}.";
    CONSISTENT "snapshots.consistent" "The cut is consistent: no message crosses it, and the recorded amounts add up to {0}." => "consistent cut with nothing in transit";
    CONSISTENT_IN_TRANSIT "snapshots.consistent-in-transit" "The cut is consistent: {0} is recorded, and {1} is in transit." => "consistent cut with money in transit" => "consistent cut with messages in transit";
    INCONSISTENT "snapshots.inconsistent" "The cut is inconsistent: {1} received {2} before it, but {0} sent the money afterwards." => "inconsistent cut";
}

// Property violations.
netsplit_sim::story! {
    WRONG_TOTAL "snapshots.wrong-total" "Snapshot {0} adds up to {1}, but the system started with {2}.";
    UNFINISHED "snapshots.unfinished" "Snapshot {0} is still waiting for a marker.";
    PAYMENT_LOST "snapshots.payment-lost" "The {2} that {0} sent to {1} was lost.";
    PAID_TWICE "snapshots.paid-twice" "The {2} that {0} sent to {1} was received twice.";
    BALANCE_LOST "snapshots.balance-lost" "{0} lost {1} along with its disk.";
}

pub fn euros(amount: u64) -> String {
    netsplit_sim::format_amount(amount)
}

/// Formats several payments, such as `€10 + €30`.
pub fn amounts(amounts: &[u64]) -> String {
    amounts.iter().copied().map(euros).collect::<Vec<_>>().join(" + ")
}

/// Returns an amount, which is shown in euros.
pub fn money(amount: u64) -> Value {
    Value::from(amount).shown_as(euros(amount))
}
