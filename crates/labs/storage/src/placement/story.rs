netsplit_sim::story! {
    all STORY;
    NO_SUCH_KEY "placement.no-such-key" "{0} can't read {1}, because this example has no such key.";
    TAKES_IN "placement.takes-in" "The {0} adds {1} in epoch {3}." => "map changes" => "map changed";
    REWEIGHTS "placement.reweights" "The {0} changes {1}'s weight to {2} in epoch {3}." => "map changes" => "map changed";
    TAKES_OUT "placement.takes-out" "The {0} removes {1} from the cluster map (epoch {2})." => "map changes" => "map changed";
    NEW_DISK "placement.new-disk" "The {0} learns that {1} has a new disk. It starts epoch {2}, in which the nodes resend their keys to the other replicas.";
    GIVES "placement.gives" "{0} is handing over keys: {1} of the {2} it holds." => "keys move";
    HAS "placement.has" "{0} receives {1} from {2}.";
    ASKS "placement.asks" "{0} asks {1} for {2}, following the cached map.";
    LEARNS "placement.learns" "{0} gets a newer cluster map (epoch {1})." => "new map";
    TRIES_NEXT "placement.tries-next" "{0} didn't get {3} from {1} and tries another replica, {2}." => "next replica";
    ASKS_AGAIN "placement.asks-again" "{0} is still waiting for {2} and asks {1} again." => "no reply";
    GIVES_UP "placement.gives-up" "{0} stops waiting for {1}, so that read has failed." => "no reply";
    READS "placement.reads" "{0} reads {2} from {1}." => "read";
    // Reported by the monitors, since no single node can detect these events.
    NOWHERE "placement.nowhere" "{0} deletes {1}, although no other node has it." => "nowhere" => "on no node";
    UNAVAILABLE "placement.unavailable" "{0} is down, leaving {1} of the 40 keys unavailable." => "keys unavailable";
    STILL_AVAILABLE "placement.still-available" "{0} is down, but every key still has a replica on a running node.";
}

// Property violations.
netsplit_sim::story! {
    MISSED "placement.missed" "{0} is told that {1} doesn't exist.";
    LOST "placement.lost" "No node stores {0} any more.";
    MAP_LOST "placement.map-lost" "The keeper has lost the changes to the cluster map.";
}
