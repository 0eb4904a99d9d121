use super::stubs::{CallId, Packet};
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Asks who exports the procedures, and under which identifier.
    Import,
    Export {
        export: u32,
    },
    /// Beside the packet: how much time this copy had left when it was sent, µs. It isn't transmitted. Only the
    /// properties read it, to judge calls that don't carry their deadline.
    Call(Packet, #[serde(skip)] Option<u32>),
    Reply(Packet),
    /// The call is bound to an export that no longer exists.
    Unknown {
        id: CallId,
    },
}
