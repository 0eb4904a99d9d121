//! The adversary of Fischer, Lynch and Paterson 1985, §3. It sees every process's state and delivers a
//! message only if the run can stay bivalent afterwards (Lemma 3). Any other message is delayed until the
//! receiver has finished the step without that message. So every message arrives and no process crashes, yet
//! no process ever decides (Theorem 1).
//!
//! The adversary can't predict a coin flip, and gives up once the coins have made the configuration
//! univalent.

use super::valence::{valence, valence_after};
use super::{Config, Disk, Message, Process};
use netsplit_sim::{Health, NodeId, NodeState};

/// Returns whether the adversary delays `message`, which is about to be delivered.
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
    // The adversary's strategy needs every process, so it does nothing while a process is crashed, paused or
    // more than one step behind.
    if nodes.iter().any(|node| node.health != Health::Up || node.disk.step() > slowest + 1) {
        return false;
    }
    let disks: Vec<&Disk> = nodes.iter().map(|node| &node.disk).collect();
    // Messages for the next step wait for the slowest process, so that no process falls behind and no message
    // is delayed for long.
    let is_harmless = message.step == slowest && valence_after(from, to, &disks, config).is_endless;
    !is_harmless && valence(&disks, config).is_endless
}
