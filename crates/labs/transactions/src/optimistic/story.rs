//! The story's sentences, and a helper that formats the money in them.

netsplit_sim::story! {
    all STORY;
    BUSY "optimistic.busy" "{0} is still busy with a transaction, so the new one is dropped.";
    QUEUES_TRANSFER "optimistic.queues-transfer" "{0} is still busy with a transaction, so the transfer has to wait its turn.";
    TRANSFERS "optimistic.transfers" "{0} starts to transfer {1} from {2} to {3}.";
    WITHDRAWS "optimistic.withdraws" "{0} starts to take {1} from {2}. The two rows together must hold at least that much.";
    DEPOSITS "optimistic.deposits" "{0} starts to add {1} to {2}'s row.";
    STARTS_READING "optimistic.starts-reading" "{0} starts to read both rows.";
    ISSUES "optimistic.issues" "{0} issues timestamp {2} to {1}.";
    ACQUIRES "optimistic.acquires" "{0} now has exclusive access to {1}'s row.";
    QUEUES "optimistic.queues" "{0} queues for {1}'s row, which {2} is holding." => "client queues";
    READS "optimistic.reads" "{0} reads that {1} has {2}, which was committed at timestamp {3}.";
    BACKS_OFF "optimistic.backs-off" "{0} can't read {1}'s row yet, because {2} has locked it." => "read blocked";
    SUSPECTS "optimistic.suspects" "{0} finds an expired lock and suspects that {2} has crashed.";
    LOCKS_PRIMARY "optimistic.locks-primary" "{0} takes the primary lock on {1}'s row, prewriting {2} at timestamp {3}." => "primary locked";
    LOCKS_SECONDARY "optimistic.locks-secondary" "{0} prewrites {1}'s row; its secondary lock points to {3}'s row." => "secondary locked";
    NEWER_WRITE "optimistic.newer-write" "{0}'s prewrite fails: {1}'s row has changed since start timestamp {3}." => "write-write conflict";
    ALREADY_LOCKED "optimistic.already-locked" "{0}'s prewrite fails, because {2} has already locked {1}'s row." => "write-write conflict";
    VALID "optimistic.valid" "{0} validates its read and finds that {1}'s row is unchanged.";
    INVALID "optimistic.invalid" "{0}'s validation fails: another transaction has locked or changed {1}'s row since it was read." => "validation failed";
    COMMIT_POINT "optimistic.commit-point" "{0}'s primary lock becomes a write record at timestamp {2}: the commit point." => "commit point";
    COMMITS_SECONDARY "optimistic.commits-secondary" "{0}'s secondary lock becomes a write record at timestamp {2}." => "secondary committed";
    FINDS_COMMIT "optimistic.finds-commit" "{0} checks {1}'s row, which is the primary, and finds that the transaction committed at timestamp {2}.";
    ROLLS_FORWARD "optimistic.rolls-forward" "{0} rolls {2}'s transaction forward: the lock becomes a write record." => "rolled forward";
    ROLLS_BACK "optimistic.rolls-back" "{0} rolls {2}'s transaction back, erasing its lock on {1}'s row." => "rolled back";
    UNLOCKS "optimistic.unlocks" "{0} erases its own lock and data in {1}'s row.";
    LOCK_GONE "optimistic.lock-gone" "{0} can't commit: another client has erased its primary lock." => "primary lock lost";
    ABORTS "optimistic.aborts" "{0} aborts its transaction and will retry with a new snapshot." => "transaction aborted";
    COMMITTED "optimistic.committed" "{0} learns that the transaction has committed at timestamp {1}." => "commit acknowledged";
    SEES "optimistic.sees" "{0} sees that Bob has {1} and Joe has {2}." => "snapshot read";
    SEES_NAMED "optimistic.sees-named" "{0} sees that {3} has {1} and {4} has {2}." => "snapshot read";
    DECLINES "optimistic.declines" "{0} finds that there isn't enough left, so it writes nothing.";
    OVERDUE "optimistic.overdue" "{0} is still waiting for {1}, and keeps repeating the request." => "no reply";
    RETRY_COMMITTED "optimistic.retry-committed" "{0} had to retry, but has committed at timestamp {1}." => "commit acknowledged";
}

// Property violations.
netsplit_sim::story! {
    HALF "optimistic.half" "{0}'s transfer has committed in {1}'s row, but it has been erased from {2}'s row.";
    MISSED "optimistic.missed" "{0}'s snapshot at timestamp {1} misses the commit at timestamp {2} in {3}'s row.";
    LOST_UPDATE "optimistic.lost-update" "{0} overwrote {2}'s row without reading the value that was committed at timestamp {1}.";
    CYCLE "optimistic.cycle" "No serial order explains what {0} and {1} read: each transaction would have to come before the other.";
    OWN_CYCLE "optimistic.own-cycle" "No serial order explains what two of {0}'s transactions read: each would have to come before the other.";
    STALE "optimistic.stale" "{0} started after a write to {1}'s row had committed at timestamp {2}, but didn't see that write.";
    UNCOMMITTED "optimistic.uncommitted" "{0} read {1} from {2}'s row, but no transaction committed that value at timestamp {3}.";
    LOST "optimistic.lost" "{0}'s transaction committed at timestamp {1}, but the only copy of its write to {2}'s row has been lost.";
    STUCK "optimistic.stuck" "{0} is still waiting, and no transaction is finishing.";
}

pub fn euros(amount: i64) -> String {
    let sign = if amount < 0 { "−" } else { "" };
    format!("{sign}{}", netsplit_sim::format_amount(amount.unsigned_abs()))
}
