use super::scenes::{add, checkpoint};
use crate::streams::input::END;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_sim::{Input, MS, RandomStream};

pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["source", "operator", "sink"],
    tolerated: |_| Faults::ALL,
    required_settings: &[],
    prologues: &[],
    clusters: &[&[], &[("order", 1), ("pace", 20_000), ("every", 30_000)], &[("lag", 3), ("every", 400_000)]],
    command,
    length: 1_000 * MS,
    gap: 50 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let source = participants.random_with_role("source", rng)?;
    let (value, time) = (rng.random_in_range(1, 9) as u32, rng.random_in_range(0, u64::from(END) - 1) as u8);
    Some(if rng.random_in_range(0, 2) == 0 { checkpoint() } else { add(source, value, time) })
}
