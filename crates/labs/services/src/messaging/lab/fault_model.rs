use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_kit::shop::CUSTOMERS;
use netsplit_sim::{Input, MS, RandomStream};

/// The properties hold despite any crash or network fault.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["shop", "queue", "packer"],
    tolerated: |_| Faults::ALL,
    required_settings: &[("owner", &[("by_customer", 1)]), ("atomic", &[("deduplication", 2)])],
    prologues: &[],
    clusters: &[
        &[],
        &[("by_customer", 1)],
        &[("by_customer", 1), ("packers", 3)],
        &[("before", 1)],
        &[("window", 1)],
        &[("deduplication", 1), ("by_customer", 1)],
        &[("deduplication", 2)],
    ],
    command,
    length: 5_000 * MS,
    gap: 250 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let customer = CUSTOMERS[rng.random_in_range(0, CUSTOMERS.len() as u64 - 1) as usize];
    Some(run_command(participants.random_with_role("shop", rng)?, "order", &[("customer", customer)]))
}
