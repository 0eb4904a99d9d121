//! Cluster configurations, and the history of configurations in a server's log (dissertation, ch. 4).

use netsplit_kit::quorum::{Tally, reached_by_majority};
use netsplit_sim::NodeId;
use netsplit_text::t;
use serde::Serialize;
use std::fmt;

/// The set of servers from which majorities are formed, or two such sets during joint consensus (§4.3).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Configuration {
    /// The members, or `C_old` during joint consensus.
    pub members: Tally,
    /// `C_new` during joint consensus, otherwise `None`.
    pub next: Option<Tally>,
    /// The servers that receive the log, but don't vote (§4.2.1).
    pub learners: Tally,
}

impl Configuration {
    pub fn from_members(members: Tally) -> Self {
        Configuration { members, ..Configuration::default() }
    }

    /// Returns all members, old and new.
    pub fn all_members(self) -> Tally {
        self.next.map_or(self.members, |next| next.union(self.members))
    }

    /// Returns the servers that receive the log: all members and learners.
    pub fn replicas(self) -> Tally {
        self.all_members().union(self.learners)
    }

    /// Returns whether `server` is a member of either set.
    pub fn contains(self, server: NodeId) -> bool {
        self.all_members().contains(server)
    }

    /// Returns whether `yes` contains a majority of the members. Joint consensus requires a majority of each
    /// set.
    pub fn is_majority(self, yes: Tally) -> bool {
        let of = |members: Tally| yes.among(members).is_majority(members.count());
        of(self.members) && self.next.is_none_or(of)
    }

    /// Returns the highest value that a majority of the members has reached. Joint consensus requires a
    /// majority of each set.
    pub fn majority_value(self, value: impl Fn(NodeId) -> u64) -> u64 {
        let by = |members: Tally| reached_by_majority(members.iter().map(&value));
        let old = by(self.members);
        self.next.map_or(old, |next| old.min(by(next)))
    }
}

/// Formats as `n1 n2 n3`, or as `n1 n2 n3 and n3 n4 n5` during joint consensus.
impl fmt::Display for Configuration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = |members: Tally| {
            let name = |server: NodeId| server.given_name_or(format!("n{}", server.0 + 1));
            members.iter().map(name).collect::<Vec<_>>().join(" ")
        };
        let members = names(self.members);
        let all = match self.next {
            None => members,
            Some(next) => t!("{members} and {next}", members, next = names(next)),
        };
        if self.learners.is_empty() {
            return f.write_str(&all);
        }
        f.write_str(&t!("{members}, learners: {learners}", members = all, learners = names(self.learners)))
    }
}

/// The configurations in one server's log. Each takes effect as soon as it is appended, committed or not, and
/// is dropped if its entry is deleted. The history is derived from the log and the snapshot, so it isn't
/// separate state.
#[derive(Clone, Debug, Default)]
pub struct ConfigurationHistory {
    first: Configuration,
    later: Vec<(u64, Configuration)>,
}

impl ConfigurationHistory {
    /// Creates a history that holds only the initial configuration.
    pub fn new(first: Configuration) -> Self {
        ConfigurationHistory { first, later: Vec::new() }
    }

    /// Returns the latest configuration, which is the one in effect.
    pub fn latest(&self) -> Configuration {
        self.later.last().map_or(self.first, |(_, latest)| *latest)
    }

    /// Returns the log index of the latest configuration, or 0 if it is the initial one or comes from a
    /// snapshot.
    pub fn latest_log_index(&self) -> u64 {
        self.later.last().map_or(0, |(index, _)| *index)
    }

    /// Returns the configuration in effect at `index`.
    pub fn at_log_index(&self, index: u64) -> Configuration {
        let earlier = self.later.iter().rev().find(|(other, _)| *other <= index);
        earlier.map_or(self.first, |(_, configuration)| *configuration)
    }

    /// Records a configuration entry that was appended at `index`.
    pub fn push(&mut self, index: u64, configuration: Configuration) {
        self.later.push((index, configuration));
    }

    /// Drops the configurations at `index` and later, after the log has been truncated.
    pub fn delete_from(&mut self, index: u64) {
        self.later.retain(|(other, _)| *other < index);
    }

    /// Drops the history up to `index`, after a snapshot has replaced that part of the log.
    pub fn compact_up_to(&mut self, index: u64) {
        self.first = self.at_log_index(index);
        self.later.retain(|(other, _)| *other > index);
    }
}
