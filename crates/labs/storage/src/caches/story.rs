//! The sentences that narrate hits, misses and invalidations.

netsplit_sim::story! {
    all STORY;
    READS "caches.reads" "{0} needs the item and checks the cache first.";
    WRITES "caches.writes" "{0} asks the database to change the value to {1}.";
    BUSY "caches.busy" "{0} refuses this request, because it is still handling the previous one." => "request refused";
    QUEUES "caches.queues" "{0} is busy, so the write of {1} has to wait." => "write queued";
    STARTS_EMPTY "caches.starts-empty" "The cache keeps its copies only in memory, so it restarts empty and the next read misses." => "cache empty";
    HIT "caches.hit" "{0} gets {1} without querying the database: a cache hit." => "cache hit";
    MISS "caches.miss" "{0} has a cache miss, so it needs the database." => "cache miss";
    MISS_WITH_TOKEN "caches.miss-with-token" "{0} has a cache miss. Lease token {1} allows it to fill the cache." => "cache miss";
    TOLD_TO_WAIT "caches.told-to-wait" "The cache tells {0} to wait, because {1} is already fetching the value." => "told to wait";
    SELECTS "caches.selects" "The database tells {0} that the value is {1}.";
    STORES "caches.stores" "{0} stores {1} in the cache." => "cache filled";
    REJECTS_SET "caches.rejects-set" "The cache rejects {1} from {0}: lease token {2} is no longer valid." => "set rejected";
    DELETES "caches.deletes" "{0} deletes the cached copy, so the next read will miss." => "key deleted";
    DELETES_TOKEN "caches.deletes-token" "{0} deletes the key from the cache, which invalidates {1}'s lease token." => "key deleted";
    TTL_ENDS "caches.ttl-ends" "The cached copy's time to live, {0} ms, has run out." => "copy expired";
    COMMITS "caches.commits" "The database commits {0}'s write. The value is now {1}." => "price changed" => "value changed";
    WRITTEN "caches.written" "{0} tells its user that the value has been changed to {1}." => "write finished";
    LOCAL_HIT "caches.local-hit" "{0} reads {1} from its own cache, without sending a message." => "cache hit";
    LOCAL_MISS "caches.local-miss" "{0} has no valid copy, so it queries the database." => "cache miss";
    GRANTS_LEASE "caches.grants-lease" "The database sends {0} the value, {1}, along with a read lease for {2} ms.";
    PROMISES_CALLBACK "caches.promises-callback" "The database sends {0} the value, {1}, and promises a callback before it changes.";
    DEFERS_WRITE "caches.defers-write" "{0}'s write of {1} waits until the cached copies are invalidated." => "write delayed";
    APPROVES "caches.approves" "{0} drops its cached copy and approves the write.";
    LEASE_ENDS "caches.lease-ends" "{0} stops using its cached copy, because its lease has expired." => "copy expired";
    WAITED_OUT "caches.waited-out" "The database stops waiting for {0}, whose lease has expired." => "lease waited out";
    GIVES_UP "caches.gives-up" "The database stops waiting for {0} to answer the callback." => "callback abandoned";
    CACHE_SILENT "caches.cache-silent" "{0} gets no reply from the cache, so it asks again." => "no reply";
    DATABASE_SILENT "caches.database-silent" "{0} gets no reply from the database, so it asks again." => "no reply";
    CACHE_TIMES_OUT "caches.cache-times-out" "{0} times out and treats the cache as down." => "cache timed out";
    DATABASE_TIMES_OUT "caches.database-times-out" "{0} times out and treats the database as down." => "database timed out";
    FALLS_BACK "caches.falls-back" "{0} bypasses the cache and reads from the database." => "cache bypassed";
    POSTPONES_DELETE "caches.postpones-delete" "{0} doesn't wait for the cache, but keeps sending its delete in the background." => "delete postponed";
    READ_FAILS "caches.read-fails" "{0}'s read fails, because it needs the database, which isn't replying." => "read failed";
    WRITE_FAILS "caches.write-fails" "{0} refuses to write {1}, because the database isn't replying." => "write failed";
    WRITE_IN_DOUBT "caches.write-in-doubt" "{0} reports an error to its user. It can't tell whether the database has stored {1}." => "write failed";
    CACHE_IS_BACK "caches.cache-is-back" "{0} gets a reply from the cache, so it uses the cache again.";
    DATABASE_IS_BACK "caches.database-is-back" "{0} gets a reply from the database, so it uses the database again.";
    DELETES_IN_DOUBT "caches.deletes-in-doubt" "{0} asks the cache to delete the key, in case the database has stored the write that timed out.";
    FINDS_INVALID "caches.finds-invalid" "{0} deletes an invalid value, {1}, from the cache and tries again." => "invalid price" => "invalid value";
    STILL_INVALID "caches.still-invalid" "{0}'s read fails, because the database has returned an invalid value, {1}." => "invalid price" => "invalid value";
    QUERY_FAILS "caches.query-fails" "{0}'s query times out: the database had no free connection." => "query failed";
    MISTAKES_ERROR "caches.mistakes-error" "{0} mistakes the database's error for an invalid value, so it asks the cache to delete the key.";
    // The monitors report these events, because no node can observe them.
    STALE_READ "caches.stale-read" "{0} serves a stale value, {1}: {2} was acknowledged before the read began." => "stale price served" => "stale value served";
    STUCK "caches.stuck" "The cache holds {0} instead of {1}, and no delete is coming." => "cache stays stale";
    EVICTED "caches.evicted" "{0} has deleted the correct value, {1}, because its query failed." => "correct price deleted" => "correct value deleted";
}

// Property violations and broken assumptions.
netsplit_sim::story! {
    OUTDATED "caches.outdated" "{0} read {1} after the change to {2} had been acknowledged.";
    HERD "caches.herd" "{0} and {1} both query the database for the same missing key.";
    STILL_STALE "caches.still-stale" "The stale value {0} is still cached.";
    LOST "caches.lost" "The database committed the value {0}, but has now lost it.";
    DELETE_LATE "caches.delete-late" "{0} gave up on the cache and acknowledged a write, but reads are fresh only once its delete arrives.";
    DELETES_LATE "caches.deletes-late" "More than one web server gave up on the cache and acknowledged a write before its delete had arrived.";
    WRITER_CRASHED "caches.writer-crashed" "{0} crashed in the middle of a write.";
    WRITERS_CRASHED "caches.writers-crashed" "More than one web server crashed in the middle of a write.";
}
