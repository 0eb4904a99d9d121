//! Dependencies between committed transactions, and the isolation anomalies that they reveal.
//!
//! Sources: Atul Adya, *Weak Consistency: A Generalized Theory and Optimistic Implementations for Distributed
//! Transactions*, 1999, §3–4, for the direct serialization graph and phenomena as its cycles; Hal Berenson et
//! al., *A Critique of ANSI SQL Isolation Levels*, 1995, for lost updates; Andrea Cerone and Alexey Gotsman,
//! *Analysing Snapshot Isolation*, 2016, who show that a history satisfies snapshot isolation if every cycle
//! has two consecutive anti-dependencies; Kyle Kingsbury and Peter Alvaro, *Elle: Inferring Isolation
//! Anomalies from Experimental Observations*, 2020, for further anomalies that clients can observe.
//!
//! A protocol that tracks its transactions' reads and writes calls [`Graph::add_dependency`] as they commit,
//! and then [`Graph::closed_by`] to detect an anomaly. If only the clients' observations are available, use
//! the checker in `check`.

mod anomaly;
mod components;
mod cycles;
mod graph;
mod level;
mod phenomenon;
#[cfg(test)]
mod tests;

pub use anomaly::Anomaly;
pub use graph::Graph;
pub use level::Level;
pub use phenomenon::Phenomenon;

/// The kind of dependency between two transactions. The first variant is respected by every isolation level,
/// and the last only by the strictest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Dependency {
    /// *Directly write-depends* (ww): the later transaction overwrote a version that the earlier transaction
    /// wrote.
    WriteWrite,
    /// *Directly read-depends* (wr): the later transaction read a version that the earlier transaction wrote.
    WriteRead,
    /// *Directly anti-depends* (rw): the later transaction overwrote a version that the earlier transaction
    /// read.
    ReadWrite,
    /// The same client ran the two transactions, one after the other.
    Process,
    /// The later transaction began after the earlier transaction had ended.
    RealTime,
}

/// A dependency of `to` on `from`: in an equivalent serial order, `from` must come first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Edge {
    /// The transaction that must come first.
    pub from: u32,
    /// The transaction that must come second.
    pub to: u32,
    pub how: Dependency,
    /// The object that both transactions accessed. Empty for process and real-time dependencies.
    pub key: String,
}
