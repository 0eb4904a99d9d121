netsplit_sim::story! {
    all STORY;
    NEW_CHUNK "dfs.new-chunk" "The {0} creates chunk {1}, with replicas on {2}." => "new chunk";
    PUSHES "dfs.pushes" "{0} pushes “{1}” to the replicas, which only buffer it.";
    CHOOSES_OFFSET "dfs.chooses-offset" "{0}, the primary, chooses offset {2} for the line “{1}”.";
    APPENDED "dfs.appended" "{0} gets an acknowledgement for the line “{1}”." => "appended";
    TRIES_AGAIN "dfs.tries-again" "The line “{1}” hasn't been acknowledged, so {0} retries the append." => "tried again" => "append retried";
    READS "dfs.reads" "{0} reads: {1}." => "read";
    READS_NOTHING "dfs.reads-nothing" "{0} reads, but finds no lines." => "read";
    READS_LAST "dfs.reads-last" "{0} reads only the file's last chunk, chunk {1}: {2}." => "read";
    READS_EMPTY_CHUNK "dfs.reads-empty-chunk" "{0} reads only the file's last chunk, chunk {1}, which is still empty." => "read";
    SKIPS_PADDING "dfs.skips-padding" "{0} finds padding in {1}'s replica and skips it." => "padding skipped";
    DROPS_DUPLICATE "dfs.drops-duplicate" "{0} finds “{1}” again in {2}'s replica and drops the duplicate." => "duplicate dropped";
    IS_PRIMARY "dfs.is-primary" "{0} gets the lease on chunk {1} and is now its primary." => "primary";
    LEASE_EXPIRES "dfs.lease-expires" "{0} is no longer chunk {1}'s primary: its lease has expired." => "lease expired";
    WAITS "dfs.waits" "The {0} can't replace the primary yet: {1} still holds chunk {2}'s lease." => "waiting for the lease";
    NOT_EVERYWHERE "dfs.not-everywhere" "{0} reports that appending “{1}” failed: {2} didn't confirm it." => "not everywhere" => "append failed";
    SILENT "dfs.silent" "{1} has missed three heartbeats, so the {0} declares it dead." => "silent" => "declared dead";
    COPIES "dfs.copies" "The {0} has chunk {1} copied to {2}: too few replicas are left." => "copied anew" => "re-replication";
    NEW_VERSION "dfs.new-version" "The {0} raises the version number of chunk {1} to {2}.";
    HAS_A_COPY "dfs.has-a-copy" "{0} now has a replica of chunk {1}." => "copied" => "replicated";
    STALE "dfs.stale" "The {0} tells {1} to delete its stale replica of chunk {2}." => "old copy" => "stale replica";
    TAKES_BACK "dfs.takes-back" "{1} has the last confirmed version of chunk {2}, so the {0} takes its replica back.";
    DISCARDS "dfs.discards" "{0} deletes its stale replica of chunk {1}.";
    REMEMBERS "dfs.remembers" "{0} reads from the cache without asking the server." => "remembered" => "cache hit";
    OVERWRITES "dfs.overwrites" "The {0} overwrites the line “{2}” with “{1}”.";
    // Reported by the monitors, which can see all nodes.
    TWICE "dfs.twice" "{1}'s replica now contains the line “{0}” twice." => "twice" => "duplicate";
    DIFFER "dfs.differ" "The replicas differ: {1} has a duplicate of “{0}” that {2} lacks." => "replicas differ";
    GONE "dfs.gone" "The acknowledged line “{0}” is lost: NFS has no atomic append." => "overwritten";
}

// Property violations and broken assumptions.
netsplit_sim::story! {
    MISSING "dfs.missing" "{0}'s read doesn't return the line “{1}”, which was acknowledged before the read began.";
    READ_TWICE "dfs.read-twice" "{0}'s read returns the line “{1}” twice, although it was appended only once.";
    FORGOTTEN "dfs.forgotten" "The line “{0}” was acknowledged, but the master no longer knows that chunk {1} belongs to the file.";
    TOO_FEW "dfs.too-few" "Chunk {0} still has too few up-to-date replicas.";
    LAST_REPLICA "dfs.last-replica" "Every current replica of chunk {0} was wiped.";
}
