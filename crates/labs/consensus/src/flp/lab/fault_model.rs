//! The faults that a search may inject when looking for a violation.

use netsplit_kit::lab::{FaultModel, Faults};
use netsplit_sim::MS;

/// No fault can make two processes decide differently. With the coin, every process decides once the faults
/// stop.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["process"],
    tolerated: |_| Faults::ALL,
    required_settings: &[
        ("majority", &[("processes", 5), ("faults", 2), ("coin", 1), ("adversary", 0)]),
        ("adopt", &[("coin", 1)]),
    ],
    prologues: &[],
    clusters: &[
        &[("coin", 1), ("adversary", 0)],
        &[("coin", 1), ("ones", 1)],
        &[("processes", 5), ("faults", 2), ("coin", 1)],
    ],
    command: |_, _| None,
    length: 1_500 * MS,
    gap: 40 * MS,
};
