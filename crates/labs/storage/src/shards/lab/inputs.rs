//! The inputs that several parts of the lab give to its nodes.

use crate::shards::{CONTROLLER, group_name};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, NodeId};

pub(super) const G1: NodeId = NodeId(1);

pub(super) fn join(group: NodeId) -> Input {
    run_command(CONTROLLER, "join", &[("group", &group_name(group))])
}

pub(super) fn move_shard(key: &str, to: NodeId) -> Input {
    run_command(CONTROLLER, "move", &[("key", key), ("group", &group_name(to))])
}

pub(super) fn write(client: NodeId, key: &str, value: &str) -> Input {
    run_command(client, "write", &[("key", key), ("value", value)])
}

pub(super) fn read(client: NodeId, key: &str) -> Input {
    run_command(client, "read", &[("key", key)])
}
