//! The parameters, and the rules that can be switched off.

use super::Price;
use netsplit_sim::{NodeId, Unit};

netsplit_sim::choices! {
    /// How cached copies are kept up to date.
    pub enum Scheme {
        Expiry "expiry",
        LookAside "look-aside",
        Callbacks "callbacks",
        Leases "leases",
    }
}

netsplit_sim::config! {
    pub struct Config {
        scheme: Scheme = Scheme::LookAside, restart, "Invalidation",
            "How stale copies are removed. In a shared cache, either the copies expire or the writer deletes \
             them (look-aside). With callbacks or leases, each web server has its own cache, and the \
             database invalidates the copies.";
        web_servers: u64 = 2, 2..=8, Unit::Count, restart, "Web servers",
            "Number of web servers that read and write the price.";
        pause: u64 = 400_000, 0..=60_000_000, Unit::Ms, restart, "Time between page views",
            "The average time until a web server gets its next request. If \
             this time is 0, web servers act only when you tell them to.";
        ttl: u64 = 300_000, 1_000..=60_000_000, Unit::Ms, restart, "Time to live",
            "How long the shared cache keeps a value, if copies are set to expire.";
        term: u64 = 400_000, 1_000..=60_000_000, Unit::Ms, restart, "Term of a read lease",
            "How long a web server can use its own copy without asking the database.";
        token_interval: u64 = 10_000_000, 1_000..=60_000_000, Unit::Ms, restart, "Time between lease tokens",
            "After a miss, how long the look-aside cache waits for the value before it lets another web \
             server query the database.";
        timeout: u64 = 600_000, 200_000..=60_000_000, Unit::Ms, restart, "Timeout",
            "How long a web server with a shared cache waits for a reply before it treats the cache or the \
             database as down.";
        tokens: bool = true, rule, "Require a lease token to set",
            "On a miss, the cache gives the reader a token, which becomes invalid if the key is deleted. \
             With this rule off, a slow reader can put an old value in the cache, where it stays until the \
             next write.";
        ration: bool = true, rule, "Let one web server fill the cache",
            "After one web server gets a miss, the cache tells the others to wait. With this rule off, all \
             the web servers query the database at the same time.";
        wait_out: bool = true, rule, "Wait for every lease holder",
            "The database delays a write until each read lease has been given up or has expired. With this \
             rule off, a leaseholder that misses the invalidation keeps serving the old value.";
        random_writes: bool = true, restart, "Page views include writes",
            "One page view in five changes the price. With this off, page views only read it.";
        admitted: u64 = 10_000, 0..=10_000, Unit::Percent, live, "Page views admitted",
            "Share of page views that reach the web servers. At 0, the site is switched off.";
        query_time: u64 = 0, 0..=500_000, Unit::Ms, restart, "Time per query",
            "The database runs one query at a time, and any query that arrives meanwhile times out. At \
             0, the database can handle any load.";
        validate: bool = false, live, "Replace invalid prices",
            "A price of €0 counts as invalid. A web server that finds it in the shared cache deletes the key \
             and fetches the price again.";
        delete_on_error: bool = false, live, "Treat errors as invalid prices",
            "A web server whose query fails deletes the key from the shared cache, which causes more queries.";
        euros: bool = true, restart, "Amounts in euros",
            "With this off, amounts are plain numbers, which can stand for anything.";
    }
    pub mod param;
}

impl Config {
    pub fn is_invalid(&self, price: Price) -> bool {
        self.validate && self.cache().is_some() && price == Price(0)
    }

    pub fn all_web_servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.web_servers as u16).map(NodeId)
    }

    pub fn database(&self) -> NodeId {
        NodeId(self.web_servers as u16)
    }

    /// Returns the shared cache, unless every web server has its own.
    pub fn cache(&self) -> Option<NodeId> {
        matches!(self.scheme, Scheme::Expiry | Scheme::LookAside)
            .then_some(NodeId(self.web_servers as u16 + 1))
    }
}
