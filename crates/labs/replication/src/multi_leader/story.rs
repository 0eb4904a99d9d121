//! The sentences that narrate writes, conflicts and losses.

netsplit_sim::story! {
    all STORY;
    ACCEPTS "multi-leader.accepts" "{0} acknowledges {1} to {2} without waiting for the other leaders." => "accepted";
    COPIES "multi-leader.copies" "{0} receives {1}, a write that {2} accepted." => "copied" => "replicated";
    READS "multi-leader.reads" "{0} answers {1} from its own replica: {2} is {3}." => "value read" => "local read";
    FINDS_NOTHING "multi-leader.finds-nothing" "{0} tells {1} that its own replica has no value for {2}." => "value read" => "local read";
    HOLDS_BACK "multi-leader.holds-back" "{0} holds back {1} until all causally earlier writes have arrived." => "held back";
    NEWEST_STAYS "multi-leader.newest-stays" "{0} keeps {3} for {1} because it arrived last; the conflicting {4} is lost." => "write lost" => "latest wins";
    DESTROYED "multi-leader.destroyed" "{0}'s data centre burns down, and everything on its disk is gone." => "data centre destroyed";
    UNREPLICATED "multi-leader.unreplicated"
        "{0} got an acknowledgement for {1}, but no running leader has that write. It's lost unless a copy \
         is still in flight or a crashed leader restarts with it on disk." => "acknowledged write missing";
}

// Explanations of violated properties.
netsplit_sim::story! {
    DIFFER "multi-leader.differ" "{0} and {1} have received the same writes, but {2} is {3} at {0} and {4} at {1}.";
    EFFECT_FIRST "multi-leader.effect-first" "{0} has applied {1}, although it's still missing a write that happened before that one.";
    MISSING "multi-leader.missing" "{0}'s read at {1} misses the acknowledged write {2}: every data centre that stored it has failed.";
    BEATEN "multi-leader.beaten" "{0} has accepted {1} but keeps its old value, which has a later timestamp.";
    ALL_COPIES_DOWN "multi-leader.all-copies-down" "At one point, no running leader had {0}. Asynchronous replication can't prevent that.";
}
