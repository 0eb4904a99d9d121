//! The status of a run: a violation if there is one, or else the lab's own answer, or else a general one.

use crate::lab::Lab;
use netsplit_sim::{ServiceState, Sim, Status};
use netsplit_text::t;

/// Returns the status of `world`. This can run a copy of the world, so don't call it for every event.
pub fn status_of(lab: &Lab, world: &dyn Sim) -> Status {
    let service = service_status(lab, world);
    let mut verdicts = world.verdicts().into_iter();
    let Some((property, violation)) =
        verdicts.find_map(|verdict| Some((verdict.property, verdict.violation?)))
    else {
        return service;
    };
    let headline = t!("{property} is violated.", property = lab.property_in_sentence(property.label.text()));
    let detail = violation.line.plain_text(&world.node_titles());
    Status { sides: service.sides, ..Status::new(ServiceState::Violated, headline, detail) }
}

/// Like [`status_of`], but ignores violations.
pub fn service_status(_lab: &Lab, world: &dyn Sim) -> Status {
    world.status().unwrap_or_else(|| Status::new(ServiceState::Unknown, "", ""))
}
