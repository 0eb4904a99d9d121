//! How a search tries to break the agreement.

use netsplit_kit::lab::{FaultModel, Faults};
use netsplit_sim::MS;

/// Nothing that goes wrong makes two decide differently. With the coin all decide once it is over.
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
