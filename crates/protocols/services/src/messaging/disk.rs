use netsplit_kit::wal::Wal;
use netsplit_sim::{Micros, NodeId, SharedMap, SortedMap};
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Order {
    /// From 1, in the order in which the shop took the orders.
    pub serial: u32,
    /// Index into `CUSTOMERS`.
    pub customer: u8,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Job {
    pub order: Order,
    /// From when it can be delivered, by the queue's clock, µs: while a packer has it, that is the end of the
    /// visibility timeout. Only the properties read this.
    pub visible_from: Micros,
    /// How often it was given to a packer.
    pub tries: u32,
    pub packer: Option<NodeId>,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// shop: all orders taken.
    pub orders: Wal<Order>,
    /// shop: how many orders the queue has acknowledged.
    pub acknowledged: u32,
    /// queue: received orders, in the order in which they were accepted.
    pub arrived: Wal<Order>,
    /// queue: unfinished orders by serial number.
    pub jobs: SortedMap<u32, Job>,
    /// queue: the dead letters, which no packer could pack.
    pub dead_letters: SortedMap<u32, Order>,
    /// A packer: everything it has packed. The database: every shipment.
    pub parcels: Wal<u32>,
    /// A packer: the automatically acknowledged orders that have reached it.
    pub received: SharedMap<u32, ()>,
    /// Wherever duplicates are detected: the IDs of the orders that have been handled.
    pub processed: SharedMap<u32, ()>,
}
