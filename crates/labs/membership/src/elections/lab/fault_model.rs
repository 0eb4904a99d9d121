use super::inputs::elect;
use crate::elections::{Algorithm, RingOrder, param};
use netsplit_kit::lab::{FaultModel, Faults};
use netsplit_sim::{MS, Setting};

const BULLY: Setting = param::algorithm.is(Algorithm::Bully);
const RING: Setting = param::algorithm.is(Algorithm::Ring);
const DESCENDING: Setting = param::order.is(RingOrder::Descending);

/// The two algorithms tolerate opposite faults. The Bully algorithm survives crashes, but anything that delays an
/// answer looks like one. The ring survives any delay, but no crash.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["process"],
    tolerated: |world| {
        if RING.holds_in(world) {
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
    required_settings: &[
        (param::full_wait.key, &[BULLY]),
        (param::retry.key, &[BULLY]),
        (param::discard.key, &[RING]),
    ],
    prologues: &[],
    clusters: &[
        &[],
        &[RING],
        &[param::processes.is(7), param::delay_min.ms(1)],
        &[RING, DESCENDING, param::delay_min.ms(1)],
    ],
    command: |participants, rng| participants.random_with_role("process", rng).map(elect),
    length: 1_500 * MS,
    gap: 60 * MS,
};
