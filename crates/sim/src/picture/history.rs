//! The bars of a history: what each client has asked for, and when.

use crate::{Micros, NodeId, Tone};

/// One operation in a [`Figure::History`](super::Figure::History).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OperationBar {
    pub client: NodeId,
    /// When the operation began, in simulated µs.
    pub from: Micros,
    /// When it ended. Until then, the bar grows.
    pub to: Option<Micros>,
    /// The operation and its result, such as `read x → 1`.
    pub text: String,
    /// A word or two below the text, such as `stale`.
    pub remark: String,
    pub tone: Tone,
}
