//! The inputs that several parts of the lab give to its nodes.

use crate::streams::SINK;
use crate::streams::input::{Minute, clock};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, NodeId};

pub(super) fn add(source: NodeId, value: u32, time: Minute) -> Input {
    run_command(source, "add", &[("value", &value.to_string()), ("time", &clock(time))])
}

pub(super) fn checkpoint() -> Input {
    run_command(SINK, "checkpoint", &[])
}
