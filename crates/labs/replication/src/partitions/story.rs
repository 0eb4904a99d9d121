//! The sentences that narrate replies and refusals.

netsplit_sim::story! {
    all STORY;
    ALONE "partitions.alone" "{0} accepts {1} from {2} without waiting for the other servers." => "answered alone" => "local reply";
    READS "partitions.reads" "{0} answers {1} from its own replica: {2} is {3}." => "answered alone" => "local reply";
    FINDS_NOTHING "partitions.finds-nothing" "{0} tells {1} that its own replica has no value for {2}." => "answered alone" => "local reply";
    TOGETHER "partitions.together" "{0} has a quorum for {2} ({3} of {4} servers) and replies." => "answered together" => "quorum reached";
    REFUSES "partitions.refuses" "{0} refuses {1} to stay consistent: it reached {3} of {4} required servers." => "refused";
    UNCONFIRMED "partitions.unconfirmed" "{0} lacks a quorum of {4}, so {2} is unacknowledged but might take effect." => "refused";
    GIVES_UP "partitions.gives-up" "{0}'s request ({1}) has failed.";
    UNSURE "partitions.unsure" "{0} gives up on {1} and can't tell whether that write will take effect.";
    STALE "partitions.stale" "{0} has read stale data: {2} was acknowledged before the read began." => "stale read";
}

// Explanations of violated properties.
netsplit_sim::story! {
    UNAVAILABLE "partitions.unavailable" "{0} is running, but it answers {1}'s request ({2}) with an error.";
}
