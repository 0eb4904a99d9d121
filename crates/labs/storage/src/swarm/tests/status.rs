//! Tests the swarm's status, and the new file that follows a fault.

use crate::status::{Experience, StatusTrial, after_scene, apply, assert_status, run_for, work_for};
use netsplit_kit::script::kill;
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Working};
use netsplit_sim::{Health, MS, NodeId, NodeSet, Setting, Sim};
use netsplit_storage::swarm::{PieceOrder, SEED, param};
use netsplit_test_support::inspect::field_value;

const THREE: Setting = param::peers.is(3);

/// Returns the running peers whose inspector shows the same text as the seed's, and the other running peers.
fn census(world: &dyn Sim) -> (NodeSet, NodeSet) {
    let text = |node| field_value(world, node, "text");
    let running = world.frame().nodes.into_iter().skip(1).filter(|node| node.health == Health::Up);
    let (with, without): (Vec<_>, Vec<_>) =
        running.map(|node| node.id).partition(|node| text(*node) == text(SEED));
    (with.into(), without.into())
}

fn judge(world: &mut dyn Sim) -> Experience {
    let was_finished = census(world).1.is_empty();
    run_for(world, 25_000 * MS);
    let (served, unserved) = census(world);
    Experience { served, unserved, was_finished }
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[THREE, param::together.off()],
        &[THREE, param::riders.is(1), param::order.is(PieceOrder::Random)],
        &[THREE, param::tit_for_tat.off(), param::order.is(PieceOrder::InOrder)],
        &[THREE, param::again.off(), param::check.off()],
        &[THREE, param::pieces.is(2), param::slots.is(1)],
    ],
    gap: 1_200 * MS,
    judge,
    states: &[Working, Partial, Blocked, Finished],
    can_depend_on_luck: |_| false,
};

#[test]
fn the_status_names_what_holds_a_download_up() {
    assert_status(&*after_scene("swarm", "too-early"), Blocked, "No reachable uploader has piece");
    assert_status(&*after_scene("swarm", "waits-for-ever-bug"), Partial, "Repeat requests");
}

#[test]
fn one_new_file_follows_a_late_fault() {
    let world = &mut *after_scene("swarm", "spreads");
    apply(world, &kill(NodeId(1)));
    assert_status(world, Finished, "Peer 1 is down. Next,");
    work_for(world, 1_300 * MS);
    assert_status(world, Working, "depend on the seed");
    work_for(world, 10_000 * MS);
    assert_status(world, Finished, "whole file");
}
