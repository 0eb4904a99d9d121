use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// The properties hold despite any crash or network fault. Clock drift isn't tolerated, because it makes a
/// server permanently slower.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["server", "balancer"],
    tolerated: |_| Faults { drift: 0, ..Faults::ALL },
    required_settings: &[],
    prologues: &[],
    clusters: &[
        &[],
        &[("servers", 2), ("patience", 200_000)],
        &[("choice", 3)],
        &[("reserve", 1), ("patience", 500_000)],
        &[("choice", 3), ("workers", 2), ("broken", 1), ("eject", 5), ("load", 5_000)],
    ],
    command,
    length: 2_000 * MS,
    gap: 50 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    Some(run_command(participants.random_with_role("client", rng)?, "ask", &[]))
}
