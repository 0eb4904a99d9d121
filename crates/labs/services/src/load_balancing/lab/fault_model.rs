use crate::load_balancing::{Algorithm, param};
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
        &[param::servers.is(2), param::patience.ms(200)],
        &[param::choice.is(Algorithm::FewestOpen)],
        &[param::reserve.is(1), param::patience.ms(500)],
        &[
            param::choice.is(Algorithm::FewestOpen),
            param::workers.is(2),
            param::broken.on(),
            param::eject.is(5),
            param::load.percent(50),
        ],
    ],
    command,
    length: 2_000 * MS,
    gap: 50 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    Some(run_command(participants.random_with_role("client", rng)?, "ask", &[]))
}
