use crate::mapreduce::param;
use netsplit_kit::lab::{FaultModel, Faults};
use netsplit_sim::MS;

/// Tolerates crashes and all network faults, but not clock faults, because timeouts depend on the master's
/// clock.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["master", "worker"],
    tolerated: |_| Faults { offset: 0, drift: 0, ..Faults::ALL },
    required_settings: &[],
    prologues: &[],
    clusters: &[
        &[],
        &[param::workers.is(2), param::next.ms(0)],
        &[param::straggler.is(5), param::next.ms(0)],
        &[param::backup.off(), param::next.ms(0)],
        &[param::combine.on(), param::parts.is(3), param::next.ms(0)],
    ],
    command: |_, _| None,
    length: 3_000 * MS,
    gap: 150 * MS,
};
