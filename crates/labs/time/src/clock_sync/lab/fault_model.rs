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
        liars: liars(world),
        ..Faults::ALL
    },
    required_settings: &[("majority", &[("method", 1)])],
    prologues: &[],
    clusters: &[
        &[],
        &[("computers", 1)],
        &[("method", 1), ("computers", 1)],
        &[("method", 2)],
        &[("samples", 8)],
    ],
    command: |participants: &Participants, rng: &mut RandomStream| -> Option<Input> {
        let command = if rng.random_in_range(0, 2) == 0 { "job" } else { "ask" };
        Some(run_command(participants.random_with_role("computer", rng)?, command, &[]))
    },
    length: 4_000 * MS,
    gap: 100 * MS,
};

fn liars(world: &dyn Sim) -> u16 {
    let of = |key| world.setting(key).unwrap_or_default();
    if of("method") == 1 { (of("sources").max(1) as u16 - 1) / 2 } else { 0 }
}
