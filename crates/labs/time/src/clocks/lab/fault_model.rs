use crate::clocks::param;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_sim::{CommandCall, Input, MS, RandomStream};

/// The properties hold under every fault: a lost message creates no causal order, and the clocks are stored
/// on disk.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["process"],
    tolerated: |_| Faults::ALL,
    required_settings: &[],
    prologues: &[],
    clusters: &[&[], &[param::processes.is(2)]],
    command,
    length: 1_500 * MS,
    gap: 50 * MS,
};

/// Items that clients put into carts and take out.
const ITEMS: [&str; 4] = ["bread", "eggs", "milk", "tea"];

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let node = participants.random_with_role("process", rng)?;
    let other = participants.random_with_role("process", rng)?;
    let item = [("item", ITEMS[rng.random_in_range(0, ITEMS.len() as u64 - 1) as usize])];
    let command = match rng.random_in_range(0, 5) {
        0 => CommandCall::new("local", &[]),
        1 => CommandCall::new("add", &item),
        2 => CommandCall::new("remove", &item),
        _ => CommandCall::new("send", &[("to", participants.name(other))]),
    };
    Some(Input::Command { node, command })
}
