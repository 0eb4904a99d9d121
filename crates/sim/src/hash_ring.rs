//! The data that each node contributes to the drawing of a hash ring. A position on the ring is a `u32`,
//! measured clockwise from the top.

use super::ids::NodeId;
use serde::Serialize;

/// One node's part of a hash ring. The stage draws the ring if any node has one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct HashRingView {
    /// The node that this node believes to be next, going clockwise.
    pub successor: Option<NodeId>,
    /// Nodes further round the ring that this node can query directly.
    pub shortcuts: Vec<NodeId>,
    /// The points on the ring in clockwise order, each paired with the node that owns the arc ending there.
    /// Only one node provides this list.
    pub points: Vec<(u32, NodeId)>,
    /// The positions of the keys that this node stores.
    pub stored_keys: Vec<u32>,
    /// The positions and names of the keys that this node is looking up.
    pub wanted_keys: Vec<(u32, String)>,
}
