//! The status of a program that has none of its own. It claims only what can be seen without knowing the protocol.

use super::sentences;
use netsplit_sim::{
    Fault, Frame, Health, NodeFrame, NodeId, Outcome, ServiceState, Sim, Status, describe_faults,
    describe_partition,
};
use netsplit_text::t;

/// A few operations can fail for ordinary reasons, such as conflicts. This many in a row are worth reporting.
const FAILURES_IN_A_ROW: usize = 8;

pub fn status(world: &dyn Sim) -> Status {
    let frame = world.frame();
    let faults = faults_in_words(world, &frame);
    if frame.nodes.iter().all(|node| node.health != Health::Up) {
        let status = Status::new(ServiceState::Blocked, t!("No node is running."), faults);
        return Status { lacks_users: true, ..status };
    }
    if let Some(late) = world.verdicts().iter().find(|verdict| verdict.missed_deadline.is_some()) {
        let missed =
            t!("“{property}” wasn't satisfied by its deadline.", property = late.property.label.text());
        return Status::new(ServiceState::Partial, t!("Overdue."), sentences(&[&missed, &faults]));
    }
    if faults.is_empty() {
        return without_faults(world);
    }
    Status::new(ServiceState::Unknown, faults, t!("Watch the stage to see what still works."))
}

fn without_faults(world: &dyn Sim) -> Status {
    let facts = t!("Every node is running, and there is no partition.");
    let ended = world.client_operations().iter().rev().filter_map(|operation| operation.ended.as_ref());
    let failures = ended.take(FAILURES_IN_A_ROW).filter(|(_, outcome)| !matches!(outcome, Outcome::Ok(_)));
    if failures.count() == FAILURES_IN_A_ROW {
        return Status::new(ServiceState::Unknown, t!("The latest requests didn't succeed."), facts);
    }
    // A fault that the protocol doesn't tolerate can do damage that outlasts it.
    let state =
        if world.broken_assumptions().is_empty() { ServiceState::Working } else { ServiceState::Unknown };
    Status::new(state, t!("Running."), facts)
}

/// Returns a sentence for each kind of fault that is in place.
fn faults_in_words(world: &dyn Sim, frame: &Frame) -> String {
    let titles = world.node_titles();
    let title = |node: NodeId| titles[node.index()].clone();
    let mut faults = Vec::new();
    for &NodeFrame { id, health, is_blocked, is_disk_stalled, fault, .. } in &frame.nodes {
        let all = [
            (health == Health::Crashed, Fault::Crash(id)),
            (health == Health::Paused && !is_blocked, Fault::Pause(id)),
            (is_disk_stalled, Fault::Stall(id)),
            (fault.is_some(), Fault::Byzantine(id)),
        ];
        faults.extend(all.into_iter().filter_map(|(is_in_place, fault)| is_in_place.then_some(fault)));
    }
    sentences(&[
        &describe_faults(&faults, &title),
        &describe_partition(&frame.cuts, titles.len(), &title),
        if world.network_config().loss == 0 { "" } else { t!("Message loss is switched on.") },
    ])
}
