use crate::acid::{Level, param};
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// Connections lose messages only by breaking, and the database doesn't depend on clocks.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["database", "client"],
    tolerated: |_| Faults { network: false, offset: 0, drift: 0, ..Faults::ALL },
    // Write conflicts at commit only arise under snapshot isolation.
    required_settings: &[(param::first_committer.key, &[param::isolation.is(Level::Snapshot)])],
    prologues: &[],
    clusters: &[&[], &[param::clients.is(3)]],
    command,
    length: 4_000 * MS,
    gap: 60 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let client = participants.random_with_role("client", rng)?;
    let row = ["alice", "bob", "carol"][rng.random_in_range(0, 2) as usize];
    let amount = (rng.random_in_range(0, 30) as i64 * 10 - 150).to_string();
    Some(match rng.random_in_range(0, 10) {
        0 => run_command(client, "read", &[("row", row)]),
        1 => run_command(client, "fetch", &[("row", row)]),
        2 => run_command(client, "sum", &[]),
        3..=5 => run_command(client, "add", &[("row", row), ("more", &amount)]),
        6 => run_command(client, "write", &[("row", row), ("value", "70")]),
        7 => run_command(client, "abort", &[]),
        8 => run_command(client, "lock", &[("row", row)]),
        _ => run_command(client, "commit", &[]),
    })
}
