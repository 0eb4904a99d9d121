use super::stubs::{CallId, Packet};
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// A binding request, which asks for the identifier under which the procedures are exported.
    Import,
    Export {
        export: u32,
    },
    /// A call packet. The second field, which isn't transmitted, is the time that this copy had left when it
    /// was sent, in µs. Only the property checks read it, to judge calls that don't carry their deadline.
    Call(Packet, #[serde(skip)] Option<u32>),
    Reply(Packet),
    /// Rejects a call that is bound to an export that no longer exists.
    Unknown {
        id: CallId,
    },
}
