//! The adversary of Fischer, Lynch and Paterson 1985, §3. It sees every process's state and lets a message arrive only if the run can stay
//! bivalent afterwards (Lemma 3). Any other message waits until its receiver has heard enough without it. So every message arrives and no
//! process crashes, yet no process ever decides (Theorem 1).
//!
//! It can't foresee a coin. When the coins have made the configuration univalent, it gives up.

use super::valence::{valence, valence_after};
use super::{Config, Disk, Message, Process};
use netsplit_sim::{Health, NodeId, NodeState};

/// Whether this message, which is about to arrive, has to wait.
pub fn holds_back(
    from: NodeId,
    to: NodeId,
    message: &Message,
    nodes: &[NodeState<Process>],
    config: &Config,
) -> bool {
    if !config.adversary || message.step < nodes[to.index()].disk.step() {
        return false;
    }
    let slowest = nodes.iter().map(|node| node.disk.step()).min().unwrap_or(0);
    // Its plans need every process, so it stands aside while one has crashed, is paused or has been left behind.
    if nodes.iter().any(|node| node.health != Health::Up || node.disk.step() > slowest + 1) {
        return false;
    }
    let disks: Vec<&Disk> = nodes.iter().map(|node| &node.disk).collect();
    // Messages of the next step wait for the slowest process. That way none falls behind, and no message waits for long.
    let is_harmless = message.step == slowest && valence_after(from, to, &disks, config).is_endless;
    !is_harmless && valence(&disks, config).is_endless
}
