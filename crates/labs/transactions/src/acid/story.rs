use super::Phenomenon;
use netsplit_sim::ArityCheckedTemplate;

netsplit_sim::story! {
    all STORY;
    BEGINS "acid.begins" "{2} begins transaction {1}.";
    WAITS "acid.waits" "{1} can't execute “{2}” yet: {3} holds a conflicting lock." => "waits" => "waiting";
    COMMITS "acid.commits" "{0} commits {1}: all its changes take effect." => "committed";
    ENDS "acid.ends" "{0} commits {1}, which made no changes.";
    TOLD "acid.told" "{0} is notified that {1} has committed." => "told" => "notified";
    ABORTS "acid.aborts" "{0} rolls back {1} at the client's request." => "aborted";
    DEADLOCK "acid.deadlock" "{0} breaks the deadlock ({1}) by rolling back {2}, the youngest." => "deadlock";
    REFUSED "acid.refused" "{0} can't commit {1}, because that would break a constraint. {1} is rolled back." => "refused";
    TOO_LATE "acid.too-late" "{0} can't commit {1}: {3} has changed {2} and committed first. {1} is rolled back (first committer wins)." => "too late" => "write conflict";
    GONE "acid.gone" "{0} has lost its connection to {1} and rolls back {2}." => "connection lost";
    CUT_OFF "acid.cut-off" "{0} loses its connection and can't tell whether “{1}” was executed." => "no reply";
    ABANDONS "acid.abandons" "{0} loses its connection before it can commit." => "no reply";
    STOLEN "acid.stolen" "{0} writes row {1} to disk before {2} commits: a “steal” policy.";
    RESTARTS "acid.restarts" "{0} recovers from its log. Records since the last checkpoint: {1}." => "recovered" => "recovery";
    REDOES "acid.redoes" "{0} redoes the logged changes to {1}, which hadn't reached the disk." => "redone";
    UNDOES "acid.undoes" "{0} restores {1} to {3}, because {2} never committed." => "undone";
    DIRTY_WRITE "acid.dirty-write" "{0} overwrites {1}'s uncommitted change to {2}: a dirty write." => "dirty write";
    DIRTY_READ "acid.dirty-read" "{0} reads {1}'s uncommitted change to {2}: a dirty read." => "dirty read";
    LOST_UPDATE "acid.lost-update" "{0} overwrites {1}'s change to {2} without seeing it: a lost update." => "lost update";
    FUZZY_READ "acid.fuzzy-read" "{0} reads {2} again and now sees {1}'s change: a non-repeatable read." => "non-repeatable read";
    PHANTOM_AGAIN "acid.phantom-again" "{0} reads again and finds {1}'s new row, {2}: a phantom." => "phantom";
    PHANTOM_RELIED "acid.phantom-relied" "{0} missed {1}'s write to {2}, and {1} missed one of {0}'s writes. At least one of the two writes inserted a new row: a phantom." => "phantom";
    READ_SKEW "acid.read-skew" "{0} sees {1}'s change to {2} but missed its other change: read skew." => "read skew";
    WRITE_SKEW "acid.write-skew" "{0} and {1} each read a row, such as {2}, without seeing the other's write: write skew." => "write skew";
    READ_ONLY_ANOMALY "acid.read-only-anomaly" "No serial order explains what {0} read: a read-only anomaly (cycle: {1})." => "read-only anomaly";
    LONG_CYCLE "acid.long-cycle" "{0} completes a cycle of dependencies, so no serial order explains the outcome: {1}." => "serialization anomaly";
    LOCKS "acid.locks" "{1} reads {2} and locks it exclusively (SELECT … FOR UPDATE)." => "locked for update";
    STALE_SNAPSHOT "acid.stale-snapshot" "{0} rolls back {1}: {3} has changed {2} since {1}'s snapshot." => "too late" => "write conflict";
    HALF "acid.half" "{0} still has {2}'s change to {1}, although {2} never committed: the transaction wasn't atomic.";
    LOST "acid.lost" "{0} has lost {2}'s change to {1}, although {2} had committed: the transaction wasn't durable.";
    PARTLY_LOST "acid.partly-lost" "{0} has kept {2}'s change to {3} but lost a change that {2} made to {1}: the transaction wasn't atomic.";
    MONEY "acid.money" "The rows add up to {0}, but given the committed changes, they should add up to {1}.";
    OVERDRAWN "acid.overdrawn" "Row {0} must not be negative, but it holds {1}.";
    NOBODY "acid.nobody" "{0} has committed, and now no doctor is on call.";
    NOBODY_LEFT "acid.nobody-left" "According to {0}, no doctor is on call any more.";
    NOT_ISOLATED "acid.not-isolated" "Isolation level {0} should prevent this: {1}";
    CIRCLE "acid.circle" "{0}: each of these transactions waits for the next, so none can continue.";
    INTERRUPTED "acid.interrupted" "{0} gets an error for “{1}”: its transaction was rolled back when the connection broke.";
    TRANSFERS "acid.transfers" "{0} starts to transfer {1} from {2} to another row." => "transfer begins";
    QUEUED "acid.queued" "{0} is busy, so the new transaction has to wait its turn." => "request queued";
    ERASED "acid.erased" "{1} hadn't committed when {0} crashed, so its changes are lost." => "changes lost";
    UNREACHABLE "acid.unreachable" "{0} can't begin a transaction, because it has no connection to the database." => "no reply";
    STRAGGLER "acid.straggler" "A statement from {1} arrived after the rollback and started {2}. The connection is gone, so {0} rolls that back too." => "connection lost";
}

/// Returns the story template for a phenomenon. The template's arguments are T1, T2 and the row.
pub fn phenomenon(phenomenon: Phenomenon, again: bool) -> &'static ArityCheckedTemplate<3> {
    match phenomenon {
        Phenomenon::DirtyWrite => &DIRTY_WRITE,
        Phenomenon::DirtyRead => &DIRTY_READ,
        Phenomenon::CursorLostUpdate | Phenomenon::LostUpdate => &LOST_UPDATE,
        Phenomenon::FuzzyRead => &FUZZY_READ,
        Phenomenon::Phantom if again => &PHANTOM_AGAIN,
        Phenomenon::Phantom => &PHANTOM_RELIED,
        Phenomenon::ReadSkew => &READ_SKEW,
        Phenomenon::WriteSkew => &WRITE_SKEW,
    }
}
