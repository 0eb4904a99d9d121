//! The state that survives a crash.

use serde::Serialize;

/// A node's record of the last message that it sent or delivered.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The last message's bit, 0 or 1.
    pub bit: u32,
    /// The last message's sequence number. The protocol's rules ignore it; it is only used for display and to
    /// check the property.
    pub number: u32,
    /// The number of messages that this node has delivered.
    pub delivered: u32,
}
