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
    /// Every order that has been taken (shop only).
    pub orders: Wal<Order>,
    /// The number of orders that the queue has acknowledged (shop only).
    pub acknowledged: u32,
    /// If a wipe has made the shop open a new connection, the last order before it (shop and queue).
    pub resumes_after: Option<u32>,
    /// Whether this disk has replaced one that was wiped.
    #[serde(skip)]
    pub is_replacement: bool,
    /// The orders received, in the sequence in which they were accepted (queue only).
    pub arrived: Wal<Order>,
    /// The unfinished orders, by serial number (queue only).
    pub jobs: SortedMap<u32, Job>,
    /// The dead letters, which are orders that no packer could pack (queue only).
    pub dead_letters: SortedMap<u32, Order>,
    /// Every order that a packer has packed, or every shipment that the database has recorded.
    pub parcels: Wal<u32>,
    /// The automatically acknowledged orders that have been received (packers only).
    pub received: SharedMap<u32, ()>,
    /// The IDs of the orders already handled. Used by any node that deduplicates orders.
    pub processed: SharedMap<u32, ()>,
}

impl Disk {
    /// Returns the serial number of the shop's latest order.
    pub fn last_serial(&self) -> u32 {
        self.orders.iter().next_back().map_or(self.acknowledged, |order| order.serial)
    }

    /// Returns the shop's order with this serial number, unless a wipe has removed it.
    pub fn order(&self, serial: u32) -> Option<Order> {
        let place = serial.checked_sub(self.orders.iter().next()?.serial)?;
        self.orders.from(place.into()).next().copied()
    }
}
