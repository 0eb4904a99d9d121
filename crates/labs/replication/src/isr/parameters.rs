//! The settings, and the rules that can be switched off. Most of the settings are Kafka's own, under shorter
//! names.

use netsplit_sim::{NodeId, Unit};

netsplit_sim::choices! {
    /// Kafka's `acks`: how many replicas must have a record before the producer counts it as stored.
    pub enum Acks {
        /// No replicas: the producer doesn't wait for a response.
        Zero "0",
        /// Only the leader.
        One "1",
        /// All in-sync replicas.
        All "all",
    }
}

netsplit_sim::choices! {
    /// `product.md` has the product's defaults.
    pub enum Product {
        None "none",
        Kafka "kafka" => "Kafka",
    }
}

netsplit_sim::config! {
    pub struct Config {
        like: Product = Product::None, restart, "Product",
            "Makes the lab follow a real product and use its defaults. You can still change any setting.";
        brokers: u64 = 3, 1..=5, Unit::Count, restart, "Brokers",
            "Number of Kafka servers. Each of them stores a replica of the partition.";
        producers: u64 = 2, 1..=5, Unit::Count, restart, "Producers",
            "Number of clients that write.";
        consumers: u64 = 1, 1..=5, Unit::Count, restart, "Consumers",
            "Number of clients that read.";
        acks: Acks = Acks::All, live, "acks",
            "Which replicas must have a record before its producer treats it as stored: none (0), the leader \
             (1) or every in-sync replica (all).";
        min_insync_replicas: u64 = 1, 1..=5, Unit::Count, live, "min.insync.replicas",
            "How many replicas, including the leader, must be in sync. If there are fewer, the leader \
             refuses records sent with acks=all. Since KIP-966, it doesn't commit any other records either.";
        lag_time_max: u64 = 500_000, 20_000..=60_000_000, Unit::Ms, live, "replica.lag.time.max.ms",
            "How long a follower can lag behind before it's removed from the ISR. Kafka's default: 30 s.";
        session_timeout: u64 = 250_000, 20_000..=60_000_000, Unit::Ms, live, "broker.session.timeout.ms",
            "How long the controller waits for a heartbeat before it declares a broker dead. Kafka's \
             default: 9 s.";
        heartbeat: u64 = 60_000, 10_000..=60_000_000, Unit::Ms, live, "broker.heartbeat.interval.ms",
            "Time between a broker's heartbeats to the controller. Kafka's default: 2 s.";
        fetch_wait_max: u64 = 250_000, 1_000..=60_000_000, Unit::Ms, live, "replica.fetch.wait.max.ms",
            "How long a leader holds a fetch request while there are no new records. Kafka's default: 500 \
             ms.";
        request_timeout: u64 = 400_000, 10_000..=60_000_000, Unit::Ms, live, "request.timeout.ms",
            "How long a client waits for a response before it looks up the leader again. Kafka's default: 30 \
             s.";
        retry_backoff: u64 = 60_000, 1_000..=60_000_000, Unit::Ms, live, "retry.backoff.ms",
            "How long a node waits before it retries a refused request. Kafka's default: 100 ms.";
        flush_interval: u64 = 0, 0..=60_000_000, Unit::Ms, restart, "log.flush.interval.ms",
            "Time between flushes of the log to disk. A crash loses records that haven't been flushed yet. \
             At 0, each record is flushed immediately. Kafka normally leaves flushing to the operating \
             system. Above 0, the lab checks only three properties, because the other five assume that a \
             crash loses nothing.";
        rate: u64 = 200, 0..=10_000, Unit::PerSecond, live, "Records per producer",
            "Average records per second from each producer. At 0, producers send no random records.";
        truncate_by_epoch: bool = true, rule, "Truncate by leader epoch",
            "A follower asks each new leader where their logs diverge, and truncates its own log only to \
             that point (KIP-101). With this rule off, it truncates its log to its high watermark, which can \
             be out of date: committed records can be lost, and logs can differ.";
        fencing: bool = true, rule, "Leader epoch fencing",
            "Requests from an older leader epoch are refused. With this rule off, a former leader that \
             doesn't know it has been replaced can still change the ISR.";
        clean_election: bool = true, rule, "Elect only in-sync replicas",
            "The next leader must be a replica that had every committed record. With this rule off \
             (unclean.leader.election.enable), any running broker can be elected as a last resort. That keeps \
             the partition available but can lose committed records.";
        wait_for_isr: bool = true, rule, "Commit only what all in-sync replicas have",
            "The high watermark waits for every in-sync replica. With this rule off, the leader commits \
             records without waiting for its followers, and a crash can then lose committed records.";
        eligible_leaders: bool = true, rule, "Eligible leader replicas",
            "While the ISR is smaller than min.insync.replicas, the high watermark stops, so replicas that \
             drop out can still be elected (KIP-966). With this rule off, a single broker can commit records, \
             and it's elected again even if a crash has cost it data.";
    }
    pub mod param;
}

impl Config {
    /// `min.insync.replicas`, capped at the number of replicas, as in Kafka since 3.7.
    pub fn effective_min_isr(&self) -> u64 {
        self.min_insync_replicas.min(self.brokers)
    }

    /// The smallest ISR that can commit records, if KIP-966 applies.
    pub fn strict_min_isr(&self) -> Option<u64> {
        self.eligible_leaders.then(|| self.effective_min_isr())
    }

    /// If a commit needs every broker, even an unclean election finds one with all committed records.
    pub fn can_elect_stale_leader(&self) -> bool {
        !self.clean_election && self.strict_min_isr() != Some(self.brokers)
    }

    pub fn broker_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.brokers).map(|nth| NodeId(nth as u16))
    }

    pub fn is_broker(&self, node: NodeId) -> bool {
        u64::from(node.0) < self.brokers
    }

    /// Returns the controller's id, which comes after all other nodes.
    pub fn controller(&self) -> NodeId {
        NodeId((self.brokers + self.producers + self.consumers) as u16)
    }
}
