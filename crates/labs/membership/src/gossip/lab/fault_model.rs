//! The faults and commands that the search uses to try to break gossip.

use crate::gossip::param;
use crate::gossip::parameters::{Mode, Spread};
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_sim::{CommandCall, Input, MS, RandomStream, Sim};

/// Gossip's properties are weak, but they hold under any fault except wrong clocks (§1.1).
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["node"],
    tolerated,
    required_settings: &[
        // With pull, a node that is never picked still gets the update.
        (param::choose_all.key, &[param::spread.is(Spread::AntiEntropy), param::mode.is(Mode::Push)]),
        (param::removed_is_final.key, &[param::spread.is(Spread::RumourMongering)]),
    ],
    prologues: &[],
    clusters: &[
        &[param::nodes.is(10)],
        &[param::nodes.is(10), param::spread.is(Spread::Both)],
        &[param::nodes.is(10), param::spread.is(Spread::AntiEntropy)],
    ],
    command,
    length: 3_000 * MS,
    gap: 150 * MS,
};

fn tolerated(_: &dyn Sim) -> Faults {
    Faults { offset: 0, drift: 0, slight_drift: false, ..Faults::ALL }
}

/// Generates a random command that updates or deletes the item.
fn command(cast: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let node = cast.random_with_role("node", rng)?;
    let name = if rng.random_in_range(0, 2) == 0 { "delete" } else { "tell" };
    Some(Input::Command { node, command: CommandCall::new(name, &[]) })
}
