//! The inputs that several parts of the lab give to its nodes.

use netsplit_kit::script::run_command;
use netsplit_sim::{Input, NodeId};

pub(super) const A: NodeId = NodeId(0);

pub(super) fn record(bank: NodeId) -> Input {
    run_command(bank, "record", &[])
}
