//! Which nodes can talk to each other, and the words for those that can't.

use netsplit_kit::remedy::find_remedy;
use netsplit_sim::{Health, LiveContext, NodeId, NodeSet, ProtocolView, Status, network_param};
use netsplit_text::{t, tn};

const NAMES_MAX: usize = 3;

pub fn is_responsive<P: ProtocolView>(world: &LiveContext<P>, node: NodeId) -> bool {
    world.is_up(node) && !world.is_disk_stalled(node)
}

/// Whether a message can get from one node to the other.
pub fn delivers<P: ProtocolView>(world: &LiveContext<P>, from: NodeId, to: NodeId) -> bool {
    let is_all_lost = world.network.config.loss as i64 == network_param::loss.percent(100).value;
    let is_open = from == to || !is_all_lost && !world.network.blocks(from, to);
    is_open && is_responsive(world, from) && is_responsive(world, to)
}

pub fn can_talk<P: ProtocolView>(world: &LiveContext<P>, a: NodeId, b: NodeId) -> bool {
    delivers(world, a, b) && delivers(world, b, a)
}

/// Names a few nodes, or counts many.
pub fn names<P: ProtocolView>(world: &LiveContext<P>, nodes: &NodeSet) -> String {
    if nodes.len() <= NAMES_MAX {
        return world.in_words(nodes.iter());
    }
    let first = world.in_words(nodes.iter().take(1));
    t!("{first} and {count} others", first, count = nodes.len() - 1)
}

/// Adds the nodes that are out of action to a status, so that even a harmless fault is acknowledged.
pub fn with_outages<P: ProtocolView>(world: &LiveContext<P>, status: Status) -> Status {
    let out: NodeSet = world.ids().filter(|node| !is_responsive(world, *node)).collect();
    let (count, nodes) = (out.len() as u64, names(world, &out));
    let outages = match count {
        0 => return status,
        _ if out.iter().all(|node| world.nodes[node.index()].health == Health::Crashed) => {
            tn!(count, "{nodes} is down.", "{nodes} are down.", nodes)
        }
        _ => tn!(count, "{nodes} isn't responding.", "{nodes} aren't responding.", nodes),
    };
    Status { detail: format!("{outages} {}", status.detail).trim_end().to_owned(), ..status }
}

/// Adds the smallest repair after which `works` accepts the world.
pub fn with_remedy<P: ProtocolView>(
    world: &LiveContext<P>,
    mut status: Status,
    works: &dyn Fn(&LiveContext<P>) -> bool,
) -> Status {
    find_remedy(world, world.ids(), works).add_to(&mut status);
    status
}
