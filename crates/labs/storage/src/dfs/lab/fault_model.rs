use crate::dfs::param;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// Tolerates crashes and all network faults, but not clock faults, because leases depend on clocks.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["master", "chunk server", "client"],
    tolerated: |_| Faults { offset: 0, drift: 0, ..Faults::ALL },
    required_settings: &[],
    prologues: &[],
    clusters: &[
        &[],
        &[param::racks.is(2)],
        &[param::copies.is(2)],
        &[param::racks.is(2), param::copies.is(2), param::size.is(20)],
    ],
    command,
    length: 5_000 * MS,
    gap: 120 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let command = if rng.random_in_range(0, 1) == 0 { "read" } else { "append" };
    Some(run_command(participants.random_with_role("client", rng)?, command, &[]))
}
