//! Settings, and the rules that can be switched off. Settings that Raft also has use the same keys.

use netsplit_sim::Unit;
use netsplit_text::t;

netsplit_sim::choices! {
    /// How many backups must have an update before the client gets its response.
    pub enum Synchrony {
        /// Semi-synchronous replication.
        OneBackup "one copy" => "One backup",
        /// Synchronous replication.
        AllBackups "all copies" => "All backups",
    }
}

netsplit_sim::choices! {
    /// Which servers answer reads.
    pub enum Readers {
        Primary "the primary" => "The primary",
        AnyServer "any copy" => "Any server",
    }
}

netsplit_sim::config! {
    pub struct Config {
        servers: u64 = 3, 2..=9, Unit::Count, restart, "Servers",
            "Number of servers. One is the primary, the others are backups.";
        clients: u64 = 2, 0..=8, Unit::Count, restart, "Clients",
            "Number of clients that send requests.";
        copies: Synchrony = Synchrony::OneBackup, live, "Backups to wait for",
            "How many backups must have a write before it is acknowledged: one (semi-synchronous) or all \
             (synchronous).";
        reads: Readers = Readers::Primary, live, "Who answers reads",
            "If backups answer reads, too, replication lag can make those reads stale.";
        patience: u64 = 300_000, 10_000..=60_000_000, Unit::Ms, live, "Timeout",
            "How long a backup waits for a heartbeat before it tries to take over. Each place in line adds \
             half of this time, so that the next in line is first.";
        heartbeat: u64 = 100_000, 1_000..=60_000_000, Unit::Ms, live, "Heartbeat",
            "Time between the primary's heartbeats. Backups that lack the latest update are sent that update \
             instead.";
        rate: u64 = 200, 0..=10_000, Unit::PerSecond, live, "Requests per client",
            "Average requests per second from each client. At 0, clients send no random requests.";
        client_timeout: u64 = 500_000, 10_000..=60_000_000, Unit::Ms, live, "Client timeout",
            "How long a client waits for a reply before it sends the request to another server.";
        copies_first: bool = true, rule, "Replicate before replying",
            "A write is acknowledged only once enough backups have it. With this rule off, replication is \
             asynchronous, and a failover can lose acknowledged writes.";
        overlap: bool = true, rule, "Take over only with enough logs",
            "A new primary collects enough logs to find every acknowledged write. With this rule off, such \
             writes can be lost.";
        fence: bool = true, rule, "Fence off old primaries",
            "Backups reject messages from older views. With this rule off, a replaced primary can still \
             change their logs.";
        in_order: bool = true, rule, "Apply updates in order",
            "A backup fetches missed updates before it applies newer ones. With this rule off, logs can \
             differ.";
        stable: bool = true, rule, "Stable storage",
            "A server's log and view survive a crash. With this rule off, a crash can lose acknowledged \
             writes.";
        committed_reads: bool = true, rule, "Hide writes until they are replicated",
            "Reads at the primary don't see a write while it's waiting for the backups (MySQL's \
             AFTER_SYNC). With this rule off (AFTER_COMMIT), a client can read a value that a failover \
             then rolls back.";
        fallback: u64 = 0, 0..=60_000_000, Unit::Ms, live, "Replication timeout",
            "How long a write waits for the backups before the primary falls back to asynchronous \
             replication. At 0, it waits for ever. MySQL's default: 10 s.";
        query_time: u64 = 0, 0..=1_000_000, Unit::Ms, live, "Time per read",
            "How long a server takes to process one read. It can't do anything else during that time.";
        update_time: u64 = 0, 0..=1_000_000, Unit::Ms, live, "Time per update",
            "How long the primary is busy computing the result of one update.";
        apply_time: u64 = 0, 0..=1_000_000, Unit::Ms, live, "Time to apply an update",
            "How long a backup is busy storing a result that the primary has computed.";
    }
    conflict |config| (config.heartbeat >= config.patience).then(||
        t!("the timeout must be longer than the time between heartbeats").to_owned());
    pub mod param;
}

impl Config {
    /// Returns how long a backup waits for a heartbeat, given its place in line (from 1).
    pub fn failover_timeout(&self, in_line: u64) -> u64 {
        self.patience + in_line * self.patience / 2
    }

    /// How many servers, including the primary, must have an update before it is acknowledged.
    pub fn copies(&self) -> u64 {
        match self.copies {
            Synchrony::OneBackup => 2,
            Synchrony::AllBackups => self.servers,
        }
    }

    /// Returns how many logs a new primary must collect, including its own. The new primary can't know what
    /// `copies` was set to when a write was acknowledged, so it assumes the minimum of two servers. This
    /// means that at most one log can be missing.
    pub fn take_over_quorum(&self) -> u64 {
        if self.overlap { self.servers - 1 } else { 1 }
    }

    /// Returns whether backups also answer reads.
    pub fn reads_anywhere(&self) -> bool {
        self.reads == Readers::AnyServer
    }
}
