//! The status of a program that has none of its own. It claims only what can be seen without knowing the protocol.

use netsplit_sim::{Health, NodeFrame, Outcome, ServiceState, Sim, Status};
use netsplit_text::t;

/// A few operations can fail for ordinary reasons, such as conflicts. This many in a row are worth reporting.
const FAILURES_IN_A_ROW: usize = 8;

pub fn status(world: &dyn Sim) -> Status {
    let frame = world.frame();
    if frame.nodes.iter().all(|node| node.health != Health::Up) {
        let status = Status::new(ServiceState::Blocked, t!("No node is running."), "");
        return Status { lacks_users: true, ..status };
    }
    if let Some(late) = world.verdicts().iter().find(|verdict| verdict.missed_deadline.is_some()) {
        let missed =
            t!("“{property}” wasn't satisfied by its deadline.", property = late.property.label.text());
        return Status::new(ServiceState::Partial, t!("Overdue."), missed);
    }
    let is_sound =
        |node: &NodeFrame| node.health == Health::Up && !node.is_disk_stalled && node.fault.is_none();
    if frame.nodes.iter().all(is_sound) && frame.cuts.is_empty() && world.network_config().loss == 0 {
        return without_faults(world);
    }
    Status::new(
        ServiceState::Unknown,
        t!("Running with faults."),
        t!("Watch the stage to see what still works."),
    )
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
