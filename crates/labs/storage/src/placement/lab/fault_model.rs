use crate::placement::{Scheme, param};
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream};

/// No key is lost under any combination of crashes and network faults.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["node", "keeper"],
    tolerated: |_| Faults::ALL,
    required_settings: &[],
    prologues: &[],
    clusters: &[
        &[],
        &[param::way.is(Scheme::Modulo)],
        &[param::way.is(Scheme::Rendezvous), param::nodes.is(3)],
        &[param::way.is(Scheme::Crush)],
        &[param::replicas.is(3)],
        &[param::way.is(Scheme::Crush), param::replicas.is(2)],
    ],
    command,
    length: 3_000 * MS,
    gap: 150 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let node = participants.random_with_role("node", rng)?;
    let command = match rng.random_in_range(0, 4) {
        0 => "take-out",
        1 => "double",
        2 => "take-in",
        _ => {
            let client = participants.random_with_role("client", rng)?;
            let key = format!("k{}", rng.random_in_range(1, 40));
            return Some(run_command(client, "read", &[("key", &key)]));
        }
    };
    let keeper = *participants.with("keeper").first()?;
    Some(run_command(keeper, command, &[("node", participants.name(node))]))
}
