//! The settings, and the rules that can be switched off. Settings that Raft also has use the same keys, so
//! that the two labs can be compared.

use netsplit_kit::conflicts::Conflicts;
use netsplit_sim::Unit;

netsplit_sim::choices! {
    /// How writes spread between data centres.
    pub enum Topology {
        AllToAll "to all" => "all-to-all",
        Ring "round a ring" => "ring",
    }
}

netsplit_sim::config! {
    pub struct Config {
        servers: u64 = 3, 2..=5, Unit::Count, restart, "Data centres",
            "Number of data centres, each with its own leader.";
        clients: u64 = 2, 0..=8, Unit::Count, restart, "Clients",
            "Number of simulated clients, spread across the data centres.";
        conflicts: Conflicts = Conflicts::LastWins, restart, "Conflict resolution",
            "What leaders do with concurrent writes to the same key: keep the one with the later timestamp, \
             keep both as siblings, or treat the values as lists and merge them.";
        links: Topology = Topology::AllToAll, restart, "Topology",
            "Whether a leader sends each write directly to all the other leaders, or only to the next one \
             in a ring.";
        catch_up: u64 = 500_000, 10_000..=4_000_000, Unit::Ms, live, "Catch-up interval",
            "Time between rounds of anti-entropy, in which a leader asks the others for any writes that it \
             has missed.";
        rate: u64 = 200, 0..=10_000, Unit::PerSecond, live, "Requests per client",
            "Average requests per second from each client. At 0, clients send no random requests.";
        client_timeout: u64 = 500_000, 10_000..=60_000_000, Unit::Ms, live, "Client timeout",
            "How long a client waits for a reply before it tries a different leader.";
        by_stamp: bool = true, rule, "Resolve conflicts the same way everywhere",
            "The outcome of a conflict doesn't depend on which write arrives first. With this rule off, \
             each leader keeps the write that reaches it last, so the replicas can diverge.";
        causal: bool = true, rule, "Causal order",
            "A leader applies a write only after all the writes that happened before it. With this rule \
             off, an answer can appear before its question.";
        after_seen: bool = true, rule, "Timestamps respect causality",
            "A leader gives each new write a later timestamp than any that it has seen. With this rule off, \
             a leader with a slow clock can accept a write that loses to the value it should replace.";
        repair: bool = true, rule, "Recover missed updates",
            "Leaders regularly ask each other for writes that they have missed (anti-entropy). With this \
             rule off, a leader never gets a write if the message that carries it is lost.";
    }
    pub mod param;
}
