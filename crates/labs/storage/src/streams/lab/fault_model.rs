use super::inputs::{add, checkpoint};
use crate::streams::input::END;
use crate::streams::param;
use crate::streams::parameters::Order;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_sim::{Input, MS, RandomStream};

pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["source", "operator", "sink"],
    tolerated: |_| Faults::ALL,
    required_settings: &[],
    prologues: &[],
    clusters: &[
        &[],
        &[param::order.is(Order::Reversed), param::pace.ms(20), param::every.ms(30)],
        &[param::lag.is(3), param::every.ms(400)],
    ],
    command,
    length: 1_000 * MS,
    gap: 50 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let source = participants.random_with_role("source", rng)?;
    let value = rng.random_in_range(1, 9) as u32;
    let time = rng.random_in_range(0, u64::from(END) - 1) as u32;
    Some(if rng.random_in_range(0, 2) == 0 { checkpoint() } else { add(source, value, time) })
}
