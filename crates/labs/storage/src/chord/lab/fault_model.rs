use crate::chord::param;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// Once all faults have healed, there is a single ring again.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["node"],
    tolerated: |_| Faults::ALL,
    required_settings: &[
        (param::between.key, &[param::outside.is(2)]),
        (param::verify.key, &[param::successors.is(2)]),
        (param::join_with_list.key, &[param::outside.is(2)]),
    ],
    prologues: &[],
    clusters: &[&[], &[param::nodes.is(5)], &[param::outside.is(2)]],
    command,
    length: 5_000 * MS,
    gap: 250 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let node = participants.random_with_role("node", rng)?;
    Some(match rng.random_in_range(0, 3) {
        // Spare nodes come last.
        0 => run_command(participants.all().last()?, "join", &[]),
        1 => run_command(node, "join", &[]),
        _ => run_command(node, "look-up", &[("key", &rng.random_in_range(1, 999).to_string())]),
    })
}
