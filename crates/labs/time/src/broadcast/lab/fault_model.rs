use super::inputs::say;
use crate::broadcast::{Order, param};
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_sim::{Input, MS, RandomStream, Setting, Sim};

const UNORDERED: Setting = param::order.is(Order::Unordered);
const FIFO: Setting = param::order.is(Order::Fifo);
const SEQUENCER: Setting = param::order.is(Order::Sequencer);
const AGREED: Setting = param::order.is(Order::Agreed);

pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["member"],
    tolerated,
    required_settings: &[(param::wait.key, &[AGREED])],
    prologues: &[],
    clusters: &[
        &[],
        &[SEQUENCER],
        &[AGREED],
        &[FIFO],
        &[UNORDERED],
        &[param::members.is(4)],
        &[AGREED, param::members.is(4)],
    ],
    command,
    length: 1_500 * MS,
    gap: 40 * MS,
};

/// Relaying makes up for a sender that never comes back, but agreed priorities need every node to restart.
fn tolerated(world: &dyn Sim) -> Faults {
    Faults { restart: param::order.is(Order::Agreed).holds_in(world), ..Faults::ALL }
}

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let member = participants.random_with_role("member", rng)?;
    Some(say(member, &format!("m{}", rng.random_in_range(1, 99))))
}
