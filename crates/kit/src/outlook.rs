//! Who will be served and who won't, which is what most statuses start from.

use crate::remedy::find_remedy;
use netsplit_sim::{LiveContext, NodeId, NodeSet, ProtocolView, ServiceState, Status};

/// The running nodes that want something from the system, divided by whether they will get it without a repair.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Outlook {
    pub served: NodeSet,
    pub unserved: NodeSet,
}

impl Outlook {
    pub fn new(users: impl IntoIterator<Item = NodeId>, mut is_served: impl FnMut(NodeId) -> bool) -> Self {
        let mut outlook = Outlook::default();
        for user in users {
            if is_served(user) { &mut outlook.served } else { &mut outlook.unserved }.insert(user);
        }
        outlook
    }

    /// Returns `Working`, `Partial` or `Blocked`. Only the lab can tell whether the system is still recovering.
    pub fn state(&self) -> ServiceState {
        match (self.served.is_empty(), self.unserved.is_empty()) {
            (true, _) => ServiceState::Blocked,
            (false, true) => ServiceState::Working,
            (false, false) => ServiceState::Partial,
        }
    }

    /// Completes `status` with the unserved nodes, and with the smallest repair after which `outlook_of` finds more
    /// nodes served. If several restarts would do, the one that comes first in `repairable` is named.
    pub fn complete<P: ProtocolView>(
        &self,
        mut status: Status,
        world: &LiveContext<P>,
        repairable: impl IntoIterator<Item = NodeId>,
        outlook_of: &dyn Fn(&LiveContext<P>) -> Outlook,
    ) -> Status {
        if self.state() != ServiceState::Working {
            let is_better = |after: &LiveContext<P>| outlook_of(after).served.len() > self.served.len();
            find_remedy(world, repairable, &is_better).add_to(&mut status);
        }
        Status { unserved: self.unserved.clone(), ..status }
    }
}
