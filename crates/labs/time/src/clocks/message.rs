use super::{Cart, HybridClock, ShownClock};
use netsplit_sim::LogicalClock;
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
pub struct Message {
    /// Tm: the sender's clocks at the send event.
    pub timestamp: LogicalClock,
    pub hybrid: HybridClock,
    /// The number of the send event within the sender, starting at 1.
    pub event: u32,
    pub cart: Cart,
    /// The clock that the message's label shows.
    pub shown: ShownClock,
}
