//! How a search tries to break the protocol.

use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_sim::{CommandCall, Input, MS, RandomStream};

/// Zab keeps its promises whatever crashes and whatever is cut off, as long as nobody lies.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["server"],
    tolerated: |_| Faults::ALL,
    required_settings: &[
        // A leader must be able to crash before its followers have its history.
        ("synchronize", &[("servers", 3), ("settle", 0), ("timeout_min", 100_000)]),
        // A deposed leader must stay in office until its successor has committed something.
        ("confirm_sync", &[("servers", 3), ("sync", 1), ("timeout_max", 900_000)]),
    ],
    prologues: &[],
    clusters: &[&[], &[("servers", 3)], &[("servers", 3), ("clients", 1)], &[("servers", 3), ("sync", 1)]],
    command,
    length: 5_000 * MS,
    gap: 100 * MS,
};

/// Somebody makes a server look for a leader, or a client asks one for something.
fn command(cast: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let server = cast.random_with_role("server", rng)?;
    let to = cast.name(server);
    let value = rng.random_in_range(1, 999).to_string();
    let (node, command) = match (rng.random_in_range(0, 5), cast.random_with_role("client", rng)) {
        (0, Some(client)) => (client, CommandCall::new("read", &[("to", to), ("key", "x")])),
        (1..=4, Some(client)) => {
            (client, CommandCall::new("write", &[("to", to), ("key", "x"), ("value", &value)]))
        }
        _ => (server, CommandCall::new("timeout-now", &[])),
    };
    Some(Input::Command { node, command })
}
