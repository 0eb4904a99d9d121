//! The faults and commands that the search uses to try to break the store.

use crate::consistency::{Promise, param};
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_sim::{Input, MS, RandomStream};

/// The properties hold despite crashes, network faults and clock errors.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["server"],
    tolerated: |_| Faults::ALL,
    required_settings: &[
        (param::reads_in_turn.key, &[param::promise.is(Promise::Linearizable)]),
        (param::causes_first.key, &[param::promise.is(Promise::Causal)]),
        (param::latest_stays.key, &[param::promise.is(Promise::Eventual)]),
    ],
    prologues: &[],
    clusters: &[
        &[],
        &[param::promise.is(Promise::Linearizable)],
        &[param::promise.is(Promise::Causal)],
        &[param::promise.is(Promise::Eventual)],
        &[param::servers.is(2), param::clients.is(2)],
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
