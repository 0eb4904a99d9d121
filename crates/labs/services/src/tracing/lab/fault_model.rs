use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// Tracing tolerates every fault, because crashes and clock skew don't change causality.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["service", "collector"],
    tolerated: |_| Faults::ALL,
    required_settings: &[("decision", &[("share", 5_000)])],
    prologues: &[],
    clusters: &[&[], &[("share", 5_000)], &[("at_once", 1)], &[("vary", 1), ("off", 100_000)]],
    command: |participants: &Participants, rng: &mut RandomStream| -> Option<Input> {
        Some(run_command(participants.random_with_role("customer", rng)?, "order", &[]))
    },
    length: 3_000 * MS,
    gap: 150 * MS,
};
