//! Replication (§4.3): a key is stored on the home node of its range and on the N − 1 nodes that follow it on
//! the ring.

use super::Config;
use netsplit_sim::NodeId;

/// Returns a key's preference list: the nodes that can store the key, clockwise from the home of its range.
/// The list extends beyond the first N nodes so that failed replicas have stand-ins. Here, it includes every
/// node.
pub fn preference_list(home: NodeId, config: &Config) -> impl Iterator<Item = NodeId> + use<> {
    let nodes = config.nodes as u16;
    (0..nodes).map(move |step| NodeId((home.0 + step) % nodes))
}

/// Returns a key's replicas: the first N nodes of its preference list.
pub fn replicas(home: NodeId, config: &Config) -> impl Iterator<Item = NodeId> + use<> {
    preference_list(home, config).take(config.n as usize)
}

/// Returns whether `node` replicates the range of `home`. A node replicates its own range and those of its N
/// − 1 predecessors.
pub fn is_replica(node: NodeId, home: NodeId, config: &Config) -> bool {
    let nodes = config.nodes;
    (u64::from(node.0) + nodes - u64::from(home.0)) % nodes < config.n
}
