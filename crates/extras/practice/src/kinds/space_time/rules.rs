//! The textbook rules for a space-time diagram: happened-before, Lamport clocks and vector clocks.

use super::{Diagram, Event, PROCESSES};
use netsplit_sim::{Causality, Value};

/// The timestamps of an event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Clock {
    pub lamport: u32,
    pub vector: [u32; PROCESSES.len()],
}

/// Formats a vector as the lab does, for example `[1,2,0]`.
pub fn vector_text(vector: &[u32]) -> String {
    Value::Clock(vector.to_vec()).display_text(&[])
}

impl Diagram {
    /// Computes the timestamps of all events (Lamport 1978, rules IR1 and IR2; Mattern 1988, §7).
    pub fn clocks(&self) -> Vec<Clock> {
        let mut clocks = vec![Clock::default(); self.processes.len()];
        for event in self.schedule(&[]) {
            let [own, carried] = self.inputs(event, |cause| clocks[cause]);
            let mut vector = std::array::from_fn(|entry| own.vector[entry].max(carried.vector[entry]));
            vector[self.processes[event]] += 1;
            clocks[event] = Clock { lamport: own.lamport.max(carried.lamport) + 1, vector };
        }
        clocks
    }

    /// Returns the process's clocks just before `event`, and the timestamps on the message that `event`
    /// receives, if any.
    pub fn inputs(&self, event: Event, clock: impl Fn(Event) -> Clock) -> [Clock; 2] {
        [self.previous(event), self.sender(event)].map(|cause| cause.map_or_default(&clock))
    }

    /// Returns a shortest causal chain from `from` to `to` (Lamport 1978, "The Partial Ordering"). The chain
    /// lists its two ends and each send and receive in between.
    pub fn chain(&self, from: Event, to: Event) -> Option<Vec<Event>> {
        let leads_to = |event: Event| self.processes[event] == self.processes[from] && from <= event;
        let mut chain = if leads_to(to) {
            vec![from, to]
        } else {
            let onward = self.messages.iter().filter(|(send, _)| leads_to(*send));
            onward
                .filter_map(|&(send, receipt)| Some([vec![from, send], self.chain(receipt, to)?].concat()))
                .min_by_key(Vec::len)?
        };
        chain.dedup();
        Some(chain)
    }

    /// Formats the chain between two events, as in `A1 → B2 → B3`.
    pub fn chain_text(&self, from: Event, to: Event) -> String {
        self.names(&self.chain(from, to).unwrap_or_default()).join(" → ")
    }

    pub fn relation(&self, one: Event, other: Event) -> Causality {
        match (self.chain(one, other), self.chain(other, one)) {
            (Some(_), Some(_)) => Causality::Same,
            (Some(_), None) => Causality::Before,
            (None, Some(_)) => Causality::After,
            (None, None) => Causality::Concurrent,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A sends to B, and B then sends to C. Meanwhile, C and A each have an internal event.
    fn relay() -> Diagram {
        Diagram { processes: vec![2, 0, 1, 0, 1, 2], messages: vec![(1, 2), (4, 5)] }
    }

    #[test]
    fn a_receive_event_takes_the_maximum_and_adds_one() {
        let clocks = relay().clocks();
        assert_eq!(clocks.iter().map(|clock| clock.lamport).collect::<Vec<_>>(), [1, 1, 2, 2, 3, 4]);
        assert_eq!(clocks[5].vector, [1, 2, 2]);
    }

    #[test]
    fn only_a_causal_chain_orders_two_events() {
        assert_eq!(relay().chain_text(1, 5), "A1 → B1 → B2 → C2");
        assert_eq!(relay().relation(5, 1), Causality::After);
        assert_eq!(relay().relation(3, 5), Causality::Concurrent, "A2 is earlier, with a smaller timestamp");
    }
}
