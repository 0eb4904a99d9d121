//! The inputs that several parts of the lab give to its nodes.

use netsplit_kit::script::run_command;
use netsplit_sim::{Input, NodeId};

pub(super) fn ask(worker: NodeId) -> Input {
    run_command(worker, "ask", &[])
}
