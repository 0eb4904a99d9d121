//! The sentences that most statuses need.

use crate::reach::is_responsive;
use netsplit_sim::{
    Fault, Health, LiveContext, NodeId, ProtocolView, Titles, describe_faults, describe_partition,
    names_or_count,
};
use netsplit_text::t;

/// Names up to three nodes, and counts beyond that: `n1 and 4 other nodes`.
pub fn names<P: ProtocolView>(world: &LiveContext<P>, nodes: impl IntoIterator<Item = NodeId>) -> String {
    names_or_count(&nodes.into_iter().map(|node| world.title(node)).collect::<Vec<_>>())
}

/// Says which of `nodes` are crashed, paused or stalled, as in `n1 is down.` The text is empty if none is.
pub fn outages<P: ProtocolView>(world: &LiveContext<P>, nodes: impl IntoIterator<Item = NodeId>) -> String {
    let fault = |node: NodeId| match world.nodes[node.index()].health {
        Health::Crashed => Fault::Crash(node),
        _ if world.is_disk_stalled(node) => Fault::Stall(node),
        _ => Fault::Pause(node),
    };
    let faults: Vec<Fault> =
        nodes.into_iter().filter(|node| !is_responsive(world, *node)).map(fault).collect();
    describe_faults(&faults, Titles { of_node: &|node| world.title(node), sites: world.sites() })
}

/// Says who is cut off, as in `A partition cuts off n1.` The text is empty if there is no partition.
pub fn partition<P: ProtocolView>(world: &LiveContext<P>) -> String {
    let titles = Titles { of_node: &|node| world.title(node), sites: world.sites() };
    describe_partition(&world.network.cuts, world.nodes.len(), titles)
}

/// If the partition lets everything through from `users` to `peers`, but not all the replies, says so. It would be
/// wrong to say that the users can't reach them.
pub fn lost_replies<P: ProtocolView>(
    world: &LiveContext<P>,
    users: impl IntoIterator<Item = NodeId>,
    peers: impl IntoIterator<Item = NodeId>,
) -> Option<String> {
    let users: Vec<NodeId> = users.into_iter().collect();
    let mut peers: Vec<NodeId> = peers.into_iter().filter(|peer| world.is_up(*peer)).collect();
    if users.iter().any(|user| peers.iter().any(|peer| world.network.blocks(*user, *peer))) {
        return None;
    }
    peers.retain(|peer| users.iter().any(|user| world.network.blocks(*peer, *user)));
    let users = names(world, users);
    match peers[..] {
        [] => None,
        [peer] => {
            Some(t!("{peer}'s replies are lost on the way to {users}.", peer = world.title(peer), users))
        }
        _ => Some(t!("Replies are lost on the way to {users}.", users)),
    }
}
