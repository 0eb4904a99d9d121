//! How committed transactions depend on each other, and what that says about their isolation.
//!
//! Sources: Atul Adya, *Weak Consistency: A Generalized Theory and Optimistic Implementations for Distributed
//! Transactions*, 1999, §3–4: the direct serialization graph, and phenomena as its cycles; Hal Berenson and others, *A
//! Critique of ANSI SQL Isolation Levels*, 1995, for lost updates; Andrea Cerone and Alexey Gotsman, *Analysing Snapshot
//! Isolation*, 2016: a history fits a snapshot if no cycle lacks two anti-dependencies in a row; Kyle Kingsbury and Peter
//! Alvaro, *Elle: Inferring Isolation Anomalies from Experimental Observations*, 2020, for what clients can see besides.
//!
//! A protocol that knows what its transactions read and wrote says so with [`Graph::add_dependency`] as they commit, and asks
//! [`Graph::closed_by`] whether that has gone wrong. Who knows only what clients saw has a judge in `check`.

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

/// How one transaction depends on another, from what every level must respect to what only the strictest does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Dependency {
    /// *Directly write-depends* (ww): it wrote the next version after the other's.
    WriteWrite,
    /// *Directly read-depends* (wr): it read what the other wrote.
    WriteRead,
    /// *Directly anti-depends* (rw): it wrote the next version after the one that the other read.
    ReadWrite,
    /// The same client made it after the other.
    Process,
    /// It began after the other had ended.
    RealTime,
}

/// That `to` depends on `from`: one after the other, they would have come in this order.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Edge {
    /// The transaction that must come first.
    pub from: u32,
    /// The one that must come after it.
    pub to: u32,
    /// Why.
    pub how: Dependency,
    /// What it is about: the object that both touched. Empty for an order in time.
    pub key: String,
}
