//! The faults that a search may inject when looking for a violation of PBFT's properties.

use crate::pbft::byzantine::{BYZANTINE_FAULTS, TWO_REQUESTS};
use crate::pbft::param;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::{byzantine, run_command};
use netsplit_sim::{ByzantineFault, Input, MS, NodeId, RandomStream, Sim};

/// PBFT is safe with up to f Byzantine replicas and any network faults.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["replica"],
    tolerated,
    required_settings: &[],
    prologues: &[],
    clusters: &[],
    command,
    length: 5_000 * MS,
    gap: 100 * MS,
};

fn tolerated(world: &dyn Sim) -> Faults {
    Faults { byzantine_nodes: param::f.value_in(world) as u16, ..Faults::ALL }
}

/// Returns a random input: a client sends a request or turns Byzantine, or a replica times out. Faulty
/// clients don't count towards f.
fn command(cast: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let replica = cast.random_with_role("replica", rng)?;
    let client = cast.random_with_role("client", rng)?;
    let to = cast.name(replica);
    let value = rng.random_in_range(1, 999).to_string();
    Some(match rng.random_in_range(0, 8) {
        0 | 1 => run_command(client, "read", &[("to", to), ("key", "x")]),
        2..=5 => run_command(client, "write", &[("to", to), ("key", "x"), ("value", &value)]),
        6 => lie(client, &TWO_REQUESTS),
        _ => run_command(replica, "timeout-now", &[]),
    })
}

/// Returns an input that gives `node` the Byzantine fault `way`.
fn lie(node: NodeId, way: &ByzantineFault) -> Input {
    byzantine(node, way, BYZANTINE_FAULTS)
}
