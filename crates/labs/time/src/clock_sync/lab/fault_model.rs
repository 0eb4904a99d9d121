use crate::clock_sync::{Method, param};
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream, Sim};

/// Clock faults are excluded, because they would invalidate the computed error bounds. Fewer than half of the
/// time servers can be faulty.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["computer", "time server"],
    tolerated: |world| Faults {
        offset: 0,
        drift: 0,
        slight_drift: false,
        byzantine_nodes: byzantine_nodes(world),
        ..Faults::ALL
    },
    required_settings: &[(param::majority.key, &[param::method.is(Method::Ntp)])],
    prologues: &[],
    clusters: &[
        &[],
        &[param::computers.is(1)],
        &[param::method.is(Method::Ntp), param::computers.is(1)],
        &[param::method.is(Method::Berkeley)],
        &[param::samples.is(8)],
    ],
    command: |participants: &Participants, rng: &mut RandomStream| -> Option<Input> {
        let command = if rng.random_in_range(0, 2) == 0 { "job" } else { "ask" };
        Some(run_command(participants.random_with_role("computer", rng)?, command, &[]))
    },
    length: 4_000 * MS,
    gap: 100 * MS,
};

fn byzantine_nodes(world: &dyn Sim) -> u16 {
    if param::method.is(Method::Ntp).holds_in(world) {
        (param::sources.value_in(world).max(1) as u16 - 1) / 2
    } else {
        0
    }
}
