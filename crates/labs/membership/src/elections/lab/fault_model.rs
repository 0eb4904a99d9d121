//! The faults that the search injects.

use super::scenes::{BULLY, DESCENDING, RING, elect};
use netsplit_kit::lab::{FaultModel, Faults};
use netsplit_sim::MS;

/// The two algorithms tolerate opposite faults. The Bully algorithm survives crashes, but anything that delays an
/// answer looks like one. The ring survives any delay, but no crash.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["process"],
    tolerated: |world| {
        if world.setting(RING.0) == Some(RING.1) {
            Faults { crash: false, restart: false, ..Faults::ALL }
        } else {
            Faults {
                restart: false,
                pause: false,
                cut: false,
                network: false,
                offset: 0,
                drift: 0,
                ..Faults::ALL
            }
        }
    },
    required_settings: &[("full_wait", &[BULLY]), ("retry", &[BULLY]), ("discard", &[RING])],
    prologues: &[],
    clusters: &[
        &[],
        &[RING],
        &[("processes", 7), ("delay_min", 1_000)],
        &[RING, DESCENDING, ("delay_min", 1_000)],
    ],
    command: |participants, rng| participants.random_with_role("process", rng).map(elect),
    length: 1_500 * MS,
    gap: 60 * MS,
};
