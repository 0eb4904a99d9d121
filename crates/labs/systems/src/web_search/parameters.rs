use netsplit_sim::Unit;

netsplit_sim::config! {
    pub struct Config {
        shards: u64 = 3, 1..=12, Unit::Count, restart, "Index shards",
            "The number of parts into which the index is split. Every query goes to all of them.";
        replicas: u64 = 2, 1..=3, Unit::Count, restart, "Replicas per shard",
            "The number of servers that hold each shard. A query needs only one of them.";
        slow: u64 = 1_000, 0..=10_000, Unit::Percent, live, "Slow replies",
            "Share of queries for which a replica is slow, for instance because of garbage collection.";
        delay: u64 = 400_000, 100_000..=5_000_000, Unit::Ms, live, "Time for a slow reply",
            "How long a slow replica needs. Otherwise it needs 60 ms, divided by the number of shards.";
        deadline: u64 = 600_000, 100_000..=30_000_000, Unit::Ms, live, "Deadline",
            "How long the front end waits for the shards before it returns the results that it has.";
        retry_after: u64 = 60_000, 10_000..=5_000_000, Unit::Ms, live, "Check a late replica after",
            "How often the front end checks on a replica that hasn't replied. If a check gets no answer, it asks \
            another replica.";
        hedge: bool = false, live, "Hedged requests",
            "If a shard is late, the front end asks a second replica, and uses the first reply.";
        hedge_after: u64 = 80_000, 0..=5_000_000, Unit::Ms, live, "Hedge after",
            "How long the front end waits before it sends a hedged request. A shorter wait adds more load.";
        pause: u64 = 10_000_000, 0..=60_000_000, Unit::Ms, restart, "Wait for commands",
            "A client that gets no command for this long keeps making requests by itself. At 0, it never does.";
        count_once: bool = true, rule, "Count each shard once",
            "The front end ignores a second reply from the same shard. With this rule off, it can mistake that \
            reply for another shard's, and stop waiting too early.";
        check_id: bool = true, rule, "Ignore replies to other queries",
            "The front end checks each reply's query ID. With this rule off, late hits for one word end up in \
            the results for the next.";
    }
    pub mod param;
}
