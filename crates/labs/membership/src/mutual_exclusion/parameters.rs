//! The parameters, and the rules that can be switched off.

use super::voting_set;
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, Unit};

pub const PROCESSES_MAX: usize = 13;

netsplit_sim::choices! {
    /// How a process gets permission to enter the critical section.
    pub enum Algorithm {
        Coordinator "coordinator",
        TokenRing "token ring",
        Lamport "Lamport",
        RicartAgrawala "Ricart-Agrawala",
        Maekawa "Maekawa",
    }
}

netsplit_sim::config! {
    pub struct Config {
        algorithm: Algorithm = Algorithm::RicartAgrawala, restart, "Algorithm",
            "How a process gets permission to enter the critical section. The process can ask a coordinator, \
             wait for a token, ask all other processes (Lamport, Ricart-Agrawala) or ask only its voting set \
             (Maekawa).";
        processes: u64 = 3, 2..=13, Unit::Count, restart, "Processes",
            "Number of processes that share the printer.";
        printing: u64 = 60_000, 1_000..=2_000_000, Unit::Ms, restart, "Printing time",
            "How long a process stays in the critical section.";
        pause: u64 = 500_000, 0..=60_000_000, Unit::Ms, restart, "Time between jobs",
            "The average time until an idle process wants to print again. If this is 0, processes make no \
             random requests.";
        tie_break: bool = true, rule, "Break ties by process number",
            "If two requests have the same timestamp, the process with the lower number goes first. With \
             this rule off, neither request has priority, so both processes might enter the critical \
             section, or both might wait for ever.";
        clocks: bool = true, rule, "Advance the clock past each timestamp",
            "When a process receives a message, it advances its Lamport clock past the message's timestamp. \
             With this rule off, a new request can get a lower timestamp than a request that happened before \
             it.";
        fifo: bool = true, rule, "Reliable FIFO channels",
            "All messages from one process to another arrive in the order in which they were sent. With this \
             rule off, messages can be lost or reordered, and Lamport's algorithm can let two processes into \
             the critical section.";
        relinquish: bool = true, rule, "Take votes back",
            "In Maekawa's algorithm, a voter asks for its vote back when a request with an earlier timestamp \
             arrives. With this rule off, processes that each hold some of the votes can deadlock.";
    }
    pub mod param;
}

impl Config {
    /// Returns all processes, without the coordinator.
    pub fn all(&self) -> Tally {
        Tally::first(self.processes)
    }

    pub fn coordinator(&self) -> Option<NodeId> {
        (self.algorithm == Algorithm::Coordinator).then_some(NodeId(self.processes as u16))
    }

    pub fn successor(&self, process: NodeId) -> NodeId {
        NodeId((process.0 + 1) % self.processes as u16)
    }

    /// Returns the nodes that `process` has to ask for permission.
    pub fn asked_by(&self, process: NodeId) -> Tally {
        match self.algorithm {
            Algorithm::Coordinator => Tally::default().with(NodeId(self.processes as u16)),
            Algorithm::TokenRing => Tally::default(),
            Algorithm::Lamport | Algorithm::RicartAgrawala => self.all().without(process),
            Algorithm::Maekawa => voting_set(process, self),
        }
    }

    /// Returns whether the algorithm promises to grant requests in happened-before order.
    pub fn keeps_order(&self) -> bool {
        matches!(self.algorithm, Algorithm::Lamport | Algorithm::RicartAgrawala)
    }
}
