//! The snapshot that follows a fault, the main button, and the partitions that are worth trying.

use super::inputs::record;
use super::progress::{has_lost_marker, initiator, unfinished, yet_to_record};
use super::status::SERVICE;
use crate::snapshots::{Bank, param};
use netsplit_sim::{Ending, Live, LiveContext, MS, Micros, NodeId, Resizing, Split, Work};
use netsplit_text::t;

pub type World<'a> = LiveContext<'a, Bank>;

/// How long the old snapshot stays on the stage after a fault.
const CALM: Micros = 50 * MS;

pub const LIVE: Live<Bank> = Live {
    service: Some(SERVICE),
    work,
    // A bank that starts later can be joining the same snapshot, so the request goes on. That start is named by its
    // id, or the outcome would be held back, as in an election, while markers wait at a partition.
    endings: &[Ending::new(
        &["snapshot started"],
        &["snapshots.starts", "snapshot complete", "snapshot stuck"],
    )],
    work_interval: |world| (!world.config.by_hand).then_some(2 * CALM),
    ongoing_work: |world| {
        initiator(world).filter(|_| is_snapshot_due(world)).map(record).into_iter().collect()
    },
    times_each_request: true,
    splits,
    resizing: |_| Some(Resizing::by_new_run(param::banks.key)),
    ..Live::NONE
};

fn work(world: &World) -> Option<Work> {
    if world.config.by_hand {
        let bank = yet_to_record(world).into_iter().find(|bank| world.is_up(*bank))?;
        return Some(Work { label: t!("Record {bank}", bank = world.title(bank)), input: record(bank) });
    }
    let bank = initiator(world).or_else(|| world.running(()).next())?;
    Some(Work { label: t!("Take a snapshot").to_owned(), input: record(bank) })
}

/// Another bank steps in if Bank A is down, or is waiting for a marker that has been lost.
fn is_snapshot_due(world: &World) -> bool {
    match unfinished(world) {
        _ if world.config.by_hand => false,
        Some(_) => has_lost_marker(world),
        // This snapshot has already shown what the latest change does.
        None if world.monitors.finished_at > world.last_change_at => false,
        None => world.is_rerun_due(CALM) && (world.config.every == 0 || !world.is_up(NodeId(0))),
    }
}

fn splits(world: &World) -> Vec<Split> {
    let all = world.nodes.len();
    let mut splits = vec![world.isolation_of(NodeId(0))];
    splits.extend((all > 2).then(|| world.isolation_of(NodeId::from(all - 1))));
    splits.extend((all > 3).then(|| Split::new(t!("Split the nodes in half"), world.ids().take(all / 2))));
    splits
}
