use crate::rpc::{Semantics, param};
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// The properties hold despite any crash or network fault.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["server", "customer"],
    tolerated: |_| Faults::ALL,
    required_settings: &[
        (param::together.key, &[param::semantics.is(Semantics::ByKey)]),
        (param::propagate.key, &[param::deadline.ms(150), param::queueing.ms(200)]),
    ],
    prologues: &[],
    clusters: &[
        &[],
        &[param::customers.is(1)],
        &[param::semantics.is(Semantics::ByKey)],
        &[param::semantics.is(Semantics::AtLeastOnce)],
        &[param::again.on()],
        &[
            param::semantics.is(Semantics::ByKey),
            param::again.on(),
            param::deadline.ms(250),
            param::queueing.ms(120),
        ],
        &[param::semantics.is(Semantics::AtLeastOnce), param::work.ms(300)],
    ],
    command,
    length: 4_000 * MS,
    gap: 80 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let command = if rng.random_in_range(0, 3) == 0 { "paid" } else { "pay" };
    Some(run_command(participants.random_with_role("customer", rng)?, command, &[]))
}
