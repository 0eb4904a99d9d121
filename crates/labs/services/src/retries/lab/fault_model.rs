use crate::retries::param;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// The load returns to normal after a fault, however long the fault lasts. Clock drift isn't tolerated,
/// because it makes a service permanently slower.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["service", "crowd"],
    tolerated: |_| Faults { drift: 0, ..Faults::ALL },
    required_settings: &[(param::probe.key, &[param::breaker.is(5)])],
    prologues: &[],
    clusters: &[&[], &[param::breaker.is(5)], &[param::breaker.is(3), param::rest.ms(200)]],
    command,
    length: 3_000 * MS,
    gap: 150 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    Some(run_command(participants.random_with_role("crowd", rng)?, "order", &[]))
}
