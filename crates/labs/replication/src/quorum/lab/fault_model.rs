//! The faults and commands that the search uses to try to break the store.

use crate::quorum::param;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_sim::{CommandCall, Input, MS, RandomStream};

/// The properties hold under all faults except Byzantine ones. No property depends on clocks.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["node"],
    tolerated: |_| Faults::ALL,
    required_settings: &[
        // With overlapping quorums, a client reads its own writes anyway.
        (param::own_writes.key, &[param::session.on(), param::r.is(1), param::w.is(1)]),
        // Read repair would mask the effect of turning anti-entropy off.
        (param::anti_entropy.key, &[param::read_repair.off()]),
    ],
    prologues: &[],
    clusters: &[
        &[param::rate.per_second(0)],
        &[param::rate.per_second(0), param::nodes.is(3)],
        &[param::rate.per_second(0), param::read_first.off()],
    ],
    command,
    length: 5_000 * MS,
    gap: 100 * MS,
};

/// Makes a random client read, write or delete x through a random node.
fn command(cast: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let coordinator = cast.random_with_role("node", rng)?;
    let node = cast.random_with_role("client", rng)?;
    let to = cast.name(coordinator);
    let value = rng.random_in_range(1, 999).to_string();
    let command = match rng.random_in_range(0, 8) {
        0..=2 => CommandCall::new("read", &[("to", to), ("key", "x")]),
        3 => CommandCall::new("delete", &[("to", to), ("key", "x")]),
        _ => CommandCall::new("write", &[("to", to), ("key", "x"), ("value", &value)]),
    };
    Some(Input::Command { node, command })
}
