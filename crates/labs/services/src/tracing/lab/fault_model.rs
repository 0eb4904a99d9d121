use crate::tracing::param;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// Tracing tolerates every fault, because crashes and clock skew don't change causality.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["service", "collector"],
    tolerated: |_| Faults::ALL,
    required_settings: &[(param::decision.key, &[param::share.percent(50)])],
    prologues: &[],
    clusters: &[
        &[],
        &[param::share.percent(50)],
        &[param::at_once.on()],
        &[param::vary.on(), param::off.ms(100)],
    ],
    command: |participants: &Participants, rng: &mut RandomStream| -> Option<Input> {
        Some(run_command(participants.random_with_role("customer", rng)?, "order", &[]))
    },
    length: 3_000 * MS,
    gap: 150 * MS,
};
