//! The settings, and the rules that can be switched off.

use netsplit_kit::quorum::majority;
use netsplit_sim::{MS, Micros, NodeId, Unit};
use netsplit_text::t;

const ELECTION_JITTER_MAX: Micros = 1_500 * MS;

netsplit_sim::choices! {
    /// How many members must have a write before the primary acknowledges it.
    pub enum WriteConcern {
        Implicit "default",
        One "1",
        Two "2",
        Three "3",
        Majority "majority",
    }
}

netsplit_sim::choices! {
    /// Which members answer reads.
    pub enum ReadPreference {
        Primary "primary",
        Nearest "nearest",
    }
}

netsplit_sim::choices! {
    /// Which writes a read sees.
    pub enum ReadConcern {
        Local "local",
        Majority "majority",
        Linearizable "linearizable",
    }
}

netsplit_sim::config! {
    pub struct Config {
        servers: u64 = 3, 1..=7, Unit::Count, restart, "Servers",
            "Number of members of the replica set, including any arbiters. Each has one vote.";
        arbiters: u64 = 0, 0..=6, Unit::Count, restart, "Arbiters",
            "How many of the servers are arbiters, which vote but store no data.";
        preferred: u64 = 0, 0..=6, Unit::Count, restart, "Members with priority 2",
            "How many members, starting with the first, have a higher priority. Once caught up, such a member \
             takes over from a lower-priority primary.";
        passives: u64 = 0, 0..=6, Unit::Count, restart, "Members with priority 0",
            "How many of the secondaries vote and store data, but can never become the primary.";
        clients: u64 = 2, 0..=8, Unit::Count, restart, "Clients",
            "Number of clients that send requests.";
        w: WriteConcern = WriteConcern::Implicit, live, "Write concern (w)",
            "How many members must have a write before it is acknowledged. The default is a majority. With \
             arbiters, the default drops to 1 if a majority would need every member that stores data.";
        read_preference: ReadPreference = ReadPreference::Primary, live, "Read preference",
            "Which members answer reads. With nearest, secondaries do too, and their data can be stale.";
        read_concern: ReadConcern = ReadConcern::Local, restart, "Read concern",
            "Whether a read sees all of a member's writes (local) or only the committed ones (majority). \
             With linearizable, the primary first confirms that a majority still follows it.";
        timeout: u64 = 300_000, 10_000..=60_000_000, Unit::Ms, live, "Election timeout",
            "How long a member can be silent before it counts as down. A secondary waits up to half as long \
             again before it starts an election. MongoDB's default: 10 s.";
        heartbeat: u64 = 60_000, 5_000..=60_000_000, Unit::Ms, live, "Heartbeat",
            "Time between a member's heartbeats to all the others. MongoDB's default: 2 s.";
        catch_up_timeout: u64 = 150_000, 0..=60_000_000, Unit::Ms, live, "Catch-up timeout",
            "How long a new primary can spend pulling the entries it lacks before it starts to accept \
             writes. MongoDB's default: no limit.";
        batch_delay: u64 = 10_000, 0..=1_000_000, Unit::Ms, live, "Batch delay",
            "How long the primary collects new entries before the secondaries can pull them.";
        rate: u64 = 200, 0..=10_000, Unit::PerSecond, live, "Requests per client",
            "Average requests per second from each client. At 0, clients send no random requests.";
        client_timeout: u64 = 500_000, 10_000..=60_000_000, Unit::Ms, live, "Client timeout",
            "How long a client waits for a reply before it sends the request to another server.";
        vote_once: bool = true, rule, "One vote per term",
            "A member votes for at most one candidate in each term. With this rule off, a term can have two \
             primaries.";
        up_to_date: bool = true, rule, "Refuse candidates that are behind",
            "A member refuses its vote if its own oplog is ahead of the candidate's. With this rule off, \
             committed writes can be rolled back.";
        position_terms: bool = true, rule, "Check the term of each position",
            "A primary steps down if an UpdatePosition has a higher term. With this rule off, it counts \
             members that have already elected its successor, and committed writes can be rolled back.";
    }
    conflict Config::conflict;
    pub mod param;
}

impl Config {
    fn conflict(&self) -> Option<String> {
        let reason = if self.arbiters >= self.servers {
            t!("at least one server must store data, so they can't all be arbiters")
        } else if self.passives >= self.data_members() {
            t!("at least one member with data needs a priority above 0")
        } else if self.preferred + self.passives > self.data_members() {
            t!("more members have priority 2 or 0 than store data")
        } else if self.copies_needed() > self.data_members() {
            t!("too few members store data to satisfy the write concern")
        } else if self.heartbeat >= self.timeout {
            t!("the timeout must be longer than the time between heartbeats")
        } else {
            return None;
        };
        Some(reason.to_owned())
    }

    pub fn members(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.servers as u16).map(NodeId)
    }

    /// Returns how many members store data. They come before the arbiters.
    pub fn data_members(&self) -> u64 {
        self.servers.saturating_sub(self.arbiters)
    }

    pub fn is_arbiter(&self, member: NodeId) -> bool {
        u64::from(member.0) >= self.data_members()
    }

    /// Whether a member stores data and has a priority above 0. Such members come first.
    pub fn is_electable(&self, member: NodeId) -> bool {
        u64::from(member.0) + self.passives < self.data_members()
    }

    /// Returns a member's priority: 2, 1 or 0. Members with a higher priority come first.
    pub fn priority(&self, member: NodeId) -> u64 {
        if u64::from(member.0) < self.preferred { 2 } else { u64::from(self.is_electable(member)) }
    }

    /// Returns how many members must have an entry to commit it. Arbiters raise this number, but never help.
    pub fn write_majority(&self) -> u64 {
        majority(self.servers).min(self.data_members())
    }

    /// Returns how many members must have a write before it is acknowledged.
    pub fn copies_needed(&self) -> u64 {
        match self.w {
            // Otherwise the loss of one secondary would stop all writes, although the primary keeps its votes.
            WriteConcern::Implicit if self.arbiters > 0 && self.data_members() <= majority(self.servers) => 1,
            WriteConcern::Implicit | WriteConcern::Majority => self.write_majority(),
            WriteConcern::One => 1,
            WriteConcern::Two => 2,
            WriteConcern::Three => 3,
        }
    }

    pub fn acknowledges_before_commit(&self) -> bool {
        self.copies_needed() < self.write_majority()
    }

    pub fn do_secondaries_serve_reads(&self) -> bool {
        self.read_preference == ReadPreference::Nearest && self.read_concern != ReadConcern::Linearizable
    }

    /// MongoDB adds up to 15%. With our short timeouts, that would split too many votes, so we add up to half, but no
    /// more than MongoDB does by default.
    pub fn election_timeout_max(&self) -> Micros {
        self.timeout + (self.timeout / 2).min(ELECTION_JITTER_MAX)
    }
}
