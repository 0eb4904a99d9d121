use crate::deployment::{Strategy, param};
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// A rollout survives any crash and any network fault. The bake time is measured on a clock, so clocks must
/// not jump. The searches use a version that always fails, because the analysis can miss a subtler bug by
/// chance.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["balancer", "server", "database"],
    tolerated: |_| Faults { offset: 0, drift: 0, ..Faults::ALL },
    required_settings: &[
        (param::judge.key, &[param::strategy.is(Strategy::Canary), param::bad.percent(100)]),
        (param::linger.key, &[param::rate.per_second(50)]),
    ],
    prologues: &[],
    clusters: &[
        &[],
        &[param::strategy.is(Strategy::AllAtOnce)],
        &[param::strategy.is(Strategy::BlueGreen), param::servers.is(2)],
        &[param::strategy.is(Strategy::Canary), param::bad.percent(100)],
        &[param::strategy.is(Strategy::FeatureFlag), param::bad.percent(100)],
        &[param::strategy.is(Strategy::Canary), param::noise.percent(20), param::sample.is(5)],
    ],
    command,
    length: 5_000 * MS,
    gap: 200 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let command = if rng.random_in_range(0, 2) == 0 { "back" } else { "release" };
    Some(run_command(participants.random_with_role("balancer", rng)?, command, &[]))
}
