//! Which events could have influenced an event, and which it could have influenced (Lamport, *Time, Clocks, and the
//! Ordering of Events in a Distributed System*, 1978).

use super::Run;
use netsplit_sim::Causality;

/// The causal past and future of one event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cone {
    event: u32,
    /// For each lane, its last event in the past.
    past: Vec<Option<u32>>,
    /// For each lane, its first event in the future.
    future: Vec<u32>,
}

impl Cone {
    /// Follows the arrows whose sender and receiver are both known.
    pub fn of(run: &Run, event: u32) -> Self {
        let (mut past, mut future) = (vec![None; run.lanes.len()], vec![u32::MAX; run.lanes.len()]);
        let lane = usize::from(run.event(event).lane);
        (past[lane], future[lane]) = (Some(event), event);
        // Arrows are sorted by arrival and point forwards, so one pass in each direction finds every path.
        let arrows = run.arrows.iter().filter_map(|arrow| {
            Some((usize::from(arrow.from), arrow.sent?, usize::from(arrow.to), arrow.received?))
        });
        for (from, sent, to, received) in arrows.clone().rev() {
            if Some(received) <= past[to] {
                past[from] = past[from].max(Some(sent));
            }
        }
        for (from, sent, to, received) in arrows {
            if sent >= future[from] {
                future[to] = future[to].min(received);
            }
        }
        Cone { event, past, future }
    }

    /// How an event on this lane is related to the cone's own.
    pub fn relation(&self, event: u32, lane: u16) -> Causality {
        let lane = usize::from(lane);
        if event == self.event {
            Causality::Same
        } else if Some(event) <= self.past[lane] {
            Causality::Before
        } else if event >= self.future[lane] {
            Causality::After
        } else {
            Causality::Concurrent
        }
    }
}
