//! The faults that a search may inject when looking for a violation.

use crate::proof_of_work::byzantine::{BYZANTINE_FAULTS, IDLE, THIEF};
use crate::proof_of_work::param;
use netsplit_kit::lab::{FaultModel, Faults, Participants, Prologue};
use netsplit_kit::script::{byzantine, run_command};
use netsplit_sim::{ByzantineFault, Input, MS, Micros, NodeId, RandomStream};

const M1: NodeId = NodeId(1);
/// Sets m1's clock a minute ahead.
const A_MINUTE_AHEAD: Input = Input::Skew { node: M1, offset: 60_000_000, drift: 0 };

/// The chain tolerates miner crashes and lost messages, but not partitions: a long partition produces two
/// chains.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["miner"],
    tolerated: |_| Faults { cut: false, ..Faults::ALL },
    required_settings: &[],
    prologues: &[
        (param::work.key, WITHOUT_WORK),
        (param::check.key, A_THIEF),
        (param::timestamps.key, A_WRONG_CLOCK),
    ],
    // A lower hash rate speeds up the search and changes nothing else.
    clusters: &[&[param::rate.is(8)], &[param::rate.is(8), param::miners.is(3)]],
    command,
    length: 8_000 * MS,
    gap: 400 * MS,
};

const WITHOUT_WORK: Prologue = |cast, _| lying(cast, &IDLE);
const A_THIEF: Prologue = |cast, _| lying(cast, &THIEF);
const A_WRONG_CLOCK: Prologue = |_, _| vec![(0, A_MINUTE_AHEAD)];

fn lying(cast: &Participants, kind: &ByzantineFault) -> Vec<(Micros, Input)> {
    cast.with("miner").first().map(|node| (0, byzantine(*node, kind, BYZANTINE_FAULTS))).into_iter().collect()
}

fn command(cast: &Participants, rng: &mut RandomStream) -> Option<Input> {
    Some(run_command(cast.random_with_role("miner", rng)?, "pay", &[]))
}
