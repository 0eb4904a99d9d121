netsplit_sim::story! {
    all STORY;
    SEARCHES "search.searches" "{0} searches for “{1}”.";
    FANS_OUT "search.fans-out" "{0} sends the query to one replica of each shard." => "fan-out";
    FANS_OUT_PARTLY "search.fans-out-partly" "{0} can send the query to only {1} of the {2} shards.";
    IS_SLOW "search.is-slow" "{0} is slow this time, and needs {1}." => "slow replica";
    HEDGES "search.hedges" "{0} is still waiting for shard {1}, so it also asks {2}." => "hedged request";
    RETRIES "search.retries" "{0} gets no sign of life from {1}, so it asks {2}." => "request retried";
    LOADED "search.loaded" "{0} has loaded its shard of the index again.";
    MERGES "search.merges" "{0} has heard from every shard, and merges their best hits.";
    DEADLINE "search.deadline" "{0} reaches its deadline, and stops waiting." => "deadline reached";
    MARKS_DOWN "search.marks-down" "{0} stops using {1}, which fails its health checks." => "replica marked down";
    MARKS_UP "search.marks-up" "{0} uses {1} again.";
    ANSWERED "search.answered" "{0} gets the results after {1}." => "results";
    LATE "search.late" "{0} had to wait {1}, because the slowest shard decides." => "slow results";
    INCOMPLETE "search.incomplete" "{0} gets results from only {1} of the {2} shards, and no error."
        => "incomplete results";
    FAILS "search.fails" "{0} gets no results." => "no results";
}

// Property violations.
netsplit_sim::story! {
    NOT_THE_BEST "search.not-the-best" "{0}'s results are marked as complete, but they aren't the best pages.";
    IRRELEVANT "search.irrelevant" "{0} searched for “{1}”, but {2} is a hit for another word.";
}
