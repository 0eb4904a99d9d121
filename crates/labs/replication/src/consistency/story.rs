//! The sentences that narrate what servers and clients do.

netsplit_sim::story! {
    all STORY;
    READS "consistency.reads" "{0} answers {1} from its own copy: {2} = {3}." => "own copy read" => "local read";
    NOTHING "consistency.nothing" "{0} tells {1} that its own copy has no value for {2}." => "own copy read" => "local read";
    ASKS_FOR_TURN "consistency.asks-for-turn" "{0} sends {1} to {2}, the sequencer, to be numbered." => "turn asked for" => "sent to sequencer";
    NUMBERS "consistency.numbers" "{0}, the sequencer, gives {1} the number {2} and broadcasts it." => "numbered";
    IN_TURN "consistency.in-turn" "{0} executes {1} when its turn comes and answers {2}." => "answered in turn";
    ACCEPTS "consistency.accepts" "{0} accepts {1} from {2} without waiting for the other servers." => "accepted";
    COPIES "consistency.copies" "{0} applies {1}." => "copied" => "replicated";
    HOLDS_BACK "consistency.holds-back" "{0} holds {1} back: an earlier update is still missing." => "held back";
    OLDER "consistency.older" "{0} discards {1} and keeps {2}, which has a later timestamp.";
    OTHER_SERVER "consistency.other-server" "{0} sends {2} to {1} instead of {3}, its usual server." => "server changed";
    BEHIND_TOKEN "consistency.behind-token" "{0} makes {2} wait: it still lacks updates from {1}'s token." => "server behind token";
    CAUGHT_UP "consistency.caught-up" "{0} has caught up with {1}'s token and can now execute {2}.";
    STALE "consistency.stale" "{0}'s read is stale: {2} was acknowledged before it began." => "stale read";
    SESSION_ENDS "consistency.session-ends" "The crash ends {0}'s session, so later reads might miss earlier writes.";
    RETRIES "consistency.retries" "{0} has had no reply, so it sends {2} to {1} again.";
}

// Sentences for violated properties.
netsplit_sim::story! {
    EFFECT_FIRST "consistency.effect-first" "{0} has applied {1} before a write that might have caused it.";
    MISSES_OWN "consistency.too-soon" "{0} reads {1} but misses its own write {2}, which has already been acknowledged.";
    GOES_BACK "consistency.goes-back" "{0} has already seen {2}, but now reads an older state of {1}.";
    MISSES_CAUSE "consistency.misses-cause" "{0} reads {1} but misses {2}, a write that causally precedes this read.";
    OUT_OF_ORDER "consistency.out-of-order" "{0} reads {1} but misses {2}, which comes before this read in the common order.";
    NEVER_ORDERED "consistency.never-ordered" "{0}'s write {1} was acknowledged, but it will never get a place in the common order.";
    TWO_ORDERS "consistency.two-orders" "The orders differ: where {2} applied {3}, {0} applies {1}.";
    DIFFER "consistency.differ" "{0} and {1} have the same writes, yet {2} is {3} on one and {4} on the other.";
    CHANGED_SERVER "consistency.changed-server"
        "{0} changed servers without a causal token.";
}
