//! Lets a lab look at its world, and at a copy that runs ahead.

use super::erased::ErasedProtocol;
use super::{Engine, World};
use crate::{Input, LiveContext, MessageId, Micros, NodeId, ProtocolView, SortedMap};

/// When a run's inputs came. Nodes can't see this, so it isn't part of the digest.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct InputTimes {
    commands_given: u64,
    last_command_at: Option<Micros>,
    last_change_at: Option<Micros>,
}

impl InputTimes {
    /// Notes an input that had an effect.
    pub fn note(&mut self, input: &Input, now: Micros) {
        match input {
            Input::Command { .. } | Input::Work { .. } => {
                self.commands_given += 1;
                self.last_command_at = Some(now);
            }
            Input::Hold(_) | Input::Deliver(_) | Input::Reseed(_) => {}
            _ => self.last_change_at = Some(now),
        }
    }
}

impl<T: ErasedProtocol + ?Sized> Engine<T> {
    /// See [`Sim::held_messages`](crate::Sim::held_messages).
    pub(super) fn held_messages(&self) -> Vec<MessageId> {
        let held = self.flights.iter().flatten().filter(|flight| flight.due == Micros::MAX);
        let by_age: SortedMap<u64, MessageId> = held.map(|flight| (flight.number, flight.name)).collect();
        by_age.into_iter().map(|(_, name)| name).collect()
    }
}

impl<P: ProtocolView> World<P> {
    pub fn live_context(&self) -> LiveContext<'_, P> {
        let InputTimes { commands_given, last_command_at, last_change_at } = self.0.input_times;
        LiveContext {
            now: self.0.now,
            commands_given,
            last_command_at,
            last_change_at,
            world: self,
            picture: self.picture_context(),
        }
    }

    /// See [`Sim::future`](crate::Sim::future).
    pub(crate) fn released(&self) -> Self {
        let mut copy = self.clone();
        copy.0.network.held = false;
        for message in self.engine().held_messages() {
            copy.apply_input(&Input::Deliver(message), None)
                .expect("a held message runs between known nodes");
        }
        copy
    }

    pub(crate) fn is_disk_stalled(&self, node: NodeId) -> bool {
        self.0.nodes[node.index()].stall.is_some()
    }
}
