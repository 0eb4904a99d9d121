use netsplit_sim::{MS, Micros, Unit};

/// The mean time for which a web server works on a page, in µs.
pub const PAGE: Micros = 20 * MS;
/// The mean times for which a database works on a read and on a write, in µs.
pub const READ: Micros = 20 * MS;
pub const WRITE: Micros = 40 * MS;
/// The time that it takes to make and send a receipt, in µs.
pub const RECEIPT: Micros = 200 * MS;

pub const CUSTOMERS: u16 = 200;
/// One customer in this many lives abroad.
pub const ABROAD: u16 = 10;

netsplit_sim::choices! {
    pub enum Parts {
        OneServer "one server",
        Balancer "balancer",
        Cache "cache",
        Replica "replica",
        Queue "queue",
        Shards "shards",
        RateLimit "rate limit",
    }
}

netsplit_sim::choices! {
    pub enum Fill {
        OnMiss "on a miss",
        OnWrite "on a write",
    }
}

netsplit_sim::choices! {
    pub enum ShardKey {
        Customer "customer",
        Country "country",
    }
}

netsplit_sim::config! {
    pub struct Config {
        parts: Parts = Parts::OneServer, restart, "Latest part",
            "How far the shop has grown. Each step keeps the parts before it.";
        load: u64 = 10, 0..=200, Unit::Count, live, "Requests a second",
            "How many requests the users send in a second, on average.";
        orders: u64 = 500, 0..=10_000, Unit::Percent, live, "Share of orders",
            "How many of the requests place an order, which is a write. The others read a list of orders.";
        sticky: bool = false, live, "Sticky sessions",
            "The balancer always sends a customer to the same web server, which has their basket in its memory.";
        fill: Fill = Fill::OnMiss, live, "Fill the cache",
            "A web server always fills the cache after a miss. It can also update the cache after each order.";
        ttl: u64 = 20_000_000, 0..=600_000_000, Unit::Ms, live, "Time to live (TTL)",
            "How long the cache keeps a list. A longer time means more hits, and older data. At 0, the cache \
             is not used.";
        lag: u64 = 500_000, 50_000..=10_000_000, Unit::Ms, live, "Replication interval",
            "Time between two updates of a replica. A failover loses the orders since the last one.";
        threads: u64 = 1, 1..=20, Unit::Count, live, "Threads for receipts",
            "How many receipts the worker makes at the same time. One thread makes five a second.";
        key: ShardKey = ShardKey::Customer, restart, "Shard key",
            "What decides which shard has a customer's orders. Nine in ten customers live in the same country.";
        bot: bool = false, restart, "A greedy bot",
            "Adds one client that sends 150 requests a second.";
        limit: u64 = 5, 1..=200, Unit::Count, live, "Rate limit",
            "How many requests a second the balancer accepts from each client, once the shop has a rate limit.";
        room: u64 = 20, 10..=1_000, Unit::Count, live, "Room in a queue",
            "How many requests can wait at a web server or a database. Further requests get an error.";
        check: u64 = 100_000, 10_000..=10_000_000, Unit::Ms, live, "Health check interval",
            "Time between health checks. The balancer stops using a server that misses three in a row.";
        patience: u64 = 3_000_000, 500_000..=120_000_000, Unit::Ms, live, "Request timeout",
            "How long a user waits for a reply before giving up.";
        remember: bool = true, rule, "Skip finished tasks",
            "The worker records each receipt that it sends. With this rule off, a task that is delivered again \
             gets a second receipt.";
    }
    pub mod param;
}

impl Config {
    pub fn has(&self, part: Parts) -> bool {
        self.parts as u8 >= part as u8
    }
}
