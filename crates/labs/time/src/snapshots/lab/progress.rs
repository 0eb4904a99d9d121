//! Whether the current snapshot, or a later one, is going to finish.

use super::inputs::record;
use super::live::World;
use crate::snapshots::Bank;
use crate::snapshots::cut::Snapshot;
use netsplit_kit::forecast::eventually;
use netsplit_kit::reach::{is_responsive, loses_everything};
use netsplit_kit::remedy::after;
use netsplit_sim::{MS, NodeId};

pub fn unfinished<'a>(world: &World<'a>) -> Option<&'a Snapshot> {
    world.monitors.current(world.config).filter(|snapshot| !snapshot.is_complete())
}

/// Returns the banks that are missing from the unfinished cut, or else from the next one.
pub fn yet_to_record(world: &World) -> Vec<NodeId> {
    world.ids().filter(|bank| unfinished(world).is_none_or(|cut| cut.parts[bank.index()].is_none())).collect()
}

/// Returns the first bank that is free to start a snapshot.
pub fn initiator(world: &World) -> Option<NodeId> {
    world.ids().find(|bank| is_responsive(world, *bank) && !world.node(*bank).disk.is_recording())
}

/// Whether every channel is going to carry a marker. FIFO channels ignore the loss setting.
fn can_markers_spread(world: &World) -> bool {
    world.config.pass_on
        && world.network.cuts.is_empty()
        && (world.config.fifo || !loses_everything(world.network))
        && world.ids().all(|bank| is_responsive(world, bank))
}

/// Runs `future` until a snapshot with at least this number is complete, and returns whether one is.
fn completes(future: &mut netsplit_sim::World<Bank>, number: u32) -> bool {
    let horizon = 4 * future.live_context().network.config.delay_max + 500 * MS;
    eventually(future, horizon, |future| {
        future.live_context().monitors.finished().is_some_and(|snapshot| snapshot.number >= number)
    })
}

/// Whether the snapshots have stopped, although new markers could spread.
pub fn has_lost_marker(world: &World) -> bool {
    can_markers_spread(world)
        && unfinished(world).is_some_and(|it| !completes(&mut world.future(), it.number))
}

/// Whether snapshots finish without a repair, if the banks that are free start new ones.
pub fn can_finish(world: &World) -> bool {
    if !can_markers_spread(world) {
        return false;
    }
    let Some(snapshot) = unfinished(world) else { return true };
    let mut future = world.future();
    for _ in 0..=world.nodes.len() {
        if completes(&mut future, snapshot.number) {
            return true;
        }
        let Some(bank) = initiator(&future.live_context()) else { break };
        future = after(&future.live_context(), &[record(bank)]);
    }
    false
}
