use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// The properties hold despite any crash or network fault.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["server", "customer"],
    tolerated: |_| Faults::ALL,
    required_settings: &[
        ("together", &[("semantics", 3)]),
        ("propagate", &[("deadline", 150_000), ("queueing", 200_000)]),
    ],
    prologues: &[],
    clusters: &[
        &[],
        &[("customers", 1)],
        &[("semantics", 3)],
        &[("semantics", 1)],
        &[("again", 1)],
        &[("semantics", 3), ("again", 1), ("deadline", 250_000), ("queueing", 120_000)],
        &[("semantics", 1), ("work", 300_000)],
    ],
    command,
    length: 4_000 * MS,
    gap: 80 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let command = if rng.random_in_range(0, 3) == 0 { "paid" } else { "pay" };
    Some(run_command(participants.random_with_role("customer", rng)?, command, &[]))
}
