netsplit_sim::story! {
    all STORY;
    SPLITS "mapreduce.splits" "The {0} starts a new job. It cuts the text into splits and creates a map task for each, {1} in all." => "split up" => "job started";
    REPLACES "mapreduce.replaces" "The {0} abandons the unfinished job and starts a new one. It creates a map task for each split, {1} in all." => "split up" => "job started";
    MAPPED "mapreduce.mapped" "{0} has mapped split {1} and stores the pairs on its own disk: {2}" => "mapped";
    ALL_MAPPED "mapreduce.all-mapped" "The {0} now knows where the output of every map task is, so the reducers can fetch it." => "all mapped";
    FETCHES "mapreduce.fetches" "{0} fetches the pairs of its partition from {1}: {2}" => "pairs fetched";
    SHUFFLED "mapreduce.shuffled" "{0} has all the pairs of partition {1} and groups them by key: {2}" => "shuffled";
    REDUCED "mapreduce.reduced" "{0} has reduced partition {1} by adding up each word's counts: {2}" => "added up" => "reduced";
    NOTHING_TO_REDUCE "mapreduce.nothing-to-reduce" "No word belongs to partition {1}, so {0} has nothing to add up.";
    CLEARS "mapreduce.clears" "{0} starts afresh and deletes any intermediate files left on its disk.";
    IS_DONE "mapreduce.is-done" "Every reduce task is completed, so the {0} ends the job. It took {1}." => "counted" => "job done";
    CANCELS "mapreduce.cancels" "{0} abandons its task, because that job is over." => "task cancelled";
    LOST_FILES "mapreduce.lost-files" "The {0} treats {1} as failed. The output of map task {2} was on that worker's disk, so the task has to be executed again." => "mapped again" => "re-execution";
    LOST_WORKER "mapreduce.lost-worker" "The {0} treats {1} as failed, so that worker's task has to be reassigned." => "given to another" => "task reassigned";
    RESTART_LOST_FILES "mapreduce.restart-lost-files" "The {0} learns that {1} has restarted and lost the output of map task {2}, so the task has to be executed again." => "mapped again" => "re-execution";
    RESTART_LOST_TASK "mapreduce.restart-lost-task" "The {0} learns that {1} has restarted and forgotten its task, so that task has to be assigned again." => "given to another" => "task reassigned";
    BACKUP "mapreduce.backup" "{2} is taking unusually long, so the {0} gives {1} the same task as a backup." => "backup task";
}

// Property violations.
netsplit_sim::story! {
    MISCOUNTED "mapreduce.miscounted" "The job's count for “{0}” is {1}, but a single machine would have counted {2}.";
    JOB_LOST "mapreduce.job-lost" "The master has lost the only copy of your text, so your job can never finish.";
    UNFINISHED "mapreduce.unfinished" "The job that started at {0} still hasn't finished.";
}
