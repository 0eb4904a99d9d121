//! The faults and commands that the search uses to try to break the protocol.

use crate::zab::param;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// Zab's properties hold under any crashes and network partitions, but not under Byzantine faults.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["server"],
    tolerated: |_| Faults::ALL,
    required_settings: &[
        // A leader must be able to crash before its followers have received its history.
        (param::synchronize.key, &[param::servers.is(3), param::settle.ms(0), param::timeout_min.ms(100)]),
        // A deposed leader must keep acting as leader until its successor has committed a transaction.
        (param::confirm_sync.key, &[param::servers.is(3), param::sync.on(), param::timeout_max.ms(900)]),
    ],
    prologues: &[],
    clusters: &[
        &[],
        &[param::servers.is(3)],
        &[param::servers.is(3), param::clients.is(1)],
        &[param::servers.is(3), param::sync.on()],
    ],
    command,
    length: 5_000 * MS,
    gap: 100 * MS,
};

/// Generates a random command: a client's read or write, or a forced timeout on a server.
fn command(cast: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let server = cast.random_with_role("server", rng)?;
    let to = cast.name(server);
    let value = rng.random_in_range(1, 999).to_string();
    Some(match (rng.random_in_range(0, 5), cast.random_with_role("client", rng)) {
        (0, Some(client)) => run_command(client, "read", &[("to", to), ("key", "x")]),
        (1..=4, Some(client)) => run_command(client, "write", &[("to", to), ("key", "x"), ("value", &value)]),
        _ => run_command(server, "timeout-now", &[]),
    })
}
