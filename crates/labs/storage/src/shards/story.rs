netsplit_sim::story! {
    all STORY;
    JOINS "shards.joins" "{0} joins, so configuration {1} moves {2} of the {3} shards." => "group joins";
    LEAVES "shards.leaves" "{0} leaves. To rebalance the remaining groups, configuration {1} moves {2} of the {3} shards." => "group leaves";
    MOVES "shards.moves" "Configuration {0} moves shard {1} from {2} to {3}." => "shard reassigned";
    SPLITS "shards.splits" "Configuration {0} splits a shard into {1} and {2}. Both parts stay with the same group." => "shard split";
    SPLITS_HOT "shards.splits-hot" "Configuration {0} splits the hot shard and moves keys {2} to {3}." => "shard split";
    SETTLED "shards.settled" "Every group has finished its hand-overs for configuration {0}.";
    ALREADY_MEMBER "shards.already-member" "{0} has already joined, so nothing changes.";
    NO_MEMBER "shards.no-member" "{0} can't leave, because it hasn't joined.";
    LAST_MEMBER "shards.last-member" "{0} can't leave, because no other group could take its shards.";
    ALREADY_OWNER "shards.already-owner" "{0} already owns shard {1}. Choose another group or another key.";
    CANNOT_SPLIT "shards.cannot-split" "No new shard can start at key {0}: either a shard already starts there, or the limit of 16 shards has been reached.";
    FREEZES "shards.freezes" "{0} freezes shard {1} and sends it to {2}." => "shard frozen";
    COPIES "shards.copies" "{0} copies shard {1} to {2}, but keeps serving it." => "shard copied";
    RESENDS "shards.resends" "{0} has no acknowledgement, so it resends shard {1} to {2}." => "shard resent";
    INSTALLS "shards.installs" "{0} installs shard {1} from {2} and starts serving it." => "shard installed";
    IGNORES "shards.ignores" "{0} ignores a second copy of shard {1}, because it has already installed that shard for configuration {2}." => "old copy ignored";
    OVERWRITES "shards.overwrites" "{0} overwrites shard {1} with an old copy from configuration {2}.";
    DELETES "shards.deletes" "{0} learns that shard {1} has arrived, and deletes its own copy.";
    STORES "shards.stores" "{0} stores {2} on behalf of {1}.";
    STORES_TOO_LATE "shards.stores-too-late" "{0} stores {2}, but the shard was already sent without it." => "write left behind";
    DUPLICATE "shards.duplicate" "{0} finds {1}'s request in the duplicate table, so it replies without executing the request again." => "retry recognised";
    WRONG_GROUP "shards.wrong-group" "{0} no longer owns shard {2}, so it rejects {1}'s request." => "wrong group";
    NOT_READY "shards.not-ready" "{0} can't serve {1} yet: the shard containing key {2} hasn't arrived." => "shard not ready";
    HOT "shards.hot" "{0} asks the controller to split hot shard {1} at key {2}." => "hot shard";
    HOT_KEY "shards.hot-key" "{0} has a hot shard, but all of that shard's requests are for key {1}. No split can spread that load." => "hot key";
    ROUTES "shards.routes" "{0}'s cached map says that {3} owns key {1}'s shard.";
    QUERIES "shards.queries" "{0} asks the controller for a newer shard map.";
    REROUTES "shards.reroutes" "{0} gets configuration {1} and sends the same request to {2}.";
    RETRIES "shards.retries" "{0} times out, resends the request and asks for the latest map." => "no reply";
    READS "shards.reads" "{0} reads {1}." => "key read";
    READS_NOTHING "shards.reads-nothing" "{0} reads key {1} and finds no value." => "key read";
    ACKNOWLEDGED "shards.acknowledged" "{0}'s update of key {1} is acknowledged.";
    BUSY "shards.busy" "{0} is still waiting for a reply, and can make only one request at a time.";
}

// Property violations.
netsplit_sim::story! {
    TWO_OWNERS "shards.two-owners" "{0} and {1} are both serving shard {2}.";
    TWICE "shards.twice" "{0} executes {1}'s request, although {2} has already executed it.";
    AGAIN "shards.again" "{0} executes {1}'s request a second time, because it has lost its duplicate table.";
    LOST "shards.lost" "A group stored {1} for {0} and sent an acknowledgement, but now no group has that value.";
    STRANDED "shards.stranded" "{0} is still waiting for shard {1}.";
    BEHIND "shards.behind" "{0} hasn't finished switching to configuration {1}.";
    MAP_LOST "shards.map-lost" "The controller has lost configuration {0}, so it no longer knows which group owns which shard.";
}
