use netsplit_kit::wal::Wal;
use netsplit_sim::{Micros, NodeId, SharedMap, SortedMap};
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Order {
    /// The order's serial number. The shop numbers orders consecutively from 1.
    pub serial: u32,
    /// Index into `CUSTOMERS`.
    pub customer: u8,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Job {
    pub order: Order,
    /// When the order becomes deliverable, in µs on the queue's clock. While a packer has the order, this is
    /// the end of the visibility timeout. Only the property checks read this.
    pub visible_from: Micros,
    /// The number of times that the order has been delivered to a packer.
    pub tries: u32,
    pub packer: Option<NodeId>,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// For the shop: every order that it has taken.
    pub orders: Wal<Order>,
    /// For the shop: the number of orders that the queue has acknowledged.
    pub acknowledged: u32,
    /// For the queue: the orders received, in the sequence in which they were accepted.
    pub arrived: Wal<Order>,
    /// For the queue: the unfinished orders, by serial number.
    pub jobs: SortedMap<u32, Job>,
    /// For the queue: the dead letters, which are orders that no packer could pack.
    pub dead_letters: SortedMap<u32, Order>,
    /// For a packer: every order that it has packed. For the database: every shipment.
    pub parcels: Wal<u32>,
    /// For a packer: the automatically acknowledged orders that it has received.
    pub received: SharedMap<u32, ()>,
    /// For any node that deduplicates orders: the IDs of the orders already handled.
    pub processed: SharedMap<u32, ()>,
}
