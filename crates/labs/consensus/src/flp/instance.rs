//! Further instances of consensus. Each starts from the initial values and is independent of the earlier ones.

use super::{Context, Disk, Process, story};
use netsplit_sim::{NodeState, ran};
use serde::Serialize;
use std::sync::LazyLock;

/// The number of an instance, counted from 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Instance(pub u64);

/// Leaves the current instance for a later one.
pub fn join(instance: Instance, cx: &mut Context) {
    *cx.disk = Disk::new(cx.disk.input);
    cx.disk.instance = instance;
    ran!(cx, "join" => story::STARTS_AGAIN);
    Process::start(cx);
}

/// Returns each process's state in the latest instance. One that hasn't joined yet is in its initial state.
pub fn configuration(nodes: &[NodeState<Process>]) -> Vec<&Disk> {
    static INITIAL: LazyLock<[Disk; 2]> = LazyLock::new(|| [false, true].map(Disk::new));
    let latest = nodes.iter().map(|node| node.disk.instance).max();
    let disks = nodes.iter().map(|node| &node.disk);
    disks
        .map(|disk| if Some(disk.instance) == latest { disk } else { &INITIAL[usize::from(disk.input)] })
        .collect()
}
