//! Logical clocks: Lamport (1978) and vector clocks (Fidge, Mattern 1988), carried by every message.

use super::facade::SWARM_THRESHOLD;
use super::ids::NodeId;
use super::value::Value;
use serde::Serialize;
use smallvec::SmallVec;

/// The clocks of one event: its Lamport time, and the number of events of every lane that it has seen.
#[derive(Debug, Default, PartialEq, Eq, Serialize)]
pub struct LogicalClock {
    /// Lamport's clock.
    pub lamport: u32,
    /// The vector clock, one entry a lane; empty where vector clocks are off.
    pub vector: SmallVec<[u32; 8]>,
}

impl Clone for LogicalClock {
    fn clone(&self) -> Self {
        // Entries are copied as a block: every message carries a clock.
        LogicalClock { lamport: self.lamport, vector: SmallVec::from_slice(&self.vector) }
    }
}

/// Which logical clock is shown beside each event, in a lab whose nodes keep their own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum LogicalClockDisplay {
    /// Lamport's.
    Lamport,
    /// The vector clock.
    Vector,
    /// Both.
    Both,
    /// Neither: the clocks are hidden until the learner needs them.
    Hidden,
}

/// The causal order of two events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Causality {
    /// The first happened before the second.
    Before,
    /// The second happened before the first.
    After,
    /// Neither could have influenced the other.
    Concurrent,
    /// They are one event.
    Same,
}

impl LogicalClock {
    /// A clock of `lanes` entries, all 0; of none in a swarm, where causality uses the recorded cause of each event.
    pub fn new(lanes: usize) -> Self {
        let lanes = if lanes > SWARM_THRESHOLD { 0 } else { lanes };
        LogicalClock { lamport: 0, vector: SmallVec::from_elem(0, lanes) }
    }

    /// The clock as it stands at an event: `4`, `[1,2,1]`, or both.
    pub fn display_text(&self, face: LogicalClockDisplay) -> String {
        let vector = || Value::Clock(self.vector.to_vec()).display_text(&[]);
        match face {
            LogicalClockDisplay::Lamport => self.lamport.to_string(),
            LogicalClockDisplay::Vector => vector(),
            LogicalClockDisplay::Both => format!("{} · {}", self.lamport, vector()),
            LogicalClockDisplay::Hidden => String::new(),
        }
    }

    /// Takes in what the sender of a message knew.
    pub fn merge(&mut self, other: &LogicalClock) {
        self.lamport = self.lamport.max(other.lamport);
        for (mine, theirs) in self.vector.iter_mut().zip(&other.vector) {
            *mine = (*mine).max(*theirs);
        }
    }

    /// Counts an event of `lane`.
    pub fn tick(&mut self, lane: NodeId) {
        self.lamport += 1;
        if let Some(entry) = self.vector.get_mut(lane.index()) {
            *entry += 1;
        }
    }

    /// How the event with this clock stands to the one with `other`: V(a) < V(b) iff a → b.
    ///
    /// Mattern defines this for time vectors u and v (*Virtual Time and Global States of Distributed Systems*, 1988):
    ///
    /// - `u ≤ v iff ∀i: u[i] ≤ v[i]`
    /// - `u < v iff u ≤ v ∧ u ≠ v`
    /// - `u ∥ v iff ¬(u < v) ∧ ¬(v < u)`
    pub fn compare(&self, other: &LogicalClock) -> Causality {
        let pairs = || self.vector.iter().zip(&other.vector);
        // u ≤ v, and v ≤ u. Both hold if u = v: by the definition that is ∥, too, but here it is one event.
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
    fn the_worked_example() {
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
        let other = LogicalClock { lamport: 0, vector: SmallVec::from_slice(&[0, 2, 0]) };
        assert_eq!(a.compare(&other), Causality::Concurrent);
        assert_eq!((b.compare(&c), c.compare(&b)), (Causality::Before, Causality::After));
    }
}
