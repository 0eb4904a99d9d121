//! The faults and commands that the search uses to try to break the protocol.

use crate::primary_backup::param;
use crate::primary_backup::parameters::Synchrony;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// No crash or network fault loses an acknowledged write. Byzantine faults aren't tolerated.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["server"],
    tolerated: |_| Faults::ALL,
    required_settings: &[],
    prologues: &[],
    clusters: &[&[], &[param::copies.is(Synchrony::AllBackups)], &[param::servers.is(5)]],
    command,
    length: 5_000 * MS,
    gap: 100 * MS,
};

/// Picks a random command: either a switchover or a client's request.
fn command(cast: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let server = cast.random_with_role("server", rng)?;
    let to = cast.name(server);
    let value = rng.random_in_range(1, 999).to_string();
    Some(match (rng.random_in_range(0, 7), cast.random_with_role("client", rng)) {
        (0, Some(client)) => run_command(client, "read", &[("to", to), ("key", "x")]),
        (1..=5, Some(client)) => run_command(client, "write", &[("to", to), ("key", "x"), ("value", &value)]),
        _ => run_command(server, "take-over", &[]),
    })
}
