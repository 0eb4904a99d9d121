//! Short words for the inputs that scenarios are written with.

use netsplit_sim::{ByzantineFault, CommandCall, Input, MessageId, Micros, NodeId, NodeSet};

/// Memory gone, disk kept.
pub fn kill(node: NodeId) -> Input {
    Input::Crash(node)
}

/// Starts a crashed node from its disk.
pub fn restart(node: NodeId) -> Input {
    Input::Restart(node)
}

/// Makes a node's clock drift, by parts per million.
pub fn drift(node: NodeId, drift: i32) -> Input {
    Input::Skew { node, offset: 0, drift }
}

/// Separates groups of nodes from each other.
pub fn cut(sides: &[&[NodeId]]) -> Input {
    let sides = sides.iter().map(|side| side.iter().copied().collect::<NodeSet>()).collect();
    Input::Cut { sides, one_way: false }
}

/// Makes the network whole again.
pub fn heal() -> Input {
    Input::HealAll
}

/// The `nth` message from one node to another, from 1: it is to be on its way then.
fn message(from: NodeId, to: NodeId, nth: u64) -> MessageId {
    MessageId { from, to, nth, copy: 0 }
}

/// Loses the `nth` message from one node to another.
pub fn lose(from: NodeId, to: NodeId, nth: u64) -> Input {
    Input::Drop(message(from, to, nth))
}

/// Makes the `nth` message from one node to another arrive twice.
pub fn duplicate(from: NodeId, to: NodeId, nth: u64) -> Input {
    Input::Duplicate(message(from, to, nth))
}

/// Keeps the `nth` message from one node to another on its way for longer.
pub fn delay(from: NodeId, to: NodeId, nth: u64, by: Micros) -> Input {
    Input::Postpone(message(from, to, nth), by)
}

/// Makes a node Byzantine in this way, which is one of the protocol's `BYZANTINE_FAULTS`.
pub fn byzantine(node: NodeId, fault: &ByzantineFault, faults: &[ByzantineFault]) -> Input {
    let place = faults.iter().position(|known| known.id == fault.id);
    Input::Byzantine(node, place.map_or(0, |place| place as u8 + 1))
}

/// Changes a live parameter to a stored value.
pub fn set(key: &str, value: i64) -> Input {
    Input::Set { key: key.to_owned(), value }
}

/// Tells a node to do something.
pub fn run_command(node: NodeId, command: &str, args: &[(&str, &str)]) -> Input {
    Input::Command { node, command: CommandCall::new(command, args) }
}
