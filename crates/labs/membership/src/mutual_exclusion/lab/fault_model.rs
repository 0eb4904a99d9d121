//! The faults that the search injects.

use super::scenes::{COORDINATOR, LAMPORT, MAEKAWA, TOKEN_RING, delegate, print};
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_sim::{Input, MS, RandomStream};

/// The algorithms tolerate any delay, but neither crashes nor lost messages. Only reliable channels turn a
/// partition into a mere delay.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["process"],
    tolerated: |world| {
        let is_reliable = world.setting("fifo") == Some(1);
        Faults { crash: false, restart: false, cut: is_reliable, network: is_reliable, ..Faults::ALL }
    },
    required_settings: &[
        ("tie_break", &[RICART_AGRAWALA]),
        ("clocks", &[RICART_AGRAWALA]),
        ("fifo", &[LAMPORT, ("delay_min", 1_000)]),
        ("relinquish", &[MAEKAWA]),
    ],
    prologues: &[],
    clusters: &[
        &[],
        &[COORDINATOR],
        &[TOKEN_RING],
        &[LAMPORT],
        &[MAEKAWA],
        &[MAEKAWA, ("processes", 5), ("pause", 100_000)],
        &[MAEKAWA, ("processes", 7), ("delay_min", 1_000)],
    ],
    command,
    length: 1_500 * MS,
    gap: 30 * MS,
};

const RICART_AGRAWALA: (&str, i64) = ("algorithm", crate::mutual_exclusion::Algorithm::RicartAgrawala as i64);

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let process = participants.random_with_role("process", rng)?;
    let other = participants.random_with_role("process", rng)?;
    Some(if other == process || rng.random_in_range(0, 1) == 0 {
        print(process)
    } else {
        delegate(process, other)
    })
}
