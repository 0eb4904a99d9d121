//! The sentences that narrate updates, reads and failovers.

netsplit_sim::story! {
    all STORY;
    UPDATES "primary-backup.updates" "{0} logs {1} as update {2} and replicates it." => "updated";
    ANSWERS "primary-backup.answers" "{0} acknowledges {2} after {3} of {4} confirmations." => "answered";
    READS_COPY "primary-backup.reads-copy" "{0} answers {1} without asking the primary: {2} is {3}." => "read from a copy" => "read from a backup";
    REDIRECTS "primary-backup.sends-on" "{0} isn't the primary, so it redirects {1} to {2}.";
    NO_PRIMARY "primary-backup.knows-nobody" "{0} turns {1} away: it doesn't know which server is the primary.";
    HAS_MISSED "primary-backup.has-missed" "{0} has missed a message and asks {1} for the whole log.";
    DISCARDS "primary-backup.gives-up" "{0} discards its updates after number {1}: {2}'s log replaces them." => "given up" => "abandoned";
    NO_HEARTBEAT "primary-backup.hears-nobody" "{0} has had no heartbeat from a primary for too long.";
    ASKS "primary-backup.asks" "{0} starts a view change (view {1}) and requests the others' logs." => "asks" => "pending";
    ADOPTS "primary-backup.goes-on-from" "{1} has the newest log, judging by its viewstamp (view, then update number), so {0} adopts it.";
    TAKES_OVER "primary-backup.takes-over"
        "{0} has logs from {1} of {2} servers, so it becomes the primary. Its log ends at update {3}, and it \
         carries on from there." => "taken over" => "adopted";
    IS_REPLACED "primary-backup.is-replaced" "{0} steps down: {1} has started a newer view." => "replaced" => "stepped down";
    IS_OVER "primary-backup.is-over" "{0} learns that its view is over, so it steps down." => "replaced" => "stepped down";
    FORGETS "primary-backup.forgets" "{0} has restarted and lost all its data." => "forgotten" => "amnesia";
    HIDES "primary-backup.hides" "{0} hides {2} from {1}: that write is still waiting for the backups." => "write hidden";
    SHOWS "primary-backup.shows" "{0} lets {1} see {2}, which is still waiting for the backups." => "dirty read";
    HOLDS_READ "primary-backup.holds-read" "{0} has just taken over, so {1}'s read has to wait until the backups have confirmed the log.";
    FALLS_BACK "primary-backup.falls-back" "After waiting {1} for backups, {0} silently falls back to asynchronous replication." => "fallback";
    WAITS_AGAIN "primary-backup.waits-again" "{0} ends the fallback: from now on, writes wait for the backups again." => "fallback over";
    BUSY "primary-backup.busy" "{0} is busy, so the request {1} has to wait in the queue.";
    ROLLED_BACK "primary-backup.rolled-back" "{0} is the primary but lacks {1}, although {2} has read that value.";
    LOST "primary-backup.lost" "{0} is the primary but lacks {1}, which {2} has acknowledged to {3}.";
    ORDERS_DIFFER "primary-backup.orders-differ" "In {1}, update {0} is {2} on one server and {3} on another.";
    READ_IS_GONE "primary-backup.read-is-gone" "{0} has read {1}, but no server has that write any more.";
}
