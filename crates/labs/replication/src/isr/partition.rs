//! The state of the partition: its leader, and which replicas are in sync.

use netsplit_kit::quorum::Tally;
use netsplit_sim::NodeId;
use serde::Serialize;

/// The partition's state, as decided by the controller. Each broker has a copy, which might be out of date.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Partition {
    /// The leader, or `None` while no broker can be elected.
    pub leader: Option<NodeId>,
    /// Incremented at every election.
    pub leader_epoch: u64,
    /// The in-sync replicas, including the leader.
    pub isr: Tally,
    /// The eligible leader replicas (KIP-966): replicas that have left the ISR, provided that the high
    /// watermark hasn't advanced since they left.
    pub elr: Tally,
    /// The smallest ISR that can commit records, or `None` without KIP-966. Leaders get this setting from the
    /// controller, so that they never use a lower value than the one that `elr` relies on.
    pub strict_min_isr: Option<u64>,
    /// The brokers with an active session. Only these can join the ISR (KIP-841).
    pub live: Tally,
    /// Incremented on every change to this state.
    pub partition_epoch: u64,
}

impl Partition {
    /// Whether the ISR is too small for the high watermark to advance (KIP-966).
    pub fn is_under_min_isr(&self) -> bool {
        self.strict_min_isr.is_some_and(|min| self.isr.count() < min)
    }

    /// Changes the ISR. Replicas that leave it stay eligible for as long as the ISR is too small to commit
    /// records.
    pub(super) fn set_isr(&mut self, isr: Tally) {
        let former = self.elr.union(self.isr).except(isr);
        self.isr = isr;
        self.elr = if self.is_under_min_isr() { former } else { Tally::default() };
    }
}
