//! The status of a lab or a program that has none of its own. It claims only what it has seen or tried.

use super::faults::{Fault, current_faults, in_words};
use super::sentences;
use super::trial::Trial;
use crate::lab::Lab;
use netsplit_sim::{Health, Input, NodeId, NodeSet, Outcome, ServiceState, Sim, Status};
use netsplit_text::t;

/// A few operations can fail for ordinary reasons, such as conflicts. This many in a row are worth reporting.
const FAILURES_IN_A_ROW: usize = 8;

pub fn status(lab: &Lab, world: &dyn Sim) -> Status {
    let frame = world.frame();
    let faults = current_faults(world, &frame);
    let listed = |part: fn(&Fault) -> &str| faults.iter().map(part).collect::<Vec<_>>().join(" ");
    let facts = listed(|fault| &fault.description);
    if frame.nodes.iter().all(|node| node.health != Health::Up) {
        return Status::new(ServiceState::Blocked, t!("No node is running."), facts);
    }
    if let Some(late) = world.verdicts().iter().find(|verdict| verdict.missed_deadline.is_some()) {
        let missed =
            t!("“{property}” wasn't satisfied by its deadline.", property = late.property.label.text());
        return Status::new(ServiceState::Partial, t!("Overdue."), sentences([&missed, &facts]));
    }
    if faults.is_empty() {
        return without_faults(lab, world);
    }
    let repairs: Vec<Input> = faults.iter().flat_map(|fault| fault.repairs.clone()).collect();
    let Some(trial) = Trial::run(lab, world, &repairs) else {
        return Status::new(ServiceState::Unknown, facts, t!("Watch the stage to see what still works."));
    };
    let (state, headline, finding) = describe_trial(&trial, world);
    if trial.failed.is_empty() {
        return Status::new(state, headline, sentences([&facts, &finding]));
    }
    let detail = sentences([&facts, &finding, &listed(|fault| &fault.remedy)]);
    Status { unserved: unserved(&trial), remedy: repairs, ..Status::new(state, headline, detail) }
}

fn without_faults(lab: &Lab, world: &dyn Sim) -> Status {
    let facts = t!("Every node is running, and there is no partition.");
    if Trial::finds_delay(lab, world) {
        let detail = sentences([facts, t!("Test requests are still slow.")]);
        return Status::new(ServiceState::Recovering, t!("Slow for now."), detail);
    }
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

fn unserved(trial: &Trial) -> NodeSet {
    trial.failed.iter().filter(|client| !trial.served.contains(*client)).collect()
}

/// Returns the state, the headline, and a sentence about the trial.
fn describe_trial(trial: &Trial, world: &dyn Sim) -> (ServiceState, &'static str, String) {
    if trial.served.is_empty() {
        (ServiceState::Blocked, t!("Unavailable."), t!("No test request succeeds.").to_owned())
    } else if !trial.failed.is_empty() {
        let clients: Vec<NodeId> = unserved(trial).iter().collect();
        let finding = if clients.is_empty() {
            t!("Only some test requests succeed.").to_owned()
        } else {
            t!("Test requests from {clients} don't succeed.", clients = in_words(world, &clients))
        };
        (ServiceState::Partial, t!("Partly available."), finding)
    } else if trial.is_delayed {
        (
            ServiceState::Recovering,
            t!("Recovering."),
            t!("Test requests succeed, but only after a delay.").to_owned(),
        )
    } else {
        (ServiceState::Working, t!("Still serving."), t!("Test requests succeed anyway.").to_owned())
    }
}
