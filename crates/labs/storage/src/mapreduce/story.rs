netsplit_sim::story! {
    all STORY;
    SPLITS "mapreduce.splits" "The {0} creates one map task per split, {1} in all." => "split up" => "job started";
    REPLACES "mapreduce.replaces" "The {0} abandons the unfinished job and starts a new one. It creates a map task for each split, {1} in all." => "split up" => "job started";
    MAPPED "mapreduce.mapped" "{0} has mapped split {1}: {2}" => "mapped";
    ALL_MAPPED "mapreduce.all-mapped" "The {0} now knows where every map output is." => "all mapped";
    FETCHES "mapreduce.fetches" "{0} fetches its pairs from {1}: {2}" => "pairs fetched";
    SHUFFLED "mapreduce.shuffled" "{0} groups all of partition {1} by key: {2}" => "shuffled";
    REDUCED "mapreduce.reduced" "{0} has reduced partition {1}: {2}" => "added up" => "reduced";
    NOTHING_TO_REDUCE "mapreduce.nothing-to-reduce" "No word belongs to partition {1}, so {0} has nothing to add up.";
    CLEARS "mapreduce.clears" "{0} starts afresh and deletes any intermediate files left on its disk.";
    IS_DONE "mapreduce.is-done" "The {0} ends the job after {1}: every reduce task is completed." => "counted" => "job done";
    CANCELS "mapreduce.cancels" "{0} abandons its task, because that job is over." => "task cancelled";
    LOST_FILES "mapreduce.lost-files" "The {0} treats {1} as failed: map task {2}'s lost output must be recomputed." => "mapped again" => "re-execution";
    LOST_WORKER "mapreduce.lost-worker" "The {0} treats {1} as failed and must reassign its task." => "given to another" => "task reassigned";
    RESTART_LOST_FILES "mapreduce.restart-lost-files" "The {0} learns that {1} has restarted and lost the output of map task {2}, so the task has to be executed again." => "mapped again" => "re-execution";
    RESTART_LOST_TASK "mapreduce.restart-lost-task" "{1} has restarted, so the {0} must reassign its task." => "given to another" => "task reassigned";
    BACKUP "mapreduce.backup" "{2} is unusually slow, so the {0} gives {1} a backup task." => "backup task";
}

// Property violations.
netsplit_sim::story! {
    MISCOUNTED "mapreduce.miscounted" "The job's count for “{0}” is {1}, but a single machine would have counted {2}.";
    JOB_LOST "mapreduce.job-lost" "The master has lost the only copy of your text, so your job can never finish.";
    UNFINISHED "mapreduce.unfinished" "The job that started at {0} still hasn't finished.";
}
