//! The inputs that several parts of the lab give to its nodes.

use netsplit_kit::script::run_command;
use netsplit_sim::{Input, NodeId};

pub(super) fn elect(process: NodeId) -> Input {
    run_command(process, "elect", &[])
}

pub(super) fn suspect(process: NodeId) -> Input {
    run_command(process, "suspect", &[])
}
