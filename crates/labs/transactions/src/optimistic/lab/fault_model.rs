use super::inputs::{order, read};
use crate::optimistic::param;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_sim::{Input, MS, RandomStream};

/// Clocks only decide when a lock is cleaned up, so no clock fault can make a transaction unsafe.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["client", "shard", "oracle"],
    tolerated: |_| Faults::ALL,
    required_settings: &[],
    prologues: &[],
    clusters: &[
        &[],
        &[param::clients.is(3), param::lifetime.ms(40)],
        &[param::clients.is(3)],
        &[param::pessimistic.on()],
    ],
    command,
    length: 2_000 * MS,
    gap: 60 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let client = participants.random_with_role("client", rng)?;
    let row = participants.random_with_role("shard", rng)?;
    let name = ["transfer", "withdraw", "deposit"].get(rng.random_in_range(0, 3) as usize);
    Some(name.map_or_else(|| read(client), |name| order(client, name, row, 1)))
}
