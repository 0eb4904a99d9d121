//! What the statuses of all replication labs have in common.

use netsplit_kit::reach::{is_open, is_responsive};
use netsplit_sim::{Condition, Description, LiveContext, Need, NodeId, NodeSet, ProtocolView};
use netsplit_text::t;

/// Gives each of the `users` a need for each of the `parts`.
pub fn needs_of(users: impl Iterator<Item = NodeId>, parts: &[u32]) -> Vec<Need> {
    users.flat_map(|user| parts.iter().map(move |part| Need { user, part: *part })).collect()
}

/// Returns the users that have one of these `needs` for `part`.
pub fn users(needs: &[Need], part: u32) -> NodeSet {
    needs.iter().filter(|need| need.part == part).map(|need| need.user).collect()
}

pub fn impaired_if(is_impaired: bool) -> Condition {
    if is_impaired { Condition::Impaired } else { Condition::Normal }
}

/// Whether `server` replies to a client. A client never writes to its disk, so a stall there doesn't matter.
pub fn is_in_reach<P: ProtocolView>(world: &LiveContext<P>, client: NodeId, server: NodeId) -> bool {
    let is_linked = is_open(world.network, client, server) && is_open(world.network, server, client);
    is_linked && world.is_up(client) && is_responsive(world, server)
}

pub fn no_requests() -> Description {
    Description::new(t!("No requests."), t!("No client is running."))
}

/// Whether no link is lossy or slower than the others. Otherwise, a margin depends on which nodes crash.
pub fn are_links_even<P: ProtocolView>(world: &LiveContext<P>) -> bool {
    world.network.config.loss == 0 && world.network.rules.is_empty()
}
