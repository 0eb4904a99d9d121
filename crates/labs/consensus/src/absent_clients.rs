//! A service stays available when a client crashes, but its status still has to acknowledge the crash.

use netsplit_kit::status_words::{outages, sentences};
use netsplit_sim::{LiveContext, ProtocolView, ServiceState, Status};
use netsplit_text::t;

/// Adds a sentence about the clients that aren't running, unless the status has something worse to report.
pub fn mention_absent_clients<P: ProtocolView>(status: &mut Status, world: &LiveContext<P>, client: P::Kind)
where
    P::Kind: PartialEq,
{
    if status.state == ServiceState::Working {
        let stopped = outages(
            world,
            world.ids().filter(|node| world.node(*node).kind == client && !world.is_up(*node)),
        );
        let have_all_stopped = !stopped.is_empty() && world.running(client).next().is_none();
        let absence = if have_all_stopped { t!("No client is running.") } else { &stopped };
        status.detail = sentences(&[absence, &status.detail]);
    }
}
