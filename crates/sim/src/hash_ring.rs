//! What a node adds to the picture of a hash ring. A position on the ring is a `u32`, clockwise from the top.

use super::ids::NodeId;
use serde::Serialize;

/// One node's part of a hash ring. The stage draws the ring if any node has one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct HashRingView {
    /// The node that it believes to be the next one clockwise.
    pub successor: Option<NodeId>,
    /// Nodes further round the ring that it can ask directly.
    pub shortcuts: Vec<NodeId>,
    /// Points in clockwise order, each with the node that owns the arc ending there. Only one node lists them.
    pub points: Vec<(u32, NodeId)>,
    /// The positions of the keys that it stores.
    pub stored_keys: Vec<u32>,
    /// The positions and names of the keys that it is looking for.
    pub wanted_keys: Vec<(u32, String)>,
}
