//! The sentences that narrate what happens to records and brokers.

netsplit_sim::story! {
    all STORY;
    PRODUCES "isr.produces" "{0} sends record {1} to {2}.";
    QUEUES "isr.queues" "{0} sends one record at a time, so record {1} is queued.";
    APPENDS "isr.appends" "{0} appends {1} at offset {2}.";
    STORES "isr.stores" "{0} has fetched {1}, so its log end offset is {3}.";
    COMMITS "isr.commits" "{0} moves the high watermark to {1} (ISR: {2})." => "committed";
    COMMITS_ALONE "isr.commits-alone" "{0} moves the high watermark to {1} without waiting for its followers." => "committed";
    ACKNOWLEDGED "isr.acknowledged" "{0} gets an acknowledgement: {1} is stored at offset {2}." => "acknowledged";
    READS "isr.reads" "{0} reads {1}." => "record read";
    TOO_FEW "isr.too-few" "{0} refuses {1}: the ISR is smaller than min.insync.replicas ({3})." => "write refused";
    REFUSED "isr.refused" "Too few replicas are in sync, so {0} waits before it sends {1} again.";
    BEHIND "isr.behind" "{0} hasn't seen {1} catch up in the last {2}, so it asks the controller to shrink the ISR.";
    CAUGHT_UP "isr.caught-up" "{0} asks the controller to add {1}, now caught up, to the ISR.";
    SHRINKS "isr.shrinks" "{0} shrinks the ISR to {2}." => "in-sync set shrinks" => "ISR shrinks";
    EXPANDS "isr.expands" "{0} adds {1} to the ISR, which is now {2}." => "in-sync set grows" => "ISR expands";
    SESSION_EXPIRES "isr.session-over" "{1}'s session expires: {0} has had no heartbeat from it for {2}." => "broker dead" => "session expired";
    RESTARTED "isr.restarted" "{1} has restarted and might have lost records, so {0} ends its old session.";
    STALE_JOINER "isr.stale-joiner" "{0} refuses to add {1} to the ISR: {1} has restarted since it caught up, so it might have lost records.";
    REGISTERS "isr.registers" "{1} registers with {0}.";
    ELECTS "isr.elects" "{0} elects {1}, which is in the ISR. Leader epoch {2} begins." => "leader elected";
    ELECTS_UNCLEANLY "isr.elects-uncleanly" "{0} elects {1}, outside the ISR, for epoch {2}: unclean elections can lose records." => "unclean election";
    NO_LEADER "isr.nobody-may" "{0} can't elect a leader and waits for {1}: the partition is unavailable." => "no leader";
    WONT_ELECT "isr.wont-elect" "{0} can't elect {1}: it's already the leader, it's down, or it isn't in the ISR.";
    LEADS "isr.leads" "{0} becomes the leader of epoch {1}, with log end offset {2}.";
    FOLLOWS "isr.follows" "{0} follows {1}, the leader of epoch {2}.";
    TRUNCATES "isr.truncates" "{0} truncates its log at offset {1}: {2} lacks the records from there on." => "log truncated";
    TRUNCATES_TO_WATERMARK "isr.truncates-to-watermark" "{0} truncates to its high watermark, {1}, which can delete committed records." => "log truncated";
    FENCES_FETCH "isr.fences-fetch" "{0} fences {1}'s fetch request: it's from epoch {2}, but epoch {3} has begun." => "fenced";
    FENCES_LEADER "isr.fences-leader" "{0} fences {1}, the leader of epoch {2}: epoch {3} has begun." => "fenced";
    LOST_UNFLUSHED "isr.lost-unflushed" "{0} has lost its unflushed records, from offset {1} onwards." => "records lost in a crash" => "unflushed records lost";
    READ_IS_GONE "isr.read-is-gone" "{0} rewinds to offset {1}: the leader doesn't confirm what {0} had read." => "read record gone" => "read, then lost";
    SEEKS "isr.seeks" "{0} seeks back to offset {1}.";
    ACKNOWLEDGED_LOST "isr.acknowledged-lost"
        "{0} is the leader in epoch {1}, but these acknowledged records aren't in its log: \
         {2}." => "acknowledged record lost";
    ACKNOWLEDGED_DELETED "isr.acknowledged-deleted" "{0} has deleted these records, although they were acknowledged: {1}." => "acknowledged record deleted";
    LOST_SILENTLY "isr.lost-silently" "{0} has deleted these records: {1}. With acks=0, the producer never learns that they are lost.";
    STALLS "isr.stalls" "{0} keeps the high watermark at {1}: the ISR is smaller than min.insync.replicas." => "high watermark stops";
    ELIGIBLE "isr.eligible" "{0} keeps {1} eligible to lead: the ISR is too small to commit records.";
    NOT_ELIGIBLE "isr.not-eligible" "{1} is no longer eligible to lead: it crashed and might have lost records.";
    ELECTS_ELIGIBLE "isr.elects-eligible" "The ISR was empty, so {0} elects {1}, an eligible replica, for epoch {2}." => "leader elected";
    ELECTS_LAST_LEADER "isr.elects-last-leader" "As a last resort, {0} re-elects {1} for epoch {2}, risking its unflushed records." => "leader elected";
}

// The sentences for violated properties.
netsplit_sim::story! {
    NOT_IN_ISR "isr.not-in-isr" "{0} is the leader in epoch {1} but isn't in the ISR, which is {2}.";
    WEAK "isr.weak"
        "{0} is the leader in epoch {1}, with a high watermark of {2}. {3} is missing some records below \
         that offset, even though {0} counts it as in sync.";
    STRONG "isr.strong"
        "{0} is the leader in epoch {1}, with a high watermark of {2}. {3} is missing some records below \
         that offset, even though it's in the controller's ISR.";
    COMMITTED_LOST "isr.committed-lost"
        "{0} is the leader in epoch {1}, but it's missing the record at offset {2}, which was committed.";
    LOGS_DIFFER "isr.logs-differ" "{0}'s log differs from that of {1}, its leader: at offset {2}, {0} has {3} and {1} has {4}.";
    LACKS_ACKNOWLEDGED "isr.lacks-acknowledged" "Record {1} was acknowledged to {2}, but it isn't in the log of the latest leader, {0}.";
    TOO_FEW_COPIES "isr.too-few-copies" "{0} commits the record at offset {1}, but it's on only {2} of the required {3} replicas.";
    READ_DIFFERS "isr.read-differs" "{0} reads {2} at offset {1}, where a different record was read before.";
    COMMITTED_GONE "isr.committed-gone" "The record at offset {0} was committed, but no broker has it there any more.";
}
