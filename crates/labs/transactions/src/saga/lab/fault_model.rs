use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// Sagas end correctly despite any crash or network fault.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["order service", "service"],
    tolerated: |_| Faults::ALL,
    required_settings: &[("pivot_last", &[("irreversible", 1)])],
    prologues: &[],
    clusters: &[
        &[],
        &[("customers", 1)],
        &[("way", 1)],
        &[("way", 2)],
        &[("lamps", 1), ("backward", 1)],
        &[("irreversible", 1), ("backward", 1)],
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
