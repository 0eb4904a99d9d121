use super::{Cart, HybridClock, ShownClock};
use netsplit_sim::LogicalClock;
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
pub struct Message {
    /// Tm: the sender's clocks at the sending event.
    pub timestamp: LogicalClock,
    pub hybrid: HybridClock,
    /// Which of the sender's events that was, from 1.
    pub event: u32,
    /// The cart as the sender keeps it.
    pub cart: Cart,
    /// The clock that the message's label shows.
    pub shown: ShownClock,
}
