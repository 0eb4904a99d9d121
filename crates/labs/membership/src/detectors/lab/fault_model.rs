//! The faults that the search injects.

use netsplit_kit::lab::{FaultModel, Faults};
use netsplit_sim::MS;

/// Tolerates every fault except clock errors, because the properties' time limits assume that timers run at
/// the correct speed.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["member"],
    tolerated: |_| Faults { offset: 0, drift: 0, ..Faults::ALL },
    required_settings: &[("refute", &[("method", 2)]), ("turns", &[("method", 2), ("members", 3)])],
    prologues: &[],
    clusters: &[
        &[],
        &[("method", 1)],
        &[("method", 2)],
        &[("method", 2), ("members", 3)],
        &[("method", 2), ("lifeguard", 1)],
    ],
    command: |_, _| None,
    length: 5_000 * MS,
    gap: 250 * MS,
};
