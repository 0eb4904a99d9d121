use super::map::Map;
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Asks for a map that is newer than this epoch.
    Newer {
        epoch: u32,
        /// A storage node's [`Disk::serial`](super::Disk::serial), or 0 for a client.
        disk: u32,
    },
    /// A newer map. A node also sends its map in reply to a read of a key that it doesn't own.
    Map(Rc<Map>),
    /// Transfers a key to its new owner.
    Transfer {
        key: u16,
        /// The epoch of the map that makes the receiver the owner.
        epoch: u32,
    },
    /// Acknowledges a transfer.
    TransferDone {
        key: u16,
        /// The epoch of the map that makes the receiver the owner.
        epoch: u32,
    },
    Get {
        key: u16,
        /// The epoch of the map that the client used.
        epoch: u32,
    },
    Value {
        key: u16,
        found: bool,
    },
}
