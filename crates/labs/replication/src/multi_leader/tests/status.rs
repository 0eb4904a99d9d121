//! Tests the status and the ongoing work.

use crate::status::{
    Experience, StatusTrial, after_scene, apply, ask_every_client, assert_diverges_and_converges,
    assert_status, work_for,
};
use netsplit_kit::conflicts::Conflicts;
use netsplit_kit::script::{cut, kill, run_command};
use netsplit_replication::multi_leader::{Topology, param};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{MS, NodeId, Setting, Sim};

const QUIET: Setting = param::rate.per_second(0);

fn judge(world: &mut dyn Sim) -> Experience {
    ask_every_client(
        world,
        |client| run_command(client, "write", &[("key", "z"), ("value", "0")]),
        8_000 * MS,
    )
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[QUIET],
        &[QUIET, param::servers.is(2)],
        &[QUIET, param::links.is(Topology::Ring)],
        &[QUIET, param::conflicts.is(Conflicts::KeepBoth), param::repair.off()],
        &[QUIET, param::conflicts.is(Conflicts::Merge), param::clients.is(3)],
    ],
    gap: 500 * MS,
    judge,
    states: &[Working, Partial, Blocked],
    can_depend_on_luck: |_| false,
};

#[test]
fn a_partition_makes_replicas_diverge_until_they_have_caught_up() {
    let world = &mut *after_scene("multi-leader", "near");
    assert_diverges_and_converges(world, &cut(&[&[0, 3].map(NodeId), &[1, 2, 4].map(NodeId)]));
}

#[test]
fn writes_that_only_a_crashed_leader_has_are_reported() {
    let world = &mut *after_scene("multi-leader", "near");
    apply(world, &cut(&[&[0].map(NodeId), &[1, 2].map(NodeId)]));
    work_for(world, 1_500 * MS);
    apply(world, &kill(NodeId(0)));
    assert_status(world, Recovering, "Ann will");
    work_for(world, 1_500 * MS);
    assert_status(world, Partial, "haven't reached a running leader. Restart Europe.");
}

#[test]
fn a_fire_has_no_remedy() {
    let world = &mut *after_scene("multi-leader", "fire");
    assert_status(world, Partial, "new run");
}

#[test]
fn a_failover_does_not_hide_a_partition() {
    let world = &mut *after_scene("multi-leader", "near");
    apply(world, &cut(&[&[NodeId(0)], &[1, 2, 3, 4].map(NodeId)]));
    assert_status(world, Partial, "Europe can't sync");
}

#[test]
fn the_remedy_restarts_the_leader_with_the_newest_writes() {
    let world = &mut *after_scene("multi-leader", "near");
    for leader in [0, 2, 1] {
        work_for(world, 3_000 * MS);
        apply(world, &kill(NodeId(leader)));
    }
    assert_status(world, Blocked, "Restart America.");
}
