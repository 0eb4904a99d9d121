//! The sentences that narrate updates, queries and reconfigurations.

netsplit_sim::story! {
    all STORY;
    ORDERS "chain.orders" "The head, {0}, adds {1} to its history as update number {2}." => "ordered";
    PASSES_ON "chain.passes-on" "{0} forwards {1} to {2}.";
    NOT_IN_CHAIN "chain.has-no-place" "{0} isn't part of the chain yet, so it ignores the request {1}.";
    ANSWERS "chain.answers" "{0} sends {1} an acknowledgement for the write {2}." => "answered";
    READS "chain.reads" "The tail, {0}, answers {1}'s read: {2} is {3}." => "read";
    NO_LEASE "chain.is-not-sure"
        "{0} has no valid lease, so it can't be sure that it's still the tail. It doesn't answer {1}'s \
         read." => "not sure" => "no lease";
    IS_HEAD "chain.is-head" "{0} becomes the head." => "new head";
    IS_TAIL "chain.is-tail" "{0} becomes the tail." => "new tail";
    NEW_PREDECESSOR "chain.new-predecessor"
        "{0} has a new predecessor, {1}. {0} tells the master that it has all updates up to number {2}.";
    NEW_SUCCESSOR "chain.new-successor"
        "{0} has a new successor, {1}, which has the updates up to number {2}. {0} sends it any later \
         ones." => "linked again" => "new successor";
    COMES_BACK "chain.comes-back"
        "{0} rejoins at the chain's end and will catch up from {1}.";
    CAUGHT_UP "chain.caught-up" "{0} has caught up: it has every update up to number {1}." => "caught up";
    DECLARES_DEAD "chain.taken-for-dead" "{0} declares {1} dead after too long without a heartbeat." => "taken out" => "removed";
    ADMITS "chain.is-let-in"
        "{1} has caught up, so {0} makes it the tail and tells the \
         clients." => "let in" => "rejoined";
    DECIDES_ALONE "chain.decides-alone" "With no master, {0} declares {1} dead and becomes the tail." => "decided alone";
    LINK_IS_SILENT "chain.link-is-silent"
        "{0}'s successor, {1}, has confirmed nothing for {2}, but the master only removes servers whose \
         heartbeats stop (fail-stop). If just the link has failed, all writes wait until it's healed.";
    COMPUTES "chain.computes" "The head, {0}, starts processing the update {1}, which will take {2}.";
    BUSY "chain.busy" "{0} is busy, so the request {1} has to wait in the queue.";
    OUT_OF_ORDER "chain.out-of-order"
        "Update number {1} in {0}'s history is {2}, but its predecessor, {3}, has a different update there \
         or none at all.";
    NO_INTACT_SERVER "chain.no-intact-server"
        "Every up-to-date server in the chain has lost its disk, but the protocol assumes that at least one of \
         them keeps its data.";
    WRITE_LOST "chain.write-lost" "{0} was told that {1} is stored, but no server in the chain has it.";
}
