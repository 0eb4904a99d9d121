//! The state that survives a crash (Figure 2).

use super::Config;
use super::configuration::{Configuration, ConfigurationHistory};
use super::snapshot::Snapshot;
use netsplit_kit::kv::{Op, RequestId};
use netsplit_kit::log;
use netsplit_kit::quorum::Tally;
use netsplit_sim::NodeId;
use netsplit_text::t;
use serde::Serialize;
use std::fmt;
use std::rc::Rc;

/// A log entry: a command and the term in which it was created.
pub type Entry = log::Entry<LogCommand>;

pub type Log = log::Log<LogCommand>;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum LogCommand {
    /// A no-op, which a new leader commits to find out which earlier entries are committed (§8).
    Noop,
    /// An operation on the store.
    Op {
        /// The client request that this operation came from, if any.
        origin: Option<RequestId>,
        op: Op,
    },
    /// A new configuration, which takes effect as soon as it is appended (dissertation, ch. 4).
    Configuration(Configuration),
}

impl fmt::Display for LogCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LogCommand::Noop => f.write_str(t!("no-op")),
            LogCommand::Op { op, .. } => op.fmt(f),
            LogCommand::Configuration(configuration) => {
                f.write_str(&t!("members {configuration}", configuration))
            }
        }
    }
}

/// A server's persistent state, which it updates before replying to any request.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The latest term that the server has seen, or 0 before the first election.
    pub current_term: u64,
    /// The candidate that the server voted for in the current term, if any.
    pub voted_for: Option<NodeId>,
    /// The log entries, indexed from 1.
    pub log: Log,
    /// The snapshot that replaces the discarded entries.
    pub snapshot: Option<Rc<Snapshot>>,
    /// The configurations in the log.
    #[serde(skip)]
    pub configurations: ConfigurationHistory,
    /// Whether this disk has replaced one that was in use. A real server would notice that its data is missing.
    #[serde(skip)]
    pub was_wiped: bool,
    /// The index of the last applied entry. Only etcd keeps it, because its state machine is on disk too.
    #[serde(skip)]
    pub applied: u64,
}

impl Disk {
    /// Appends an entry. A configuration entry takes effect immediately.
    pub fn append(&mut self, entry: Entry) {
        if let LogCommand::Configuration(configuration) = entry.command {
            self.configurations.push(self.log.last_index() + 1, configuration);
        }
        self.log.push(entry);
    }

    /// Deletes the entry at `index` and all later ones, and reverts to the last remaining configuration.
    pub fn delete_from(&mut self, index: u64) {
        self.log.delete_from(index);
        self.configurations.delete_from(index);
    }

    /// Discards the entries up to `index`, which a snapshot has replaced.
    pub fn compact_up_to(&mut self, index: u64) {
        self.log.discard_to(index);
        self.configurations.compact_up_to(index);
    }
}

/// Returns the initial disk of the server with index `place`. The members come first, and then the learners. A spare
/// server starts with an empty configuration.
pub fn initial_disk(place: u64, config: &Config) -> Disk {
    let replicas = Tally::first(config.servers + config.learners);
    if place >= replicas.count() {
        return Disk::default();
    }
    let members = Tally::first(config.servers);
    let first = Configuration { members, next: None, learners: replicas.except(members) };
    Disk { configurations: ConfigurationHistory::new(first), ..Disk::default() }
}
