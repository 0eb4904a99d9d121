//! The faults that a search may inject when looking for a violation.

use crate::multi_paxos::param;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::{cut, run_command};
use netsplit_sim::{Input, MS, Micros, RandomStream};

/// Paxos is safe under any crashes and network faults, as long as no node is Byzantine.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["server"],
    tolerated: |_| Faults::ALL,
    required_settings: &[
        // The client must retry while its first request can still be chosen.
        (param::once.key, &[param::client_timeout.ms(60), param::servers.is(3)]),
        (param::staged.key, &[param::servers.is(3), param::spares.is(2)]),
    ],
    prologues: &[(param::staged.key, halves)],
    clusters: &[&[], &[param::servers.is(3)], &[param::servers.is(3), param::clients.is(1)]],
    command,
    length: 5_000 * MS,
    gap: 100 * MS,
};

/// Starts a reconfiguration, then cuts off the old members before they learn of it.
fn halves(cast: &Participants, _: Faults) -> Vec<(Micros, Input)> {
    let servers = cast.with("server");
    let [first, old @ .., four, five] = &*servers else { return Vec::new() };
    let members = [first, four, five].map(|server| cast.name(*server)).join(",");
    vec![
        (50 * MS, run_command(*first, "timeout-now", &[])),
        (300 * MS, run_command(*first, "reconfigure", &[("members", &members)])),
        (345 * MS, cut(&[&[*first, *four, *five], old])),
    ]
}

/// Returns a random command: a client's read or write, a reconfiguration or a forced timeout.
fn command(cast: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let server = cast.random_with_role("server", rng)?;
    let to = cast.name(server);
    let value = rng.random_in_range(1, 999).to_string();
    Some(match (rng.random_in_range(0, 7), cast.random_with_role("client", rng)) {
        (0 | 1, Some(client)) => run_command(client, "read", &[("to", to), ("key", "x")]),
        (2..=5, Some(client)) => run_command(client, "write", &[("to", to), ("key", "x"), ("value", &value)]),
        (6, _) => {
            let chosen: Vec<_> =
                cast.with("server").into_iter().filter(|_| rng.random_in_range(0, 2) > 0).collect();
            let names: Vec<_> = chosen.into_iter().map(|server| cast.name(server)).collect();
            let members = if names.is_empty() { to.to_owned() } else { names.join(",") };
            run_command(server, "reconfigure", &[("members", &members)])
        }
        _ => run_command(server, "timeout-now", &[]),
    })
}
