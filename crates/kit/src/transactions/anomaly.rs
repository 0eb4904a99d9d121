//! Anomalies between transactions, and their descriptions in prose.

use super::{Dependency, Edge, Phenomenon};
use netsplit_text::t;

/// An occurrence of a phenomenon, with the dependencies that exhibit it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Anomaly {
    pub phenomenon: Phenomenon,
    /// The edges of the cycle, in order: each starts where the previous edge ends. A phenomenon that isn't a
    /// cycle has a single edge, from the writer to the transaction that read or built on its write.
    pub cycle: Vec<Edge>,
}

impl Anomaly {
    /// Creates an anomaly with a single edge, such as an aborted read (G1a) or an intermediate read (G1b).
    pub fn between(phenomenon: Phenomenon, from: u32, to: u32, key: impl Into<String>) -> Self {
        let how = match phenomenon {
            Phenomenon::DirtyUpdate => Dependency::WriteWrite,
            _ => Dependency::WriteRead,
        };
        Anomaly { phenomenon, cycle: vec![Edge { from, to, how, key: key.into() }] }
    }

    /// Describes the anomaly's edges, for example `T1 didn't see T2's write to x, T2 didn't see T1's write to
    /// y`.
    pub fn describe(&self) -> String {
        self.describe_with(|transaction| format!("T{transaction}"))
    }

    /// Describes the anomaly's edges, using `name` to name each transaction.
    pub fn describe_with(&self, name: impl Fn(u32) -> String) -> String {
        let step = |edge: &Edge| self.step(edge, &name(edge.from), &name(edge.to));
        self.cycle.iter().map(step).collect::<Vec<_>>().join(", ")
    }

    /// Describes the anomaly as a full sentence. For a cycle, adds that no serial order is possible.
    pub fn explain(&self, name: impl Fn(u32) -> String) -> String {
        let why = self.describe_with(name);
        if self.cycle.len() > 1 {
            t!("{why}. No serial order explains all of this.", why)
        } else {
            format!("{why}.")
        }
    }

    fn step(&self, edge: &Edge, from: &str, to: &str) -> String {
        let key = &edge.key;
        match (self.phenomenon, edge.how) {
            (Phenomenon::Unwritten, _) => t!("{to} read a value of {key} that was never written", to, key),
            (Phenomenon::Duplicate, _) => t!("{to} saw {from}'s write to {key} twice", to, key, from),
            (Phenomenon::DirtyUpdate, _) => {
                t!("{to} built on {from}'s write to {key}, which was rolled back", to, from, key)
            }
            (Phenomenon::G1a, _) => {
                t!("{to} read {from}'s write to {key}, which was rolled back", to, from, key)
            }
            (Phenomenon::G1b, _) => {
                t!("{to} read a value of {key} that {from} itself later overwrote", to, key, from)
            }
            (Phenomenon::IncompatibleOrder, _) => {
                t!("{from} and {to} saw the writes to {key} in conflicting orders", from, to, key)
            }
            (Phenomenon::Internal, _) => {
                t!("{to} read a value of {key} that contradicts its own earlier operations", to, key)
            }
            (_, Dependency::WriteRead) if edge.from == edge.to => {
                t!("{to} read its own write to {key} before making it", to, key)
            }
            (_, Dependency::WriteWrite) => t!("{to} overwrote {from}'s write to {key}", to, from, key),
            (_, Dependency::WriteRead) => t!("{to} read {from}'s write to {key}", to, from, key),
            (_, Dependency::ReadWrite) => t!("{from} didn't see {to}'s write to {key}", from, to, key),
            (_, Dependency::Process) => t!("the same client ran {from} before {to}", from, to),
            (_, Dependency::RealTime) => t!("{from} had ended before {to} began", from, to),
        }
    }
}
