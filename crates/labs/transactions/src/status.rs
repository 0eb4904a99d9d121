//! What the statuses of all these labs have in common.

use netsplit_kit::reach::is_responsive;
use netsplit_sim::{LiveContext, Micros, Need, NodeId, ProtocolView};

/// Gives each of the `users` that can work its own part, and with it its own copy of the world. Their transactions
/// would otherwise conflict, and an abort would pass for the effect of a fault.
pub fn separate_needs<P: ProtocolView>(
    world: &LiveContext<P>,
    users: impl Iterator<Item = NodeId>,
) -> Vec<Need> {
    users.filter(|user| is_responsive(world, *user)).map(|user| Need { user, part: user.0.into() }).collect()
}

/// Whether a transaction began before the latest fault or repair, and has taken more than the `usual` time in µs.
pub fn is_held_up<P: ProtocolView>(world: &LiveContext<P>, began: Micros, usual: Micros) -> bool {
    Some(began) <= world.last_change_at && world.now > began + usual
}
