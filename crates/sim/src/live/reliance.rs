//! Says why a fault matters, from the nodes that a lab's users [rely on](super::Service::reliance).

use super::faults::{Titles, names_or_count, nodes_with, sentence_about};
use super::{Fault, Observation, System};
use crate::{Cut, NodeId, NodeSet};
use netsplit_text::{t, tn};

/// The cause of an outage, and the lab's sentence about the nodes that it takes away.
pub(super) struct Loss {
    pub cause: String,
    pub reliance: &'static str,
}

/// Returns `None` unless the culprits take away a node that users rely on. `cause` is the general sentence about them.
pub(super) fn loss(
    world: &dyn System,
    observation: &Observation,
    cause: &str,
    titles: Titles,
) -> Option<Loss> {
    if observation.culprits == [Fault::Partition] {
        return loss_by_partition(world, observation, titles);
    }
    let lost = |fault: &Fault| if let Fault::Crash(node) = fault { world.reliance(*node) } else { None };
    let reliance = lost(observation.culprits.first()?)?;
    let are_alike = observation.culprits.iter().all(|fault| lost(fault) == Some(reliance));
    are_alike.then(|| Loss { cause: cause.to_owned(), reliance })
}

/// Names what the users without service can't reach.
fn loss_by_partition(world: &dyn System, observation: &Observation, titles: Titles) -> Option<Loss> {
    let count = world.node_names().len();
    let network = world.network();
    // With single links, the one that matters might be far from the user.
    let is_clean = |cut: &Cut| !cut.one_way && cut.sides.iter().map(NodeSet::len).sum::<usize>() == count;
    if !network.cuts.iter().all(is_clean) {
        return None;
    }
    let unserved = observation.unserved();
    let user = unserved.iter().next()?;
    // It isn't the partition's doing that a crashed node is out of reach.
    let crashed = nodes_with(&world.faults().in_force, Fault::Crash);
    let nodes = || (0..count).map(NodeId::from).filter(|node| !crashed.contains(*node));
    let is_beyond = |node: &NodeId| network.blocks(user, *node);
    let with = |reliance| nodes().filter(move |node| world.reliance(*node) == Some(reliance));
    // A kind of node that is missing altogether is a surer cause than one that is only short of some.
    let reliances = nodes().filter(is_beyond).filter_map(|node| world.reliance(node));
    let reliance = reliances.min_by_key(|reliance| !with(*reliance).all(|node| is_beyond(&node)))?;

    let missing: NodeSet = with(reliance).filter(is_beyond).collect();
    let is_alone =
        |node: NodeId| (0..count).map(NodeId::from).all(|other| other == node || network.blocks(node, other));
    let cause = if missing.len() == 1 && missing.iter().all(is_alone) {
        sentence_about(&missing, titles, |_, nodes| t!("A partition cuts off {nodes}.", nodes))
    } else if unserved.iter().any(|other| is_beyond(&other)) || is_alone(user) && missing.len() > 1 {
        // Users on several sides miss different nodes, and a user that is alone misses all of them.
        return None;
    } else {
        let users = titles.few(&unserved);
        tn!(
            users.len() as u64,
            "{users} can't reach {nodes}.",
            "{users} can't reach {nodes}.",
            users = names_or_count(&users),
            nodes = names_or_count(&titles.few(&missing))
        )
    };
    Some(Loss { cause, reliance })
}
