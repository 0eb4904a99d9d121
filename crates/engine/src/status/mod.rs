//! The status of a run: a violation if there is one, or else the lab's own answer or a general one.

pub mod failure;
mod general;
pub mod retell;

use netsplit_sim::{NodeId, Outlook, ServiceState, Sim, Status, When};
use netsplit_text::t;

/// The words that introduce a property's name are always the same, so they take no time to read.
pub const VIOLATION_WORDS_MAX: usize = Status::WORDS_MAX + 2;

/// The latest violation of a safety property, in words.
#[derive(Clone, Debug, PartialEq)]
pub struct ViolationSummary {
    pub when: When,
    pub headline: String,
    pub detail: String,
}

impl ViolationSummary {
    pub fn of(world: &dyn Sim) -> Option<Self> {
        // An error in a user's program is recorded as a violation, but it says nothing about the protocol.
        if world.halt_reason().is_some() {
            return None;
        }
        let all =
            world.verdicts().into_iter().filter_map(|verdict| Some((verdict.property, verdict.violation?)));
        let (property, violation) = all.max_by_key(|(_, violation)| violation.when)?;
        Some(ViolationSummary {
            when: violation.when,
            headline: t!("The property “{property}” was violated.", property = property.label.text()),
            detail: violation.line.plain_text(&world.node_titles()),
        })
    }

    /// Returns the status for the rest of the run. It tells how the property was violated only if that is quickly said.
    pub fn in_place_of(&self, service: &Status) -> Status {
        let mut status = Status::new(ServiceState::Violated, &self.headline, &self.detail);
        if status.text().split_whitespace().count() > VIOLATION_WORDS_MAX {
            status.detail.clear();
        }
        Status { sides: service.sides.clone(), ..status }
    }
}

/// Returns the status of `world`. This can run a copy of the world, so don't call it for every event.
pub fn status_of(world: &dyn Sim) -> Status {
    let service = service_status(world);
    match ViolationSummary::of(world) {
        Some(violation) => violation.in_place_of(&service),
        None => service,
    }
}

/// Like [`status_of`], but ignores violations.
pub fn service_status(world: &dyn Sim) -> Status {
    service_status_from(world, &mut Outlook::default(), true)
}

/// Like [`service_status`], but several times as fast during an outage.
pub fn service_status_without_remedy(world: &dyn Sim) -> Status {
    service_status_from(world, &mut Outlook::default(), false)
}

/// See [`Sim::status_from`].
pub fn service_status_from(world: &dyn Sim, outlook: &mut Outlook, wants_remedy: bool) -> Status {
    let own = stuck_status(world).or_else(|| world.status_from(outlook, wants_remedy));
    own.unwrap_or_else(|| general::status(world))
}

/// Whether `status` says that the node's side of a partition doesn't work.
pub(crate) fn is_on_failing_side(status: &Status, node: NodeId) -> bool {
    status.sides.iter().any(|side| !side.is_working && side.nodes.contains(node))
}

fn stuck_status(world: &dyn Sim) -> Option<Status> {
    world.is_stuck().then(|| {
        Status::new(ServiceState::Blocked, t!("Stopped."), t!("The simulation can't go past this point."))
    })
}
