//! Logical clocks, which every message carries: Lamport clocks (Lamport 1978) and vector clocks (Fidge,
//! Mattern 1988).

use super::display::value::Value;
use super::facade::SWARM_THRESHOLD;
use super::ids::NodeId;
use serde::Serialize;
use smallvec::SmallVec;

/// An event's logical timestamps: its Lamport time and its vector clock.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct LogicalClock {
    pub lamport: u32,
    /// The vector clock, with one entry per node. Empty if vector clocks are disabled.
    pub vector: SmallVec<u32, 8>,
}

/// Which logical clock is shown beside each event, in a lab whose nodes keep their own clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum LogicalClockDisplay {
    Lamport,
    Vector,
    /// The Lamport clock and the vector clock.
    Both,
    /// No clock. Used to hide the clocks until the learner needs them.
    Hidden,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Causality {
    /// The first event happened before the second.
    Before,
    /// The second event happened before the first.
    After,
    /// Neither event could have influenced the other.
    Concurrent,
    /// The two clocks belong to the same event.
    Same,
}

impl LogicalClock {
    /// Creates a zeroed clock with `node_count` entries. In a swarm the vector is left empty, and causality is
    /// derived from each event's recorded cause instead.
    pub fn new(node_count: usize) -> Self {
        let node_count = if node_count > SWARM_THRESHOLD { 0 } else { node_count };
        LogicalClock { lamport: 0, vector: std::iter::repeat_n(0, node_count).collect() }
    }

    /// Formats the clock for display beside an event: `4`, `[1,2,1]`, or both.
    pub fn display_text(&self, face: LogicalClockDisplay) -> String {
        let vector = || Value::Clock(self.vector.to_vec()).display_text(&[]);
        match face {
            LogicalClockDisplay::Lamport => self.lamport.to_string(),
            LogicalClockDisplay::Vector => vector(),
            LogicalClockDisplay::Both => format!("{} · {}", self.lamport, vector()),
            LogicalClockDisplay::Hidden => String::new(),
        }
    }

    /// Merges in the clock of a received message by taking the element-wise maximum.
    pub fn merge(&mut self, other: &LogicalClock) {
        self.lamport = self.lamport.max(other.lamport);
        for (mine, theirs) in self.vector.iter_mut().zip(&other.vector) {
            *mine = (*mine).max(*theirs);
        }
    }

    /// Advances the clock for an event at `node`.
    pub fn tick(&mut self, node: NodeId) {
        self.lamport += 1;
        if let Some(entry) = self.vector.get_mut(node.index()) {
            *entry += 1;
        }
    }

    /// Returns the causal order of the events stamped with `self` and `other`: V(a) < V(b) iff a → b.
    ///
    /// Mattern defines this for time vectors u and v (*Virtual Time and Global States of Distributed
    /// Systems*, 1988):
    ///
    /// - `u ≤ v iff ∀i: u[i] ≤ v[i]`
    /// - `u < v iff u ≤ v ∧ u ≠ v`
    /// - `u ∥ v iff ¬(u < v) ∧ ¬(v < u)`
    pub fn compare(&self, other: &LogicalClock) -> Causality {
        let pairs = || self.vector.iter().zip(&other.vector);
        // Test u ≤ v and v ≤ u. The definition counts u = v as concurrent, but here equal vectors mean the
        // same event.
        match (pairs().all(|(a, b)| a <= b), pairs().all(|(a, b)| a >= b)) {
            (true, true) => Causality::Same,
            (true, false) => Causality::Before,
            (false, true) => Causality::After,
            (false, false) => Causality::Concurrent,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A worked example: A sends [1,0,0]; B receives [1,1,0]; B sends [1,2,0]; C receives [1,2,1].
    #[test]
    fn vector_clocks_match_the_worked_example() {
        let [mut a, mut b, mut c] = [0, 1, 2].map(|_| LogicalClock::new(3));
        a.tick(NodeId(0));
        b.merge(&a);
        b.tick(NodeId(1));
        assert_eq!(b.vector[..], [1, 1, 0]);
        b.tick(NodeId(1));
        c.merge(&b);
        c.tick(NodeId(2));
        assert_eq!((&c.vector[..], c.lamport), (&[1, 2, 1][..], 4));
        a.tick(NodeId(0));
        let other = LogicalClock { lamport: 0, vector: SmallVec::from([0, 2, 0]) };
        assert_eq!(a.compare(&other), Causality::Concurrent);
        assert_eq!((b.compare(&c), c.compare(&b)), (Causality::Before, Causality::After));
    }
}
