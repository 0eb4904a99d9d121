use crate::messaging::{Deduplication, param};
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_kit::shop::CUSTOMERS;
use netsplit_sim::{Input, MS, RandomStream};

/// The properties hold despite any crash or network fault.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["shop", "queue", "packer"],
    tolerated: |_| Faults::ALL,
    required_settings: &[
        (param::owner.key, &[param::by_customer.on()]),
        (param::atomic.key, &[param::deduplication.is(Deduplication::Shared)]),
    ],
    prologues: &[],
    clusters: &[
        &[],
        &[param::by_customer.on()],
        &[param::by_customer.on(), param::packers.is(3)],
        &[param::before.on()],
        &[param::window.is(1)],
        &[param::deduplication.is(Deduplication::PerPacker), param::by_customer.on()],
        &[param::deduplication.is(Deduplication::Shared)],
    ],
    command,
    length: 5_000 * MS,
    gap: 250 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let customer = CUSTOMERS[rng.random_in_range(0, CUSTOMERS.len() as u64 - 1) as usize];
    Some(run_command(participants.random_with_role("shop", rng)?, "order", &[("customer", customer)]))
}
