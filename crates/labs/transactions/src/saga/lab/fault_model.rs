use crate::saga::{Coordination, param};
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// Sagas end correctly despite any crash or network fault.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["order service", "service"],
    tolerated: |_| Faults::ALL,
    required_settings: &[(param::pivot_last.key, &[param::irreversible.on()])],
    prologues: &[],
    clusters: &[
        &[],
        &[param::customers.is(1)],
        &[param::way.is(Coordination::Choreography)],
        &[param::way.is(Coordination::TwoPhaseCommit)],
        &[param::lamps.is(1), param::backward.on()],
        &[param::irreversible.on(), param::backward.on()],
    ],
    command,
    length: 5_000 * MS,
    gap: 100 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    Some(match rng.random_in_range(0, 5) {
        0 => run_command(participants.random_with_role("order service", rng)?, "restock", &[]),
        1..=2 => run_command(participants.random_with_role("service", rng)?, "refuse", &[]),
        _ => run_command(participants.random_with_role("customer", rng)?, "buy", &[]),
    })
}
