//! Shorthand constructors for inputs.

use netsplit_sim::{ByzantineFault, CommandCall, Input, MessageId, Micros, NodeId, NodeSet, Setting};

/// Crashes a node, which loses its memory but keeps its disk.
pub fn kill(node: NodeId) -> Input {
    Input::Crash(node)
}

/// Restarts a crashed node from the state on its disk.
pub fn restart(node: NodeId) -> Input {
    Input::Restart(node)
}

/// Sets a node's clock drift, in parts per million.
pub fn drift(node: NodeId, drift: i32) -> Input {
    Input::Skew { node, offset: 0, drift }
}

/// Partitions the network into the given groups of nodes.
pub fn cut(sides: &[&[NodeId]]) -> Input {
    let sides = sides.iter().map(|side| side.iter().copied().collect::<NodeSet>()).collect();
    Input::Cut { sides, one_way: false }
}

/// Heals all network partitions.
pub fn heal() -> Input {
    Input::HealAll
}

/// Identifies the `nth` message from one node to another, counting from 1. The message must be in flight when
/// the input is applied.
fn message(from: NodeId, to: NodeId, nth: u64) -> MessageId {
    MessageId { from, to, nth, copy: 0 }
}

/// Drops the `nth` message from one node to another.
pub fn lose(from: NodeId, to: NodeId, nth: u64) -> Input {
    Input::Drop(message(from, to, nth))
}

/// Makes the `nth` message from one node to another arrive twice.
pub fn duplicate(from: NodeId, to: NodeId, nth: u64) -> Input {
    Input::Duplicate(message(from, to, nth))
}

/// Delays the `nth` message from one node to another.
pub fn delay(from: NodeId, to: NodeId, nth: u64, by: Micros) -> Input {
    Input::Postpone(message(from, to, nth), by)
}

/// Makes a node Byzantine. `fault` must be one of `faults`, the protocol's `BYZANTINE_FAULTS`.
pub fn byzantine(node: NodeId, fault: &ByzantineFault, faults: &[ByzantineFault]) -> Input {
    let place = faults.iter().position(|known| known.id == fault.id);
    Input::Byzantine(node, place.map_or(0, |place| place as u8 + 1))
}

/// Changes a live parameter.
pub fn set(setting: Setting) -> Input {
    Input::Set { key: setting.key.to_owned(), value: setting.value }
}

pub fn run_command(node: NodeId, command: &str, args: &[(&str, &str)]) -> Input {
    Input::Command { node, command: CommandCall::new(command, args) }
}
