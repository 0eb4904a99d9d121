//! Ways in which nodes can lie.

use serde::Serialize;

/// What a Byzantine node does instead of what the protocol asks of it, where a protocol names such ways. Its handlers ask
/// for it with [`Context::has_byzantine_fault`](super::Context::has_byzantine_fault).
#[derive(Debug, PartialEq, Eq, Serialize)]
pub struct ByzantineFault {
    /// How it is written, in links, lessons and files: `two-faced`.
    pub id: &'static str,
    /// Its name on the page: `two-faced`.
    pub label: &'static str,
    /// What a node that does it says and does, in a sentence.
    pub about: &'static str,
    /// The node roles that can have this fault (see [`NodeSpec::role`](super::NodeSpec::role)).
    pub at: &'static [&'static str],
}
