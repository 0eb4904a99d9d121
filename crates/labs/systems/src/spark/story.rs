netsplit_sim::story! {
    all STORY;
    SUBMITS "spark.submits" "{0} starts a job that counts the errors in the log.";
    COMPUTES "spark.computes" "{0} computes partition {1} from the input.";
    MAPS "spark.maps" "{0} computes map output {1} from the input.";
    REDUCES "spark.reduces" "{0} fetches a piece of every map output to compute partition {1}." => "shuffle";
    REUSES "spark.reuses" "{0} finds partition {1} in its memory." => "cache hit";
    NO_ROOM "spark.no-room" "{0} has no room to cache partition {1}, so the next job computes it again." => "cache full";
    FINISHES "spark.finishes" "{0} has counted {1} errors in {2}." => "job finished";
    FINISHES_CACHED "spark.finishes-cached" "{0} has counted {1} errors in only {2}, thanks to the cache."
        => "job finished from the cache";
    LOSES "spark.loses" "{0} has lost {1}, along with that executor's data." => "executor lost";
    RECOMPUTES "spark.recomputes" "{0} follows the lineage, and has {2} compute partition {1} again."
        => "partition recomputed";
    REMAPS "spark.remaps" "{0} follows the lineage, and has {2} compute map output {1} again."
        => "map output recomputed";
    FETCH_FAILS "spark.fetch-fails" "{0} can't fetch map outputs from {1}, so its task fails." => "fetch failed";
    ABORTS "spark.aborts" "{0} gives up on the job, because fetches keep failing." => "job failed";
    ABORTS_TASK "spark.aborts-task" "{0} gives up on the job, because one task has lost four executors." => "job failed";
    EXITS "spark.exits" "{0} has lost the driver, so it exits and its memory is gone.";
}

// Property violations.
netsplit_sim::story! {
    WRONG "spark.wrong" "{0} has counted {1} errors, but the log has {2}.";
}
