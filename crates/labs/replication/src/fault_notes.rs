//! Adds to a status which nodes are down, and how to repair the faults.

use netsplit_kit::remedy::find_remedy;
use netsplit_kit::status_words::{outages, sentences};
use netsplit_sim::{LiveContext, ProtocolView, Status};

/// Adds the nodes that are out of action to a status, so that even a harmless fault is acknowledged.
pub fn with_outages<P: ProtocolView>(world: &LiveContext<P>, status: Status) -> Status {
    Status { detail: sentences(&[&outages(world, world.ids()), &status.detail]), ..status }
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
