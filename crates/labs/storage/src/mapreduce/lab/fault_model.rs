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
        &[("workers", 2), ("next", 0)],
        &[("straggler", 5), ("next", 0)],
        &[("backup", 0), ("next", 0)],
        &[("combine", 1), ("parts", 3), ("next", 0)],
    ],
    command: |_, _| None,
    length: 3_000 * MS,
    gap: 150 * MS,
};
