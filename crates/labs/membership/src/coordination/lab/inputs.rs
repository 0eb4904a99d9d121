//! The inputs that several parts of the lab give to its nodes.

use netsplit_kit::script::run_command;
use netsplit_sim::{Input, NodeId};

pub(super) const C1: NodeId = NodeId(0);

pub(super) fn lock(client: NodeId, ms: u64) -> Input {
    run_command(client, "lock", &[("ms", &ms.to_string())])
}

pub(super) fn publish(database: u64) -> Input {
    run_command(C1, "publish", &[("database", &database.to_string())])
}

pub(super) fn read(client: NodeId) -> Input {
    run_command(client, "read", &[])
}
