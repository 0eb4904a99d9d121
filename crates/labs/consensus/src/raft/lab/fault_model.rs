//! The faults that a search may inject when looking for a violation of Raft's properties.

use crate::raft::leases::HUNDRED_PERCENT;
use crate::raft::param;
use crate::raft::reads::ReadMode;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{CommandCall, Input, MS, Micros, NodeId, RandomStream, Sim};

/// Raft is safe under all non-Byzantine server and network faults (§2).
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["server"],
    tolerated,
    required_settings: &[
        // A new leader's no-op would be replicated along with the older entries, so an old entry would never
        // be counted on its own.
        (param::commit_own_term.key, &[param::noop.off()]),
        (param::joint_consensus.key, &[param::servers.is(3), param::spares.is(2)]),
        // The earlier leader couldn't be re-elected once other servers had received the new leader's no-op.
        (
            param::change_in_own_term.key,
            &[param::servers.is(4), param::spares.is(1), param::noop.off(), param::clients.is(0)],
        ),
        // Clock drift must stretch a lease by more than the time that an election and a write take.
        (
            param::lease_drift.key,
            &[
                param::reads.is(ReadMode::Lease),
                param::timeout_min.ms(1_000),
                param::timeout_max.ms(1_300),
                param::drift_bound.percent(100),
                param::servers.is(3),
                param::client_timeout.ms(200),
            ],
        ),
    ],
    prologues: &[(param::lease_drift.key, slow_leader), (param::vote_log_check.key, absent_server)],
    clusters: &[&[], &[param::servers.is(3)], &[param::servers.is(3), param::clients.is(1)]],
    command,
    length: 5_000 * MS,
    gap: 100 * MS,
};

/// Leases are the only part of the protocol that relies on clocks (dissertation, §6.4.1). With leases, clocks
/// must not jump, and may drift only within the bound.
fn tolerated(world: &dyn Sim) -> Faults {
    if !param::reads.is(ReadMode::Lease).holds_in(world) {
        return Faults::ALL;
    }
    // If one clock is slow and another is fast, each by a fraction d, then (1 + d) / (1 − d) must be at most
    // 1 + bound.
    let bound = param::drift_bound.value_in(world);
    Faults { offset: 0, drift: (1_000_000 * bound / (2 * HUNDRED_PERCENT + bound)) as u32, ..Faults::ALL }
}

/// Makes the server with the slowest clock the leader. Otherwise the other servers would time out first.
fn slow_leader(cast: &Participants, faults: Faults) -> Vec<(Micros, Input)> {
    let servers = cast.with("server");
    let Some(first) = servers.first().copied() else { return Vec::new() };
    let drift = faults.drift as i32;
    let clock =
        |node: NodeId| Input::Skew { node, offset: 0, drift: if node == first { -drift } else { drift } };
    let mut inputs: Vec<_> = servers.into_iter().map(|node| (0, clock(node))).collect();
    inputs.push((100 * MS, run_command(first, "timeout-now", &[])));
    inputs
}

/// Keeps one server down while the others commit, then has it start an election. Random faults expose the
/// missing check too, but often through a membership change, which is harder to follow.
fn absent_server(cast: &Participants, _: Faults) -> Vec<(Micros, Input)> {
    let Some(node) = cast.with("server").last().copied() else { return Vec::new() };
    let election = run_command(node, "timeout-now", &[]);
    vec![(0, Input::Crash(node)), (600 * MS, Input::Restart(node)), (600 * MS, election)]
}

/// Returns a random input: a client's read or write, or a command to a server.
fn command(cast: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let server = cast.random_with_role("server", rng)?;
    let client = cast.random_with_role("client", rng);
    let to = cast.name(server);
    let value = rng.random_in_range(1, 999).to_string();
    Some(match (rng.random_in_range(0, 5), client) {
        (0 | 1, Some(client)) => run_command(client, "read", &[("to", to), ("key", "x")]),
        (2..=4, Some(client)) => run_command(client, "write", &[("to", to), ("key", "x"), ("value", &value)]),
        _ => Input::Command { node: server, command: server_command(cast, rng) },
    })
}

fn server_command(cast: &Participants, rng: &mut RandomStream) -> CommandCall {
    let target = cast.random_with_role("server", rng).map_or_default(|server| cast.name(server).to_owned());
    match rng.random_in_range(0, 15) {
        0..=5 => CommandCall::new("timeout-now", &[]),
        6..=8 => CommandCall::new("transfer", &[("to", &target)]),
        9..=11 => CommandCall::new("add-server", &[("server", &target)]),
        12..=14 => CommandCall::new("remove-server", &[("server", &target)]),
        _ => {
            let chosen: Vec<_> =
                cast.with("server").into_iter().filter(|_| rng.random_in_range(0, 2) > 0).collect();
            let names: Vec<_> = chosen.into_iter().map(|server| cast.name(server)).collect();
            let members = if names.is_empty() { target } else { names.join(",") };
            CommandCall::new("reconfigure", &[("members", &members)])
        }
    }
}
