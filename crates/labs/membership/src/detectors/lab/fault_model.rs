use crate::detectors::{Method, param};
use netsplit_kit::lab::{FaultModel, Faults};
use netsplit_sim::MS;

/// Tolerates every fault except clock errors, because the properties' time limits assume that timers run at
/// the correct speed.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["member"],
    tolerated: |_| Faults { offset: 0, drift: 0, ..Faults::ALL },
    required_settings: &[
        (param::refute.key, &[param::method.is(Method::Swim)]),
        (param::turns.key, &[param::method.is(Method::Swim), param::members.is(3)]),
    ],
    prologues: &[],
    clusters: &[
        &[],
        &[param::method.is(Method::Accrual)],
        &[param::method.is(Method::Swim)],
        &[param::method.is(Method::Swim), param::members.is(3)],
        &[param::method.is(Method::Swim), param::lifeguard.on()],
    ],
    command: |_, _| None,
    length: 5_000 * MS,
    gap: 250 * MS,
};
