//! How a search tries to break the protocol.

use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_sim::{CommandCall, Input, MS, RandomStream};

/// Paxos is safe whatever crashes and whatever the network does, as long as nobody lies.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["proposer", "acceptor", "learner"],
    tolerated: |_| Faults::ALL,
    required_settings: &[],
    prologues: &[],
    clusters: &[],
    command,
    length: 2_500 * MS,
    gap: 60 * MS,
};

/// A proposer wants something else.
fn command(cast: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let node = cast.random_with_role("proposer", rng)?;
    let value = format!("credit {}", rng.random_in_range(1, 99));
    Some(Input::Command { node, command: CommandCall::new("propose", &[("value", &value)]) })
}
