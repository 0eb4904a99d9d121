use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// Tolerates crashes and all network faults, but not clock faults, because leases depend on clocks.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["master", "chunk server", "client"],
    tolerated: |_| Faults { offset: 0, drift: 0, ..Faults::ALL },
    required_settings: &[],
    prologues: &[],
    clusters: &[&[], &[("racks", 2)], &[("copies", 2)], &[("racks", 2), ("copies", 2), ("size", 20)]],
    command,
    length: 5_000 * MS,
    gap: 120 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let command = if rng.random_in_range(0, 1) == 0 { "read" } else { "append" };
    Some(run_command(participants.random_with_role("client", rng)?, command, &[]))
}
