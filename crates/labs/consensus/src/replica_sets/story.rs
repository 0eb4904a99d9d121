//! The sentences that narrate elections, replication and rollback.

netsplit_sim::story! {
    all STORY;
    DRY_RUN "replica-sets.dry-run" "{0} hasn't heard from a primary, so it starts a dry-run election." => "dry run";
    TAKES_OVER "replica-sets.takes-over" "{0} has a higher priority than the primary and starts a dry-run election." => "priority takeover";
    STANDS "replica-sets.stands" "{0} starts an election for term {1}.";
    REFUSES_BEHIND "replica-sets.refuses-behind" "{0} refuses {1} its vote: its own oplog is further ahead.";
    ARBITER_REFUSES "replica-sets.arbiter-refuses" "{0} refuses {1} its vote: it's an arbiter, and can still reach the primary.";
    ELECTED "replica-sets.elected" "{0} is elected primary of term {1} with {2} of {3} votes." => "primary elected";
    CATCH_UP_ENDS "replica-sets.catch-up-ends" "{0} stops waiting for newer entries and starts to accept writes.";
    DEPOSED "replica-sets.deposed" "{0} learns of term {1} and steps down as primary." => "primary steps down";
    LOST_MAJORITY "replica-sets.lost-majority" "{0} steps down after {1} without hearing from a majority." => "primary steps down";
    HANDS_OVER "replica-sets.hands-over" "{0} steps down and asks {1} to succeed it." => "primary steps down";
    NO_SUCCESSOR "replica-sets.no-successor" "{0} stays primary, because too few secondaries have caught up.";
    SYNCS_FROM "replica-sets.syncs-from" "{0} chooses {1} as its sync source.";
    WONT_SYNC_FROM "replica-sets.wont-sync-from" "{0} can't switch to {1}. Only secondaries can switch, and the source must be the primary or pull from it.";
    CHAINS "replica-sets.chains" "{0} can't pull from a primary, so it syncs from {1}." => "chained replication";
    APPENDS "replica-sets.appends" "{0} applies {1} and appends it to its oplog as entry {2}.";
    PULLED "replica-sets.pulled" "{0} has pulled {1}'s oplog up to entry {2}." => "entries pulled";
    COMMITS "replica-sets.commits" "{0}'s commit point reaches entry {1}, confirmed by {2} of {3} members." => "committed";
    ACKNOWLEDGES "replica-sets.acknowledges" "{0} acknowledges {1}'s write, confirmed by {2} of {3} members." => "write acknowledged";
    ROLLS_BACK "replica-sets.rolls-back" "{0} rolls back to entry {2}: its oplog has diverged from {1}'s." => "oplog rolled back";
    SECONDARY_READS "replica-sets.secondary-reads" "{0} answers {1} without asking the primary: {2} is {3}." => "read from a secondary";
    CONFIRMS "replica-sets.confirms" "{0} appends a no-op, and will answer {1}'s read once that is committed.";
    REDIRECTS "replica-sets.redirects" "{0} isn't the primary, so it redirects {1} to {2}.";
    NO_PRIMARY "replica-sets.no-primary" "{0} turns {1} away: it doesn't know which server is the primary.";
    TWO_PRIMARIES "replica-sets.two-primaries" "{0} is elected in term {1}, but that term has already had a primary.";
    COMMITS_DIFFER "replica-sets.commits-differ" "{0} treats entry {1} as committed, but a different entry was committed there earlier.";
}
