//! The cluster map lists the nodes and their weights. All nodes and clients with the same map compute the
//! same owner for a key.

use super::Config;
use netsplit_sim::NodeId;
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Member {
    pub node: NodeId,
    /// The node's share of the keys, relative to the others.
    pub weight: u32,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Map {
    /// Increases with every change.
    pub epoch: u32,
    /// Sorted by node.
    pub members: Vec<Member>,
    /// The disks that have replaced wiped ones, as pairs of node and serial number.
    #[serde(skip)]
    pub new_disks: Vec<(NodeId, u32)>,
}

impl Map {
    pub fn first(config: &Config) -> Self {
        let member = |nth| Member { node: NodeId(nth as u16), weight: 1 };
        Map { epoch: 1, members: (1..=config.nodes).map(member).collect(), new_disks: Vec::new() }
    }

    /// Returns a node's weight, which is 0 if the node isn't in the map.
    pub fn weight(&self, node: NodeId) -> u32 {
        self.members.iter().find(|member| member.node == node).map_or(0, |member| member.weight)
    }

    /// Returns the next epoch's map, in which `node` has the given weight. A weight of 0 removes the node.
    #[must_use]
    pub fn with_weight(&self, node: NodeId, weight: u32) -> Self {
        let mut members: Vec<Member> =
            self.members.iter().copied().filter(|member| member.node != node).collect();
        if weight > 0 {
            members.push(Member { node, weight });
            members.sort_by_key(|member| member.node);
        }
        Map { epoch: self.epoch + 1, members, new_disks: self.new_disks.clone() }
    }
}
