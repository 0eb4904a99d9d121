//! The sentences that the statuses of the replicated logs have in common.

use crate::observed::are_links_even;
use netsplit_sim::{Description, LiveContext, Margin, NodeId, NodeSet, ProtocolView, SideNote};
use netsplit_text::{t, tn};

/// Describes a service that works, by the number of crashes that it can survive. In full, it has `all` replicas.
pub fn available<P: ProtocolView>(world: &LiveContext<P>, margin: Option<Margin>, all: u64) -> Description {
    let margin = margin.filter(|_| world.network.cuts.is_empty() && are_links_even(world));
    let reason = margin.as_ref().map_or_default(|margin| strength(margin, all));
    Description { margin, ..Description::new(t!("Available."), reason) }
}

fn strength(margin: &Margin, all: u64) -> String {
    let count = margin.among.len() as u64;
    match (margin.crashes, count < all) {
        (0, false) => t!("The next crash could block writes.").to_owned(),
        (0, true) => {
            t!("With only {count} of {all} replicas, the next crash could block writes.", count, all)
        }
        (crashes, false) => {
            tn!(crashes, "It can survive {n} replica crash.", "It can survive {n} replica crashes.")
        }
        (crashes, true) => tn!(
            crashes,
            "With {count} of {all} replicas, it can survive {n} more crash.",
            "With {count} of {all} replicas, it can survive {n} more crashes.",
            count,
            all
        ),
    }
}

/// Captions each side of a partition. The first `servers` nodes hold the replicas, `writers` is the kind of their
/// clients, and `served` are the clients whose writes get committed. `can_recover` says whether a server that
/// can't commit now is going to be part of a group that can.
pub fn side_notes<P: ProtocolView<Kind: PartialEq>>(
    world: &LiveContext<P>,
    servers: u64,
    writers: P::Kind,
    served: &NodeSet,
    can_commit: fn(&LiveContext<P>, NodeId) -> bool,
    can_recover: fn(&LiveContext<P>, NodeId) -> bool,
) -> Vec<SideNote> {
    let running: NodeSet = (0..servers as u16).map(NodeId).filter(|node| world.is_up(*node)).collect();
    let mut notes = Vec::new();
    for side in world.sides() {
        let (here, elsewhere): (Vec<NodeId>, Vec<NodeId>) = running.iter().partition(|it| side.contains(*it));
        let reaches = |client, those: &[NodeId]| those.iter().any(|it| world.are_connected(client, *it));
        let is_served_here = served.iter().any(|it| reaches(it, &here) && !reaches(it, &elsewhere));
        let lacks_only_writers = !world.running(writers).any(|it| reaches(it, &here))
            && here.iter().any(|server| can_recover(world, *server));
        let (is_working, text) = match here.iter().copied().find(|server| can_commit(world, *server)) {
            None if here.is_empty() => (false, t!("no replica running here")),
            None if is_served_here => (true, t!("this side will recover")),
            None if lacks_only_writers => (false, t!("no writes arrive here")),
            None => (false, t!("this side can't commit")),
            Some(server) if served.iter().any(|it| world.are_connected(it, server)) => {
                (true, t!("this side can commit"))
            }
            // The writers are stuck for a reason that a count of the links doesn't show.
            Some(server) if world.running(writers).any(|it| world.are_connected(it, server)) => continue,
            Some(_) => (false, t!("no writes arrive here")),
        };
        notes.push(SideNote::new(side, is_working, text));
    }
    notes
}
