use super::map::Map;
use netsplit_sim::NodeId;
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    pub map: Rc<Map>,
    /// The stored keys, in sorted order.
    pub keys: Vec<u16>,
    /// The unacknowledged transfers, as pairs of key and receiver, sorted by key.
    pub transfers: Vec<(u16, NodeId)>,
    /// Tells this disk from the wiped ones that it replaces.
    pub serial: u32,
    /// The newest epoch that a wipe has made this node forget.
    #[serde(skip)]
    pub lost_epoch: u32,
    /// Whether an example asks what happens if this node leaves.
    #[serde(skip)]
    pub is_leaver: bool,
}

impl Disk {
    pub fn keys_to_send(&self) -> Vec<u16> {
        let mut keys: Vec<u16> = self.transfers.iter().map(|(key, _)| *key).collect();
        keys.dedup();
        keys
    }

    pub fn delete(&mut self, key: u16) {
        self.keys.retain(|other| *other != key);
        self.transfers.retain(|(other, _)| *other != key);
    }
}
