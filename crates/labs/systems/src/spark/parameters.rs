use netsplit_sim::Unit;

netsplit_sim::config! {
    pub struct Config {
        executors: u64 = 3, 1..=6, Unit::Count, restart, "Executors",
            "The number of processes that run tasks. Each runs one task at a time.";
        shuffle: bool = false, restart, "Count by service",
            "The job counts each service's errors with reduceByKey, which needs a shuffle. Otherwise it only \
            filters the log.";
        cache: bool = true, live, "Cache the result",
            "Executors keep the partitions of the last RDD in memory, so that later jobs can reuse them.";
        memory: u64 = 6, 1..=6, Unit::Count, live, "Room in the cache",
            "How many partitions fit in an executor's cache. Every job computes the others again.";
        timeout: u64 = 800_000, 100_000..=20_000_000, Unit::Ms, live, "Network timeout",
            "How long the driver waits for an executor's heartbeat, and an executor for shuffle data. The real \
            default is two minutes.";
        pause: u64 = 10_000_000, 0..=60_000_000, Unit::Ms, restart, "Wait for commands",
            "A client that gets no command for this long keeps making requests by itself. At 0, it never does.";
        count_once: bool = true, rule, "Count each partition once",
            "The driver accepts only the first result for each partition. With this rule off, a task that ran \
            twice is counted twice.";
        need_all: bool = true, rule, "Fail without a map output",
            "A reduce task fails if it can't fetch every map output. With this rule off, it carries on with \
            the rest, and the count is too low.";
    }
    pub mod param;
}
