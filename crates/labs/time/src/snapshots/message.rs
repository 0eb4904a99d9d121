use netsplit_sim::NodeId;
use serde::Serialize;

#[derive(Clone, Copy, Debug, Serialize)]
pub enum Message {
    Payment(Payment),
    /// Separates the payments that the sender made before it recorded its state from those that it made
    /// afterwards. The number tells successive snapshots apart.
    Marker {
        snapshot: u32,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Payment {
    pub from: NodeId,
    pub to: NodeId,
    /// In euros.
    pub amount: u64,
    /// Tells the sender's payments apart. Only the properties read it.
    pub serial: u32,
}
