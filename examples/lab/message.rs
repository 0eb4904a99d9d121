//! The two kinds of messages: data and acknowledgements.

use serde::Serialize;

/// A message between the sender and the receiver.
#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// A message for the receiver to deliver.
    Data {
        /// The alternating bit, 0 or 1.
        bit: u32,
        /// The payload, which is the message's sequence number, starting at 1.
        number: u32,
    },
    /// Acknowledges the data message with this bit.
    Ack {
        /// The bit of the acknowledged message.
        bit: u32,
    },
}
