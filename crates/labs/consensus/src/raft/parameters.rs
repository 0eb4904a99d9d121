//! Raft's parameters, and the rules that can be switched off.

use super::reads::ReadMode;
use netsplit_sim::Unit;
use netsplit_text::t;

netsplit_sim::choices! {
    /// Shorthands for `given` lines, which old links and files use.
    pub enum InitialLogsPreset {
        Empty "empty",
        /// The logs of the paper's Figure 7.
        Figure7 "figure-7" => "Figure 7",
        /// The logs of the paper's Figure 8.
        Figure8 "figure-8" => "Figure 8",
    }
}

netsplit_sim::choices! {
    /// Whether a leader steps down when it no longer hears from a majority (dissertation, §6.2).
    pub enum CheckQuorum {
        /// On whenever pre-vote, leases or `heed_leader` make servers stick to their leader.
        Auto "auto",
        On "on",
        Off "off",
    }
}

netsplit_sim::choices! {
    /// `product.md` has the product's defaults.
    pub enum Product {
        None "none",
        Etcd "etcd",
    }
}

netsplit_sim::config! {
    pub struct Config {
        like: Product = Product::None, restart, "Product",
            "Makes the lab follow a real product and use its defaults. You can still change any setting.";
        servers: u64 = 5, 1..=31, Unit::Count, restart, "Servers",
            "Number of members at the start. Without a majority, nothing is committed.";
        learners: u64 = 0, 0..=8, Unit::Count, restart, "Learners",
            "Number of further servers that get the log from the start, but don't vote or count towards a majority.";
        spares: u64 = 0, 0..=8, Unit::Count, restart, "Spare servers",
            "Number of servers that aren't members at the start. You can add them during the run.";
        clients: u64 = 2, 0..=8, Unit::Count, restart, "Clients",
            "Number of clients that send requests.";
        timeout_min: u64 = 150_000, 1_000..=60_000_000, Unit::Ms, live, "Minimum election timeout",
            "The shortest time that a server waits to hear from a leader before it starts an election. The \
             Raft paper suggests 150 ms.";
        timeout_max: u64 = 300_000, 1_000..=60_000_000, Unit::Ms, live, "Maximum election timeout",
            "Each server chooses its election timeout at random between the minimum and this value, so that \
             split votes are rare.";
        heartbeat: u64 = 50_000, 1_000..=60_000_000, Unit::Ms, live, "Heartbeat",
            "Time between an idle leader's heartbeats.";
        noop: bool = true, live, "New leaders append a no-op",
            "A new leader immediately appends an empty entry. Committing it also commits all earlier \
             entries, which would otherwise wait for the next request.";
        prevote: bool = false, live, "Pre-vote",
            "Before a server raises its term, it asks whether the others would vote for it, so a returning \
             server can't depose the leader. Without CheckQuorum, a leader that has lost its majority can \
             then block every election.";
        skip_terms: bool = false, live, "Skip whole terms",
            "To find where a follower's log differs, the leader goes back a whole term at a time. With this \
             off, it goes back entry by entry.";
        heed_leader: bool = false, live, "Ignore candidates while hearing from a leader",
            "While a server hears from a leader, it ignores vote requests, for example from removed servers. \
             A server back from a partition can still depose the leader, unless pre-vote is on. Without \
             CheckQuorum, a leader that has lost its majority can block every election.";
        snapshot_after: u64 = 0, 0..=1_000, Unit::Count, live, "Entries between snapshots",
            "Once a server has applied this many new entries, it replaces them with a snapshot. At 0, there \
             are no snapshots, and the log keeps growing.";
        reads: ReadMode = ReadMode::Log, live, "Reads",
            "How the leader answers reads. With “log”, each read becomes a log entry. With “ReadIndex”, \
             heartbeats confirm that it's still the leader. With “lease”, it relies on clocks and answers \
             immediately; leases need CheckQuorum, or a partial partition can block every election. With \
             “local”, it checks nothing, so reads can be stale.";
        drift_bound: u64 = 1_000, 0..=10_000, Unit::Percent, live, "Clock drift bound",
            "Leases allow for clocks that run faster than the leader's by up to this percentage.";
        rate: u64 = 0, 0..=10_000, Unit::PerSecond, live, "Requests per client",
            "Average requests per second from each client. At 0, the lab sends one write at a time.";
        client_timeout: u64 = 500_000, 10_000..=60_000_000, Unit::Ms, live, "Client timeout",
            "How long a client waits for a reply before it sends the request to another server.";
        preset: InitialLogsPreset = InitialLogsPreset::Empty, restart, "Initial logs",
            "What the servers' logs contain at the start. No client has written these values, so if a \
             client reads one, the client history on its own isn't linearizable. The lab's property allows \
             for them.";
        vote_once: bool = true, rule, "One vote per term",
            "A server votes for at most one candidate per term. With this rule off, a term can have two \
             leaders.";
        vote_log_check: bool = true, rule, "Vote only for up-to-date logs",
            "A server doesn't vote for a candidate whose log is less up to date than its own. With this rule \
             off, a new leader can lack committed entries.";
        commit_own_term: bool = true, rule, "Commit only with an entry from the current term",
            "A leader commits entries from earlier terms only together with an entry from its own term. With \
             this rule off, a committed entry can be overwritten, as in Figure 8 of the Raft paper.";
        persist: bool = true, rule, "Keep term and vote on disk",
            "Each server keeps currentTerm and votedFor on disk. With this rule off, a restarted server can \
             vote twice in a term, and two leaders can be elected.";
        append_check: bool = true, rule, "AppendEntries consistency check",
            "A follower accepts new entries only if the entry before them matches the leader's. With this \
             rule off, logs that differ might never be repaired.";
        truncate_conflicts: bool = true, rule, "Truncate on conflict",
            "If an entry in a follower's log conflicts with the leader's, the follower deletes it and \
             everything after it. With this rule off, the follower keeps those entries, and the logs stay \
             different.";
        change_in_own_term: bool = true, rule, "Commit in this term before changing members",
            "A leader changes the configuration only after committing an entry from its own term. With this \
             rule off, changes by two leaders can lead to majorities that don't overlap, and a committed \
             entry can be lost.";
        joint_consensus: bool = true, rule, "Joint consensus",
            "While several members are being added or removed, every decision needs a majority of the old \
             members and a majority of the new ones. With this rule off, the change is made in one step, and \
             each group can elect its own leader for the same term.";
        lease_drift: bool = true, rule, "Allow for clock drift in leases",
            "A lease is shorter than the minimum election timeout, to allow for clock drift. With this rule \
             off, a leader with a slow clock can still trust its lease after a new leader has been elected, \
             and return stale data.";
        check_quorum: CheckQuorum = CheckQuorum::Auto, live, "CheckQuorum",
            "A leader steps down when it hasn't heard from a majority for the maximum election timeout. Basic \
             Raft doesn't do that. With “auto”, CheckQuorum is on whenever a setting needs it: pre-vote, \
             ignoring candidates, or leases.";
        strict_reconfig_check: bool = false, live, "Refuse risky membership changes",
            "The leader won't add a server while any member is unreachable, or remove one if too few reachable \
             members would be left for a majority.";
    }
    conflict |config| (config.timeout_min > config.timeout_max).then(||
        t!("the minimum timeout must not be greater than the maximum timeout").to_owned());
    pub mod param;
}

impl Config {
    /// Returns the number of servers, including the learners and the spares.
    pub fn total_servers(&self) -> u64 {
        self.servers + self.learners + self.spares
    }
}
