//! The faults that a search may inject when looking for a violation.

use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_sim::{CommandCall, Input, MS, RandomStream};

/// Paxos is safe under any crashes and network faults, as long as no node is Byzantine.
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

/// Returns a command that makes a random proposer propose a random value.
fn command(cast: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let node = cast.random_with_role("proposer", rng)?;
    let value = format!("credit {}", rng.random_in_range(1, 99));
    Some(Input::Command { node, command: CommandCall::new("propose", &[("value", &value)]) })
}
