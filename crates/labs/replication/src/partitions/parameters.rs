//! The settings, and the rules that can be switched off. Settings that Raft also has use the same keys, so
//! that the two labs can be compared.

use netsplit_kit::conflicts::Conflicts;
use netsplit_kit::dotted_versions::Siblings;
use netsplit_kit::quorum::majority;
use netsplit_sim::Unit;

netsplit_sim::choices! {
    /// How the replicas are coordinated.
    pub enum Strategy {
        WaitForAll "wait for all",
        AskMajority "ask a majority",
        LatestWins "the latest wins" => "last write wins",
        KeepBoth "both are kept" => "keep both",
        Merge "they are merged" => "merge both",
    }
}

/// How a server coordinates with the other servers before it replies to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Coordination {
    /// The server waits for a quorum of this size, which includes itself.
    Ask(u64),
    /// The server replies immediately, and conflicting writes are resolved later.
    Alone(Conflicts),
}

netsplit_sim::config! {
    pub struct Config {
        strategy: Strategy = Strategy::AskMajority, restart, "Strategy",
            "The first two strategies are consistent (CP): a server waits for all replicas, or for a \
             majority, before it replies. The other three are available (AP): it replies immediately, and \
             they differ in how they resolve conflicts later.";
        servers: u64 = 3, 2..=7, Unit::Count, restart, "Servers",
            "Number of servers. Each one holds a replica of all the data.";
        clients: u64 = 2, 0..=8, Unit::Count, restart, "Clients",
            "Number of clients. Each one normally sends all its requests to the same server.";
        patience: u64 = 200_000, 10_000..=60_000_000, Unit::Ms, live, "Quorum timeout",
            "How long a server waits for enough replicas to reply before it refuses a request.";
        spread: u64 = 200_000, 10_000..=1_000_000, Unit::Ms, live, "Sync interval",
            "Time between rounds of anti-entropy, in which a server sends all its data to one of the \
             others.";
        rate: u64 = 200, 0..=10_000, Unit::PerSecond, live, "Requests per client",
            "Average requests per second from each client. At 0, clients send no random requests.";
        client_timeout: u64 = 500_000, 10_000..=60_000_000, Unit::Ms, live, "Client timeout",
            "How long a client waits for a reply before it gives up.";
        ask_first: bool = true, rule, "Query before write",
            "Before a write, the server asks a quorum for the latest timestamp and gives the new value a \
             higher one. With this rule off, a new value can lose to an older one.";
        write_back: bool = true, rule, "Write-back on read",
            "Before a read returns a value, the server makes sure that a quorum has stored it. With this \
             rule off, one read can return a new value and a later read the old one.";
        repair: bool = true, rule, "Keep replicas in sync",
            "Each server regularly sends its data to the others (anti-entropy). With this rule off, a \
             replica that has missed a write might never receive it.";
    }
    pub mod param;
}

impl Config {
    /// Returns the value that a client sees when it reads these versions.
    pub fn value_of(&self, stored: &Siblings) -> Option<String> {
        match self.coordination() {
            Coordination::Ask(_) => stored.text(),
            Coordination::Alone(conflicts) => conflicts.shown(stored),
        }
    }

    /// Returns whether the strategy favours consistency over availability.
    pub fn is_cp(&self) -> bool {
        matches!(self.coordination(), Coordination::Ask(_))
    }

    /// Returns the coordination that the chosen strategy requires.
    pub fn coordination(&self) -> Coordination {
        match self.strategy {
            Strategy::WaitForAll => Coordination::Ask(self.servers),
            Strategy::AskMajority => Coordination::Ask(majority(self.servers)),
            Strategy::LatestWins => Coordination::Alone(Conflicts::LastWins),
            Strategy::KeepBoth => Coordination::Alone(Conflicts::KeepBoth),
            Strategy::Merge => Coordination::Alone(Conflicts::Merge),
        }
    }
}
