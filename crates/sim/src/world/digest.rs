//! The digest: a fingerprint of the state, which reveals that two runs of one build have diverged. It
//! depends on how the state is laid out, so nothing stores it.
//!
//! It leaves out the protocol's settings, the order of a paused node's backlog, a command that waits for a stalled
//! disk, and fields that a protocol doesn't serialise. A difference in those shows only once it has had an effect.

use super::Engine;
use super::erased::DigestPart;
use super::nodes::append_serialized;
use crate::collections::sorted::sorted_indices;
use crate::ids::{Micros, NodeId};
use serde::Serialize;

/// The part of a node's state that is hashed after its slot and before its timers.
#[derive(Serialize)]
struct NodePart<'a> {
    clock: &'a crate::LogicalClock,
    stream: &'a crate::RandomStream,
    local: Micros,
    drift: i32,
}

impl Engine {
    /// Hashes the postcard encoding of the state. `derive(Hash)` would differ between native and WASM
    /// builds, because it hashes lengths and discriminants as pointer-sized integers.
    pub fn digest(&self) -> u64 {
        let mut bytes = append_serialized(&(self.when(), self.seed, self.messages), Vec::new());
        bytes = append_serialized(&self.network, bytes);
        for (node, runtime) in self.nodes.iter().enumerate() {
            let node = NodeId::from(node);
            bytes = self.protocol.append_state_bytes(DigestPart::Slot(node), bytes);
            let local = runtime.skew.local_time(self.now);
            let drift = runtime.skew.drift;
            bytes = append_serialized(
                &NodePart { clock: &runtime.clock, stream: &runtime.stream, local, drift },
                bytes,
            );
            let set = || runtime.timers.iter().enumerate().filter_map(|(i, slot)| Some((i, slot.set?.due)));
            bytes = append_serialized(&(set().count() as u32), bytes);
            for (place, due) in set() {
                bytes = append_serialized(
                    &due,
                    self.protocol.append_state_bytes(DigestPart::Timer(node, place as u16), bytes),
                );
            }
            let links: Vec<(NodeId, u64)> = runtime.messages_sent_per_link().collect();
            bytes = append_serialized(&links, bytes);
            bytes = append_serialized(&runtime.stall.as_ref().map(|stall| stall.is_blocking), bytes);
        }
        let flights = self.flights.iter().enumerate();
        let flights: Vec<_> = flights.filter_map(|(slot, flight)| Some((slot, flight.as_ref()?))).collect();
        for place in sorted_indices(flights.iter().map(|(_, flight)| flight.number)) {
            let (slot, flight) = flights[place];
            bytes = self.protocol.append_state_bytes(
                DigestPart::Message(slot as u32),
                append_serialized(&(flight.name, flight.due), bytes),
            );
        }
        twox_hash::XxHash64::oneshot(0, &bytes)
    }
}
