//! The elections that follow a fault, and the partitions that are worth trying.

use super::inputs::elect;
use super::leaders::{follows_highest, highest, is_agreed, is_electing, is_ring, ring_gap};
use super::picture::ascending;
use super::status::SERVICE;
use crate::elections::Process;
use netsplit_sim::{Ending, Input, Live, LiveContext, NodeId, Resizing, Split, Work};
use netsplit_text::t;

pub type World<'a> = LiveContext<'a, Process>;

pub const LIVE: Live<Process> = Live {
    service: Some(SERVICE),
    work,
    endings: &[Ending::new(
        &["election started"],
        &["all agree", "two leaders", "elections.still-divided", "election started"],
    )],
    work_interval: |world| Some(world.config.timeout),
    ongoing_work,
    splits,
    resizing: |_| Some(Resizing::by_new_run("processes")),
    ..Live::NONE
};

fn work(world: &World) -> Option<Work> {
    let starter = starter(world).or_else(|| highest(world))?;
    Some(Work { label: t!("Start an election").to_owned(), input: elect(starter) })
}

/// Returns the process whose election would do the most good.
fn starter(world: &World) -> Option<NodeId> {
    let mut idle = ascending(world).filter(|node| world.is_up(*node) && !is_electing(world, *node));
    if is_ring(world) && world.ids().any(|node| is_electing(world, node)) {
        // Participants would discard a low number.
        return idle.next_back();
    }
    idle.min_by_key(|node| follows_highest(world, *node))
}

/// Without heartbeats, no process notices a fault, so one of them is told to start an election.
pub fn ongoing_work(world: &World) -> Vec<Input> {
    let has_changed = world.is_rerun_due(world.config.timeout);
    let is_due = if is_ring(world) {
        has_changed || ring_gap(world).is_some() && is_agreed(world)
    } else {
        has_changed && !world.config.automatic && !is_agreed(world)
    };
    starter(world).filter(|_| is_due).map(elect).into_iter().collect()
}

fn splits(world: &World) -> Vec<Split> {
    let half = world.nodes.len() / 2;
    let halves = if is_ring(world) {
        Split::new(t!("Cut the ring in half"), world.config.ring().into_iter().take(half))
    } else {
        Split::new(t!("Cut off the lower half"), ascending(world).take(half))
    };
    let isolation = |node| {
        if is_ring(world) {
            return world.isolation_of(node);
        }
        // The higher processes are down. With them on its side, one line across the stairs isolates the node.
        let count = if ascending(world).next() == Some(node) { 1 } else { world.nodes.len() };
        let side = ascending(world).skip_while(|other| *other != node).take(count);
        Split::new(t!("Isolate {node}", node = world.title(node)), side)
    };
    std::iter::once(halves).chain(highest(world).map(isolation)).collect()
}
