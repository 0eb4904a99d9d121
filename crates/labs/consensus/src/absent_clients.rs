//! A service stays available when a client crashes, but its status still has to acknowledge the crash.

use netsplit_sim::{LiveContext, ProtocolView, ServiceState, Status};
use netsplit_text::{t, tn};

/// Adds a sentence about the clients that aren't running, unless the status has something worse to report.
pub fn mention_absent_clients<P: ProtocolView>(status: &mut Status, world: &LiveContext<P>, client: P::Kind)
where
    P::Kind: PartialEq,
{
    let absent = || world.ids().filter(|node| world.node(*node).kind == client && !world.is_up(*node));
    let count = absent().count() as u64;
    if count == 0 || status.state != ServiceState::Working {
        return;
    }
    let sentence = if world.running(client).next().is_none() {
        t!("No client is running.").to_owned()
    } else {
        tn!(
            count,
            "{nodes} is out of action.",
            "{nodes} are out of action.",
            nodes = world.in_words(absent())
        )
    };
    status.detail = format!("{sentence} {}", status.detail);
}
