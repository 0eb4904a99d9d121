use super::inputs::record;
use crate::snapshots::param;
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, RandomStream, Sim};

pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["bank"],
    tolerated,
    required_settings: &[],
    prologues: &[],
    clusters: &[&[], &[param::banks.is(2)], &[param::banks.is(4)]],
    command,
    length: 1_500 * MS,
    gap: 40 * MS,
};

/// The paper allows any finite delay, but no crash and no lost message (§2). Only the simulator's FIFO channels
/// keep their messages through network faults, so without them those faults would hide the effect of reordering.
fn tolerated(world: &dyn Sim) -> Faults {
    let is_reliable = param::fifo.on().holds_in(world);
    Faults { crash: false, restart: false, cut: is_reliable, network: is_reliable, ..Faults::ALL }
}

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let bank = participants.random_with_role("bank", rng)?;
    let other = participants.random_with_role("bank", rng)?;
    Some(if rng.random_in_range(0, 1) == 0 {
        record(bank)
    } else {
        run_command(bank, "pay", &[("to", participants.name(other))])
    })
}
