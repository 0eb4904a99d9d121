//! The inputs that several parts of the lab give to its nodes.

use netsplit_kit::script::run_command;
use netsplit_sim::{Input, NodeId};

pub(super) const ANN: NodeId = NodeId(0);

pub(super) fn say(member: NodeId, text: &str) -> Input {
    run_command(member, "say", &[("text", text)])
}
