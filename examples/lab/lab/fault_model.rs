//! Which faults the protocol tolerates. By default, the search for violations uses only these.

use netsplit_kit::lab::{FaultModel, Faults};
use netsplit_sim::MS;

/// Tolerates every fault except `network`, which can reorder messages so that one bit is no longer enough.
/// Cut links still exercise message loss.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["sender", "receiver"],
    tolerated: |_| Faults { network: false, ..Faults::ALL },
    required_settings: &[],
    prologues: &[],
    clusters: &[],
    command: |_, _| None,
    length: 2_000 * MS,
    gap: 50 * MS,
};
