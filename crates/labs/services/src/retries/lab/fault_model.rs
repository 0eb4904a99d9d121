use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// The load returns to normal after a fault, however long the fault lasts. Clock drift isn't tolerated,
/// because it makes a service permanently slower.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["service", "crowd"],
    tolerated: |_| Faults { drift: 0, ..Faults::ALL },
    required_settings: &[("probe", &[("breaker", 5)])],
    prologues: &[],
    clusters: &[&[], &[("breaker", 5)], &[("breaker", 3), ("rest", 200_000)]],
    command,
    length: 3_000 * MS,
    gap: 150 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    Some(run_command(participants.random_with_role("crowd", rng)?, "order", &[]))
}
