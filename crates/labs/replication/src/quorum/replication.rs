//! Replication (§4.3): a key is stored on the home node of its range and on the N − 1 nodes that follow it on
//! the ring.

use super::Config;
use super::cassandra::{Placement, replicas_across_sites, replicas_per_site};
use super::partitioning::Range;
use netsplit_kit::quorum::Tally;
use netsplit_sim::NodeId;

/// Returns all nodes, clockwise from `home`.
pub fn ring_from(home: NodeId, config: &Config) -> impl Iterator<Item = NodeId> + use<> {
    let nodes = config.nodes as u16;
    (0..nodes).map(move |step| NodeId((home.0 + step) % nodes))
}

/// Returns the nodes that replicate a range.
pub fn replica_set(range: Range, config: &Config) -> Tally {
    match config.placement {
        Placement::Ring => {
            range.successors(config).take(config.n as usize).fold(Tally::default(), Tally::with)
        }
        Placement::PerSite => replicas_per_site(range, config),
        Placement::Spread => replicas_across_sites(range, config),
    }
}

/// Returns a key's preference list: its replicas, followed by the nodes that can stand in for them. Here, it
/// includes every node.
pub fn preference_list(range: Range, config: &Config) -> impl Iterator<Item = NodeId> + use<> {
    let set = replica_set(range, config);
    replicas(range, config).chain(range.successors(config).filter(move |node| !set.contains(*node)))
}

/// Returns a key's replicas, in the order in which they follow its range.
pub fn replicas(range: Range, config: &Config) -> impl Iterator<Item = NodeId> + use<> {
    let set = replica_set(range, config);
    range.successors(config).filter(move |node| set.contains(*node))
}

pub fn is_replica(node: NodeId, range: Range, config: &Config) -> bool {
    replica_set(range, config).contains(node)
}
