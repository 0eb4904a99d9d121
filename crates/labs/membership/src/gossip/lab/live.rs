//! The update that follows each fault, and the partitions that are worth trying.

use super::reach::{Reach, has_expired};
use super::status::status;
use crate::gossip::{Gossip, param};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, Live, LiveContext, NodeId, Resizing, Split, Work};
use netsplit_text::t;
use std::cmp::Reverse;

pub type World<'a> = LiveContext<'a, Gossip>;

/// For this many cycles, the status says what a fault means for the old update. Then a new one is made.
const QUIET_CYCLES: u64 = 3;

pub const LIVE: Live<Gossip> = Live {
    status: |world| Some(status(world)),
    work: |world| Some(Work { label: t!("Make an update").to_owned(), input: new_update(world)? }),
    work_interval: |world| Some(world.config.period),
    ongoing_work: |world| is_update_due(world).then(|| new_update(world)).flatten().into_iter().collect(),
    splits,
    resizing: |_| Some(Resizing::by_new_run(param::nodes.key)),
    ..Live::NONE
};

/// Returns the first of the best-informed nodes, because its next update wins even if its clock is behind.
fn origin(world: &World) -> Option<NodeId> {
    let able = world.ids().filter(|node| world.is_up(*node) && !world.is_disk_stalled(*node));
    able.min_by_key(|node| Reverse(world.node(*node).disk.update()))
}

pub fn new_update(world: &World) -> Option<Input> {
    Some(run_command(origin(world)?, "tell", &[]))
}

/// An update is due if the faults have changed since the last one began, and that one can get no further.
fn is_update_due(world: &World) -> bool {
    let (epidemic, period) = (&world.monitors.epidemic, world.config.period);
    let began = world.last_command_at.max(epidemic.update.map(|_| epidemic.began));
    let Some(changed) = world.last_change_at.filter(|at| Some(*at) > began) else { return false };
    let last_arrival = (epidemic.began / period + u64::from(epidemic.last)) * period;
    // A new update would hide whether a deleted item comes back.
    if world.now < changed.max(last_arrival) + QUIET_CYCLES * period || has_expired(world) {
        return false;
    }
    // An update that went on to reach every node has already shown what the change does.
    let has_shown_it = changed < last_arrival && epidemic.counts.susceptible == 0;
    !has_shown_it && Reach::of(world).waiting.is_empty()
}

fn splits(world: &World) -> Vec<Split> {
    let all = world.nodes.len();
    let last = |count: usize| world.ids().skip(all - count).collect();
    let mut splits = vec![
        Split { label: t!("Split the nodes in half").to_owned(), side: last(all / 2) },
        Split { label: t!("Cut off a small group").to_owned(), side: last(all / 5) },
    ];
    splits.extend(origin(world).map(|node| Split {
        label: t!("Isolate {node}", node = world.title(node)),
        side: vec![node].into(),
    }));
    splits
}
