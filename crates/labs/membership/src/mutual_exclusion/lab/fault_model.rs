use super::inputs::{delegate, print};
use crate::mutual_exclusion::{Algorithm, param};
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_sim::{Input, MS, RandomStream, Setting};

const COORDINATOR: Setting = param::algorithm.is(Algorithm::Coordinator);
const TOKEN_RING: Setting = param::algorithm.is(Algorithm::TokenRing);
const LAMPORT: Setting = param::algorithm.is(Algorithm::Lamport);
const MAEKAWA: Setting = param::algorithm.is(Algorithm::Maekawa);

/// The algorithms tolerate any delay, but neither crashes nor lost messages. Only reliable channels turn a
/// partition into a mere delay.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["process"],
    tolerated: |world| {
        let is_reliable = param::fifo.on().holds_in(world);
        Faults { crash: false, restart: false, cut: is_reliable, network: is_reliable, ..Faults::ALL }
    },
    required_settings: &[
        (param::tie_break.key, &[RICART_AGRAWALA]),
        (param::clocks.key, &[RICART_AGRAWALA]),
        (param::fifo.key, &[LAMPORT, param::delay_min.ms(1)]),
        (param::relinquish.key, &[MAEKAWA]),
    ],
    prologues: &[],
    clusters: &[
        &[],
        &[COORDINATOR],
        &[TOKEN_RING],
        &[LAMPORT],
        &[MAEKAWA],
        &[MAEKAWA, param::processes.is(5), param::pause.ms(100)],
        &[MAEKAWA, param::processes.is(7), param::delay_min.ms(1)],
    ],
    command,
    length: 1_500 * MS,
    gap: 30 * MS,
};

const RICART_AGRAWALA: Setting = param::algorithm.is(Algorithm::RicartAgrawala);

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let process = participants.random_with_role("process", rng)?;
    let other = participants.random_with_role("process", rng)?;
    Some(if other == process || rng.random_in_range(0, 1) == 0 {
        print(process)
    } else {
        delegate(process, other)
    })
}
