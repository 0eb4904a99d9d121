//! Tells a fully connected group of blockchain nodes from one with a partial partition.

use netsplit_sim::{Network, NodeId};

/// Whether each of `nodes` reaches all the others directly.
pub fn is_clique(network: &Network, nodes: &[NodeId]) -> bool {
    network.cuts.is_empty() || nodes.iter().all(|from| nodes.iter().all(|to| !network.blocks(*from, *to)))
}
