//! Lets people choose whose timer fires.

use super::inputs::templates;
use super::runtime::ArmedTimer;
use super::{Engine, OptionalTrace};
use crate::queue::{QueueEntry, QueuedEvent};
use crate::{Cause, Health, NodeId, StoryLine};

templates! {
    SKIPPED "world.timeout" "{0} skips ahead to its next timeout.";
    EARLY "world.early-timeout" "{0} was made to time out early, but the protocol relies on timing.";
    SEVERAL_EARLY "world.early-timeouts" "More than one node was made to time out early, but the protocol relies on timing.";
}

impl Engine {
    /// Returns the slot and the deadline of the timer that fires next at a running node.
    pub(super) fn next_timer(&self, node: NodeId) -> Option<(u16, ArmedTimer)> {
        let runtime = &self.nodes[node.index()];
        let next = runtime.next_timer().filter(|_| self.protocol.health(node) == Health::Up)?;
        let place = runtime.timers.iter().position(|slot| slot.set.is_some_and(|set| set.seq == next.seq))?;
        Some((place as u16, next))
    }

    pub(super) fn time_out(&mut self, node: NodeId, trace: &mut OptionalTrace) -> bool {
        let Some((place, next)) = self.next_timer(node) else { return false };
        let gain = next.due.saturating_sub(self.now);
        if gain > 0 {
            self.faults.timed_out_early.insert(node);
        }
        for index in 0..self.nodes[node.index()].timers.len() {
            if let Some(set) = self.nodes[node.index()].timers[index].set {
                self.arm_timer(node, index as u16, ArmedTimer { due: set.due - gain, ..set });
            }
        }
        self.narrate_if_changed(true, &SKIPPED, vec![node.into()], trace);
        let key = QueueEntry { at: self.now, seq: next.seq, due: QueuedEvent::Timer(node, place) };
        self.fire_timer(node, place, key, trace);
        true
    }

    /// An early timeout is harmless in most protocols, so it is blamed only for what has no other cause.
    pub(super) fn early_timeout_as_cause(&self) -> Option<Cause> {
        let nodes = &self.faults.timed_out_early;
        Some(Cause::BrokenAssumption(match nodes.len() {
            0 | 1 => StoryLine::new(&EARLY, vec![nodes.iter().next()?.into()]),
            _ => StoryLine::new(&SEVERAL_EARLY, Vec::new()),
        }))
    }
}
