//! Replication (§4.3): the home of a key's range stores it, and so do the N−1 nodes that follow it on the ring.

use super::Config;
use netsplit_sim::NodeId;

/// A key's preference list: the nodes that may store it, clockwise from the home of its range. It goes on after the
/// first N, so that others can stand in for those that fail; here all nodes are on it.
pub fn preference_list(home: NodeId, config: &Config) -> impl Iterator<Item = NodeId> + use<> {
    let nodes = config.nodes as u16;
    (0..nodes).map(move |step| NodeId((home.0 + step) % nodes))
}

/// A key's replicas: the first N nodes of its preference list.
pub fn replicas(home: NodeId, config: &Config) -> impl Iterator<Item = NodeId> + use<> {
    preference_list(home, config).take(config.n as usize)
}

/// Whether a node replicates the range of this home: it does so for its own range and for those of the N − 1 nodes
/// before it.
pub fn is_replica(node: NodeId, home: NodeId, config: &Config) -> bool {
    let nodes = config.nodes;
    (u64::from(node.0) + nodes - u64::from(home.0)) % nodes < config.n
}
