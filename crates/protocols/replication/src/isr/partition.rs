//! The state of the partition: its leader, and which replicas are in sync.

use netsplit_kit::quorum::Tally;
use netsplit_sim::NodeId;
use serde::Serialize;

/// What the controller decides. Each broker has a copy, which might be out of date.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Partition {
    /// The leader; none while no broker can be elected.
    pub leader: Option<NodeId>,
    /// Goes up with every election.
    pub leader_epoch: u64,
    /// The in-sync replicas, including the leader.
    pub isr: Tally,
    /// The eligible leader replicas (KIP-966): out of sync, but the high watermark hasn't moved without them.
    pub elr: Tally,
    /// The smallest ISR that can commit records; none without KIP-966. Leaders get this setting from the
    /// controller, so that they never use a lower value than the one that `elr` relies on.
    pub strict_min_isr: Option<u64>,
    /// The brokers with a session. Only they can join the ISR (KIP-841).
    pub live: Tally,
    /// Goes up with every change to this state.
    pub partition_epoch: u64,
}

impl Partition {
    /// Whether the high watermark must stand still (KIP-966).
    pub fn is_under_min_isr(&self) -> bool {
        self.strict_min_isr.is_some_and(|min| self.isr.count() < min)
    }

    /// Changes the ISR. Replicas that leave it stay eligible for as long as it is too small to commit.
    pub(super) fn set_isr(&mut self, isr: Tally) {
        let former = self.elr.union(self.isr).except(isr);
        self.isr = isr;
        self.elr = if self.is_under_min_isr() { former } else { Tally::default() };
    }
}
