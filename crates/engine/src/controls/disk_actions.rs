//! The disk faults that the page offers for a node.

use crate::player::Player;
use netsplit_sim::{Input, NodeFrame};
use netsplit_text::msg;

/// Returns the label and the input of each disk action. There are none for the kinds of node that the
/// lab's fault model spares, such as most clients.
pub fn disk_actions(player: &Player, node: &NodeFrame) -> Vec<(&'static str, Input)> {
    let stall = if node.is_disk_stalled {
        (msg!("Unstall disk"), Input::Unstall(node.id))
    } else if player.lab().about.fault_model.targets.contains(&node.kind) {
        (msg!("Stall disk"), Input::Stall(node.id))
    } else {
        return Vec::new();
    };
    vec![stall, (msg!("Wipe disk"), Input::Wipe(node.id))]
}
