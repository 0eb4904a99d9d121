//! The settings, and the rules that can be switched off.

use netsplit_sim::Unit;

netsplit_sim::choices! {
    /// The consistency model that the store guarantees.
    pub enum Promise {
        Linearizable "linearizable",
        Sequential "sequential",
        Causal "causal",
        Eventual "eventual",
    }
}

impl Promise {
    /// Whether all servers apply the updates in the same order.
    pub fn is_ordered(self) -> bool {
        matches!(self, Promise::Linearizable | Promise::Sequential)
    }
}

netsplit_sim::config! {
    /// The settings and rules.
    pub struct Config {
        promise: Promise = Promise::Sequential, restart, "Consistency",
            "The consistency model that the store guarantees. The options are listed from strongest to \
             weakest. Sequential and causal consistency hold only for clients that stay with one server \
             or use causal tokens.";
        servers: u64 = 3, 2..=5, Unit::Count, restart, "Servers",
            "Number of servers, all full replicas.";
        clients: u64 = 3, 0..=8, Unit::Count, restart, "Clients",
            "Number of clients. Each one normally uses the server next to it.";
        catch_up: u64 = 500_000, 10_000..=4_000_000, Unit::Ms, live, "Catch-up interval",
            "Interval at which a server asks the others for updates it has missed.";
        rate: u64 = 200, 0..=10_000, Unit::PerSecond, live, "Requests per client",
            "Average requests per second from each client. At 0, clients send no random requests.";
        client_timeout: u64 = 500_000, 10_000..=60_000_000, Unit::Ms, live, "Client timeout",
            "How long a client waits for a reply before it sends the request to the same server again.";
        reads_in_turn: bool = true, rule, "Reads wait their turn (linearizable only)",
            "In a linearizable store, reads take their place in the order, just like writes. With this rule \
             off, a server answers reads from its own copy, which can be stale.";
        wait_for_turn: bool = true, rule, "Apply, then acknowledge",
            "A server acknowledges a write only after applying it. With this rule off, it acknowledges the \
             write on arrival, so a client might not see its own write.";
        in_order: bool = true, rule, "Apply updates in order",
            "Each server applies updates in the order of their numbers. With this rule off, it applies them \
             as they arrive, and the replicas can diverge.";
        causes_first: bool = true, rule, "Causal order",
            "A server applies a write only after the writes that might have caused it. With this rule off, \
             an answer can appear before its question.";
        latest_stays: bool = true, rule, "Last write wins",
            "Of two concurrent writes to a key, every server keeps the one with the later timestamp. With \
             this rule off, each server keeps the one that arrives last, and the replicas might never \
             agree.";
        repair: bool = true, rule, "Recover missed updates",
            "Servers ask each other for missed writes. With this rule off, a server never gets a write that \
             it has missed.";
        sticky: bool = true, rule, "Sticky sessions",
            "A client sends all its requests to the same server. With this rule off, a load balancer picks a \
             server at random, so a client without a causal token can miss its own writes.";
        tokens: bool = false, live, "Causal tokens",
            "Each request carries a token that lists the updates that the client might have seen. A server \
             that lacks any of them waits, so clients can change servers safely.";
    }
    pub mod param;
}
