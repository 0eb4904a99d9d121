use crate::multi_leader::{Topology, param};
use netsplit_kit::conflicts::Conflicts;
use netsplit_kit::lab::{FaultModel, Faults};
use netsplit_sim::MS;

/// Crashes are excluded because, with asynchronous replication, a crash can make acknowledged writes
/// unavailable. All other properties hold despite crashes, as the lab's `tests.rs` checks.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["server"],
    tolerated: |_| Faults { crash: false, ..Faults::ALL },
    required_settings: &[],
    prologues: &[],
    clusters: &[
        &[],
        &[param::links.is(Topology::Ring)],
        &[param::conflicts.is(Conflicts::KeepBoth)],
        &[param::conflicts.is(Conflicts::Merge)],
        &[param::servers.is(2)],
    ],
    command: |cast, rng| cast.request(5, rng),
    length: 5_000 * MS,
    gap: 100 * MS,
};
