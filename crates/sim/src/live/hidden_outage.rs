//! Finds out whether the servers could serve while all of their users are down.

use super::forecast::Purpose;
use super::observe::observe;
use super::{Description, Observation, ServiceState, System, remedy};
use crate::{NodeId, NodeSet};
use netsplit_text::t;

/// An outage that no user notices, because none is running.
pub(super) struct HiddenOutage {
    pub users: NodeSet,
    /// What the lab would say if the users came back.
    with_users: Description,
}

impl HiddenOutage {
    pub fn find(world: &dyn System, observation: &Observation) -> Option<Self> {
        if observation.state != ServiceState::Blocked || observation.has_users() {
            return None;
        }
        let all: NodeSet = (0..world.node_names().len()).map(NodeId::from).collect();
        let users: NodeSet = revived(world, observation, &all).needs().iter().map(|need| need.user).collect();
        // Where every node is a user, none is left to serve.
        if users.len() == all.len() {
            return None;
        }
        let copy = revived(world, observation, &users);
        let seen = observe(&*copy, Purpose::State);
        (seen.state == ServiceState::Blocked)
            .then(|| HiddenOutage { users, with_users: copy.describe(&seen) })
    }

    /// Leaves out whatever the lab says only because the users are down.
    pub fn correct(&self, mut words: Description) -> Description {
        if words.headline.is_empty() || words.headline != self.with_users.headline {
            t!("Unavailable.").clone_into(&mut words.headline);
        }
        if words.reason != self.with_users.reason {
            words.reason.clear();
        }
        words
    }
}

/// Returns a copy of the world without the faults of these `nodes`.
fn revived(world: &dyn System, observation: &Observation, nodes: &NodeSet) -> Box<dyn System> {
    let mut copy = world.copy();
    for fault in observation.causes.iter().filter(|fault| fault.node().is_some_and(|it| nodes.contains(it))) {
        for input in remedy::undo(world, *fault) {
            // A node that can't come back is no user.
            let _ = copy.apply_input(&input, None);
        }
    }
    copy
}
