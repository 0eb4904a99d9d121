use super::inputs::{deposit, read, transfer};
use crate::spanner::param;
use netsplit_kit::lab::{FaultModel, Faults, Participants, Settings};
use netsplit_sim::{Input, MS, RandomStream};

/// A timestamp is only out of order if the clocks differ by more than a message takes.
const POOR_CLOCKS: Settings = &[param::epsilon.ms(50)];

/// Clock faults are left out, because Spanner relies on the drift bound (§3). The clocks are wrong all the same.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["shard", "client", "time master"],
    tolerated: |_| Faults { offset: 0, drift: 0, slight_drift: false, ..Faults::ALL },
    required_settings: &[(param::commit_wait.key, POOR_CLOCKS), (param::uncertainty.key, POOR_CLOCKS)],
    prologues: &[],
    clusters: &[&[], POOR_CLOCKS, &[param::epsilon.ms(30), param::poll.ms(400), param::rate.per_second(20)]],
    command,
    length: 1_500 * MS,
    gap: 40 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let client = participants.random_with_role("client", rng)?;
    let shard = participants.random_with_role("shard", rng)?;
    Some(match rng.random_in_range(0, 2) {
        0 => transfer(client, shard),
        1 => deposit(client, shard),
        _ => read(client),
    })
}
