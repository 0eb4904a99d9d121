//! Which nodes of a blockchain can exchange blocks.

use netsplit_sim::{LiveContext, Network, NodeId, ProtocolView};

/// Whether a node is running and can store blocks.
pub fn is_online<P: ProtocolView>(world: &LiveContext<P>, node: NodeId) -> bool {
    world.is_up(node) && !world.is_disk_stalled(node)
}

pub fn reaches(network: &Network, from: NodeId, to: NodeId) -> bool {
    from == to || network.config.loss < 10_000 && !network.blocks(from, to)
}

/// Divides `nodes` into connected components. A link in either direction joins two nodes.
pub fn components(mut nodes: Vec<NodeId>, is_link: &dyn Fn(NodeId, NodeId) -> bool) -> Vec<Vec<NodeId>> {
    let mut components = Vec::new();
    while !nodes.is_empty() {
        let (mut component, mut visited) = (vec![nodes.remove(0)], 0);
        while let Some(&node) = component.get(visited) {
            component.extend(nodes.extract_if(.., |other| is_link(node, *other) || is_link(*other, node)));
            visited += 1;
        }
        components.push(component);
    }
    components
}

/// Whether each of `nodes` reaches all the others directly.
pub fn is_clique(network: &Network, nodes: &[NodeId]) -> bool {
    network.cuts.is_empty() || nodes.iter().all(|from| nodes.iter().all(|to| !network.blocks(*from, *to)))
}
