//! What survives a crash (Figure 2), and what is on the disks at first.

use super::configuration::{Configuration, ConfigurationHistory};
use super::parameters::InitialLogsPreset;
use super::snapshot::Snapshot;
use netsplit_kit::kv::{Op, RequestId};
use netsplit_kit::log;
use netsplit_kit::quorum::Tally;
use netsplit_sim::NodeId;
use netsplit_text::t;
use serde::Serialize;
use std::fmt;
use std::rc::Rc;

/// An entry of the log.
pub type Entry = log::Entry<LogCommand>;

/// The log.
pub type Log = log::Log<LogCommand>;

/// What an entry asks of the state machine.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum LogCommand {
    /// Nothing: with it a new leader finds out what is committed (§8).
    Noop,
    /// An operation on the store.
    Op {
        /// The client's request that it answers, if a client asked.
        origin: Option<RequestId>,
        /// The operation.
        op: Op,
    },
    /// Other members, from when it is appended on (dissertation, ch. 4).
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

/// Persistent state. A server updates it before it answers.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The latest term that it knows of; 0 before the first election.
    pub current_term: u64,
    /// Whom it has voted for in this term.
    pub voted_for: Option<NodeId>,
    /// The log; its first index is 1.
    pub log: Log,
    /// What stands for the entries that were discarded. Left out of the digest while there is none, as before there
    /// were snapshots.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub snapshot: Option<Rc<Snapshot>>,
    /// The configurations in the log.
    #[serde(skip)]
    pub configurations: ConfigurationHistory,
}

impl Disk {
    /// Appends an entry; a configuration comes into force.
    pub fn append(&mut self, entry: Entry) {
        if let LogCommand::Configuration(configuration) = entry.command {
            self.configurations.push(self.log.last_index() + 1, configuration);
        }
        self.log.push(entry);
    }

    /// Deletes the entry at `index` and all that follow it, and falls back to the configuration before.
    pub fn delete_from(&mut self, index: u64) {
        self.log.delete_from(index);
        self.configurations.delete_from(index);
    }

    /// A snapshot takes the place of the log up to `index`.
    pub fn compact_up_to(&mut self, index: u64) {
        self.log.discard_to(index);
        self.configurations.compact_up_to(index);
    }
}

/// Figure 7: terms of the entries of the leader of term 8, then of the followers a to f.
const FIGURE_7: [&[u64]; 7] = [
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6],
    &[1, 1, 1, 4],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    &[1, 1, 1, 4, 4, 4, 4],
    &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

/// The term of every server of Figure 7. A server with a lower one could win an election for a term that has had its leader.
const FIGURE_7_TERM: u64 = 7;

/// Figure 8 between (b) and (c): S1 led term 2 and reached only S2; S5 led term 3 and reached nobody.
const FIGURE_8: [&[u64]; 5] = [&[1, 2], &[1, 2], &[1], &[1], &[1, 3]];

/// The term of every server of Figure 8 by then.
const FIGURE_8_TERM: u64 = 3;

/// The disk of the server at `place`, of so many, when the run begins. A spare one knows no members.
pub fn initial_disk(preset: InitialLogsPreset, place: usize, servers: u64) -> Disk {
    if place as u64 >= servers {
        return Disk::default();
    }
    let members = Configuration::from_members(Tally::first(servers));
    Disk { configurations: ConfigurationHistory::new(members), ..preset_disk(preset, place, servers) }
}

fn preset_disk(preset: InitialLogsPreset, place: usize, servers: u64) -> Disk {
    match preset {
        InitialLogsPreset::Figure7 => {
            let log = log_with_terms(FIGURE_7.get(place).copied().unwrap_or_default());
            Disk { current_term: FIGURE_7_TERM, log, ..Disk::default() }
        }
        InitialLogsPreset::Figure8 => {
            let log = log_with_terms(FIGURE_8.get(place).copied().unwrap_or(&[1]));
            // S3, S4 and S5 made S5 leader of term 3; S1 was down and S2 refused.
            let voted_for = (place >= 2 && servers >= 5).then_some(NodeId(4));
            Disk { current_term: FIGURE_8_TERM, voted_for, log, ..Disk::default() }
        }
        InitialLogsPreset::Empty => Disk::default(),
    }
}

/// A log whose entries have these terms; entries of the same index and term are the same.
fn log_with_terms(terms: &[u64]) -> Log {
    let entry = |(place, term): (usize, &u64)| {
        let op = Op::write("x", &format!("{term}.{}", place + 1));
        Entry { term: *term, command: LogCommand::Op { origin: None, op } }
    };
    terms.iter().enumerate().map(entry).collect()
}
