//! The receiving end of the channel, which passes each order on exactly once and in sequence, whatever the
//! network does.
//!
//! As in TCP, each order has a sequence number, and an acknowledgement of X means that everything before X
//! has arrived (RFC 9293, §3.4).

use super::disk::Order;
use netsplit_sim::SortedMap;
use serde::Serialize;

/// The orders that arrived early, by sequence number. The flag records whether the order is being held back.
#[derive(Clone, Debug, Default, Serialize)]
pub struct ReorderBuffer(SortedMap<u32, (Order, bool)>);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrival {
    InOrder,
    /// An earlier order is missing.
    Early,
    Duplicate,
}

impl ReorderBuffer {
    pub fn classify(&self, order: Order, next: u32) -> Arrival {
        match order.serial {
            serial if serial == next => Arrival::InOrder,
            serial if serial < next || self.0.contains(&serial) => Arrival::Duplicate,
            _ => Arrival::Early,
        }
    }

    pub fn keep(&mut self, order: Order, held_back: bool) {
        self.0.insert(order.serial, (order, held_back));
    }

    pub fn take(&mut self, next: u32) -> Option<(Order, bool)> {
        self.0.remove(&next)
    }

    pub fn held_back(&self) -> impl Iterator<Item = Order> {
        self.0.iter().filter_map(|(_, (order, is_held_back))| is_held_back.then_some(*order))
    }

    pub fn count(&self) -> usize {
        self.0.len()
    }
}
