//! Finds the instant at which a failure puts acknowledged writes most at risk.
//!
//! Replication can always lag, so a write is only as safe as the replicas that its acknowledgement waits for. If a
//! failure can take all of those, it must also strike while no other server has the write.

use crate::run::Run;
use crate::{Cluster, Failure};
use netsplit_sim::{Input, NodeId, Operation, Outcome};

/// Gives a copy of `healthy` new writes, whose copies don't get past the servers that `failure` is about to take or
/// to cut off. Returns it just after the last client that gets an acknowledgement has got it, if any does.
pub fn with_exposed_writes(healthy: &Run, failure: &Failure, cluster: &Cluster) -> Option<Run> {
    let mut run = healthy.clone();
    let usual = run.world.spans()?.usual;
    let mut unanswered = cluster.clients.clone();
    // A client that is busy takes no new request, and the copies of its old one have already left.
    let end = run.world.when().at + usual;
    while is_any_waiting(&run, &unanswered) && run.step(end) {}

    let first_operation = run.world.client_operations().len();
    let end = run.world.when().at + usual;
    let hosts = cluster.hosts();
    let mut exposed = None;
    run.request_for_all();
    while is_any_waiting(&run, &unanswered) && run.step(end) {
        let mut lost = run.world.messages_in_flight();
        lost.retain(|message| hosts.contains(message.to) && failure.separates(message.from, message.to));
        run.act(lost.into_iter().map(Input::Drop));

        let count = unanswered.len();
        let operations = run.world.client_operations().iter_from(first_operation);
        for write in operations.filter(|it| is_acknowledged_write(it)) {
            unanswered.retain(|client| *client != write.client);
        }
        if unanswered.len() < count {
            exposed = Some(run.clone());
        }
    }
    exposed
}

fn is_any_waiting(run: &Run, clients: &[NodeId]) -> bool {
    let mut latest = clients.iter().filter_map(|it| Operation::latest_of(run.world.client_operations(), *it));
    latest.any(|operation| operation.ended.is_none())
}

fn is_acknowledged_write(operation: &Operation) -> bool {
    operation.value.is_some() && matches!(operation.ended, Some((_, Outcome::Ok(_))))
}
