//! The stubs: the user-stub packs a procedure and its arguments into a packet, the server-stub unpacks it,
//! and the result comes back the same way. Neither the caller's program nor the procedure knows about
//! packets.
//!
//! A packet is a sequence of 32-bit words, high byte first, as in XDR (RFC 4506).

use netsplit_sim::{NodeId, Value};
use serde::Serialize;

/// The price of a lamp, in euros.
pub const PRICE: u32 = 40;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Procedure {
    /// `pay(40)`: charges the caller and returns the total paid so far, in euros.
    Pay,
    /// `paid()`: returns the total that the caller has paid so far, in euros. Idempotent, because it changes
    /// nothing.
    Paid,
}

/// Identifies a call. A caller never reuses an ID, and its IDs increase, so the server can recognise delayed
/// calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct CallId {
    /// The number of times that the caller has started. Including it ensures that IDs keep increasing after a
    /// crash.
    pub conversation: u32,
    /// The call's sequence number since the caller last started.
    pub sequence: u32,
}

impl From<CallId> for Value {
    fn from(id: CallId) -> Self {
        Value::Text(format!("{}.{}", id.conversation, id.sequence))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Call {
    /// The ID of the export that the caller is bound to.
    pub export: u32,
    pub id: CallId,
    pub procedure: Procedure,
    /// The caller's order number. This is the idempotency key: it stays the same when the customer retries.
    pub order: u32,
    /// The attempt number for this order, starting at 1.
    pub attempt: u32,
    /// The time left until the caller's deadline when this copy was sent, in µs. Never 0, because a packet
    /// encodes `None` as 0.
    pub time_left: Option<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Reply {
    pub id: CallId,
    pub result: u32,
}

/// A call or a reply as bytes on the network.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Packet(Vec<u8>);

impl Packet {
    fn of(words: &[u32]) -> Self {
        Packet(words.iter().flat_map(|word| word.to_be_bytes()).collect())
    }

    fn words(&self) -> Vec<u32> {
        let (words, _) = self.0.as_chunks();
        words.iter().copied().map(u32::from_be_bytes).collect()
    }

    /// Formats the packet in hexadecimal, one group per word: `00000001 00000003`.
    pub fn hex(&self) -> String {
        self.words().iter().map(|word| format!("{word:08x}")).collect::<Vec<_>>().join(" ")
    }
}

impl Call {
    pub fn pack(&self) -> Packet {
        let Call { export, id, procedure, order, attempt, time_left } = *self;
        let header =
            [export, id.conversation, id.sequence, procedure as u32, order, attempt, time_left.unwrap_or(0)];
        match procedure {
            Procedure::Pay => Packet::of(&[&header[..], &[PRICE]].concat()),
            Procedure::Paid => Packet::of(&header),
        }
    }

    /// Decodes a call, or returns `None` if the packet is not a valid call.
    pub fn unpack(packet: &Packet) -> Option<Self> {
        let words = packet.words();
        let [export, conversation, sequence, procedure, order, attempt, time_left, ..] = words[..] else {
            return None;
        };
        let procedure =
            [Procedure::Pay, Procedure::Paid].into_iter().find(|known| *known as u32 == procedure)?;
        let time_left = (time_left > 0).then_some(time_left);
        Some(Call { export, id: CallId { conversation, sequence }, procedure, order, attempt, time_left })
    }
}

impl Reply {
    pub fn pack(&self) -> Packet {
        Packet::of(&[self.id.conversation, self.id.sequence, self.result])
    }

    /// Decodes a reply, or returns `None` if the packet is not a valid reply.
    pub fn unpack(packet: &Packet) -> Option<Self> {
        let [conversation, sequence, result] = packet.words()[..] else { return None };
        Some(Reply { id: CallId { conversation, sequence }, result })
    }
}

/// Identifies an order by its customer and order number.
pub type OrderId = (NodeId, u32);
