//! The faults and commands that the search uses to try to break the store.

use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_sim::{Input, MS, RandomStream};

/// The properties hold despite crashes, network faults and clock errors.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["server"],
    tolerated: |_| Faults::ALL,
    required_settings: &[
        ("reads_in_turn", &[("promise", 0)]),
        ("causes_first", &[("promise", 2)]),
        ("latest_stays", &[("promise", 3)]),
    ],
    prologues: &[],
    clusters: &[
        &[],
        &[("promise", 0)],
        &[("promise", 2)],
        &[("promise", 3)],
        &[("servers", 2), ("clients", 2)],
    ],
    command,
    length: 5_000 * MS,
    gap: 100 * MS,
};

/// Generates a random read or write that names no server, so that the *Sticky sessions* rule decides where it
/// goes.
fn command(cast: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let mut request = cast.request(2, rng)?;
    if let Input::Command { command, .. } = &mut request {
        command.args.retain(|(name, _)| name != "to");
    }
    Some(request)
}
