//! The inputs that several parts of the lab give to its nodes.

use crate::mutual_exclusion::name;
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, NodeId};

pub(super) const P1: NodeId = NodeId(0);

pub(super) fn print(process: NodeId) -> Input {
    run_command(process, "print", &[])
}

pub(super) fn delegate(from: NodeId, to: NodeId) -> Input {
    run_command(from, "delegate", &[("to", &name(to))])
}
