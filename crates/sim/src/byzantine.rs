//! Byzantine faults: the ways in which a node can deviate from its protocol.

use serde::Serialize;

/// A kind of misbehaviour that a protocol defines for its Byzantine nodes. Handlers check for it with
/// [`Context::has_byzantine_fault`](super::Context::has_byzantine_fault).
#[derive(Debug, PartialEq, Eq, Serialize)]
pub struct ByzantineFault {
    /// The identifier used in links, lessons and files, e.g. `two-faced`.
    pub id: &'static str,
    /// The name shown on the page, e.g. `two-faced`.
    pub label: &'static str,
    /// A one-sentence description of how a node with this fault behaves.
    pub about: &'static str,
    /// The node roles that can have this fault (see [`NodeSpec::role`](super::NodeSpec::role)).
    pub at: &'static [&'static str],
}
