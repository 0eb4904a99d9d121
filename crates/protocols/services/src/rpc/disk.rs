use super::stubs::{OrderId, Procedure};
use netsplit_kit::wal::Wal;
use netsplit_sim::{Micros, NodeId, SortedMap};
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Receipt {
    pub order: OrderId,
    /// Which of the calls for that order this is, from 1.
    pub attempt: u32,
    /// How long the call was queued, by the server's clock, µs.
    pub waited: Micros,
    /// See `Execution::true_time_left`.
    #[serde(skip)]
    pub true_time_left: Option<u32>,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// How often this node has started.
    pub starts: u32,
    /// payment: all payments, in order.
    pub receipts: Wal<Receipt>,
    /// payment: how much each customer has paid, €.
    pub paid: SortedMap<NodeId, u32>,
    /// payment: results by idempotency key.
    pub keys: SortedMap<OrderId, u32>,
    /// A customer: how many orders it has begun.
    pub orders: u32,
    /// A customer with idempotency keys: the unfinished order, with its number in the history.
    pub open: Option<(u32, Procedure, u32)>,
}
