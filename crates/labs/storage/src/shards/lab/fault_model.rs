use crate::shards::{CONTROLLER, param};
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["group", "controller"],
    tolerated: |_| Faults::ALL,
    required_settings: &[],
    prologues: &[],
    clusters: &[
        &[param::rate.per_second(0), param::shards.is(2)],
        &[],
        &[param::shards.is(2), param::rate.per_second(10), param::hot.is(4)],
    ],
    command,
    length: 2_000 * MS,
    gap: 40 * MS,
};

/// Most commands concern the same key, so that requests meet its shard on the move.
fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let group = ("group", participants.name(participants.random_with_role("group", rng)?));
    let client = participants.random_with_role("client", rng)?;
    let key = ("key", if rng.random_in_range(0, 7) == 0 { "L" } else { "K" });
    let value = rng.random_in_range(1, 9).to_string();
    Some(match rng.random_in_range(0, 15) {
        0 => run_command(CONTROLLER, "join", &[group]),
        1 => run_command(CONTROLLER, "leave", &[group]),
        2 => run_command(CONTROLLER, "split-shard", &[key]),
        3..=5 => run_command(CONTROLLER, "move", &[key, group]),
        6 => run_command(client, "write", &[key, ("value", &value)]),
        7..=11 => run_command(client, "append", &[key, ("value", &value)]),
        _ => run_command(client, "read", &[key]),
    })
}
