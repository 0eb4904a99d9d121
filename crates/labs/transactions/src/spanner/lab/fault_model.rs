use super::scenes::{deposit, read, transfer};
use netsplit_kit::lab::{FaultModel, Faults, Participants, Settings};
use netsplit_sim::{Input, MS, RandomStream};

/// A timestamp is only out of order if the clocks differ by more than a message takes.
const POOR_CLOCKS: Settings = &[("epsilon", 50_000)];

/// Clock faults are left out, because Spanner relies on the drift bound (§3). The clocks are wrong all the same.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["shard", "client", "time master"],
    tolerated: |_| Faults { offset: 0, drift: 0, slight_drift: false, ..Faults::ALL },
    required_settings: &[("commit_wait", POOR_CLOCKS), ("uncertainty", POOR_CLOCKS)],
    prologues: &[],
    clusters: &[&[], POOR_CLOCKS, &[("epsilon", 30_000), ("poll", 400_000), ("rate", 2_000)]],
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
