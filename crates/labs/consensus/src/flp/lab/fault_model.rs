//! The faults that a search may inject when looking for a violation.

use crate::flp::param;
use netsplit_kit::lab::{FaultModel, Faults};
use netsplit_sim::MS;

/// No fault can make two processes decide differently. With the coin, every process decides once the faults
/// stop.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["process"],
    tolerated: |_| Faults::ALL,
    required_settings: &[
        (
            param::majority.key,
            &[param::processes.is(5), param::faults.is(2), param::coin.on(), param::adversary.off()],
        ),
        (param::adopt.key, &[param::coin.on()]),
    ],
    prologues: &[],
    clusters: &[
        &[param::coin.on(), param::adversary.off()],
        &[param::coin.on(), param::ones.is(1)],
        &[param::processes.is(5), param::faults.is(2), param::coin.on()],
    ],
    command: |_, _| None,
    length: 1_500 * MS,
    gap: 40 * MS,
};
