use super::disk::Order;
use serde::Serialize;

#[derive(Clone, Copy, Debug, Serialize)]
pub enum Message {
    /// The shop sends an order; the order's serial number is its sequence number.
    Segment {
        order: Order,
        /// See `Disk::resumes_after`.
        resumes_after: Option<u32>,
    },
    /// A cumulative acknowledgement: the queue has every order before `next`.
    Acknowledge {
        /// The serial number that the queue expects next.
        next: u32,
    },
    Ready,
    Job {
        order: Order,
        /// Whether the queue has already deleted the order (automatic acknowledgement).
        acknowledged: bool,
    },
    /// A packer acknowledges an order, so the queue can delete it.
    Done {
        serial: u32,
        /// Whether the packer can take the next order.
        free: bool,
    },
    /// The packer can't pack this order.
    Failed {
        serial: u32,
    },
    /// A packer asks the database to record this order's shipment, unless the order's ID is already stored.
    Ship {
        serial: u32,
    },
    /// The database confirms that it has recorded a shipment for this order.
    Shipped {
        serial: u32,
    },
    /// A queue that has lost its disk asks the shop for a new connection (RFC 9293, §3.5.1).
    Reset,
}
