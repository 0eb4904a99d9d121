use super::disk::Order;
use serde::Serialize;

#[derive(Clone, Copy, Debug, Serialize)]
pub enum Message {
    /// The shop sends an order; the order's serial number is its sequence number.
    Segment {
        order: Order,
    },
    /// Cumulative: the queue has all orders before this one.
    Acknowledge {
        /// The next order it expects.
        next: u32,
    },
    Ready,
    Job {
        order: Order,
        /// Whether the queue has already deleted the order (automatic acknowledgement).
        acknowledged: bool,
    },
    /// The queue can forget an order.
    Done {
        serial: u32,
        /// Whether the packer can take the next order.
        free: bool,
    },
    /// The packer can't pack this order.
    Failed {
        serial: u32,
    },
    /// A packer's transaction: record this order's shipment, unless its ID is known.
    Ship {
        serial: u32,
    },
    /// The database has a shipment for this order.
    Shipped {
        serial: u32,
    },
}
