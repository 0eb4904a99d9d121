//! Tests the status against what becomes of new transactions.

use crate::status::{
    Experience, StatusTrial, after_scene, apply, assert_status, assert_status_lasts, run_for, running,
    work_for,
};
use netsplit_kit::script::{kill, run_command};
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{MS, NodeId, Setting, Sim};
use netsplit_test_support::inspect::field_value;
use netsplit_transactions::spanner::{CLIENTS, SHARDS, param};

const QUIET: Setting = param::rate.per_second(0);

/// Whether a transfer gets a commit timestamp.
fn is_served(world: &mut dyn Sim, client: NodeId) -> bool {
    let timestamp = |world: &dyn Sim| field_value(world, client, "last timestamp");
    let before = timestamp(world);
    apply(world, &run_command(client, "transfer", &[("account", "y"), ("amount", "1")]));
    run_for(world, 2_000 * MS);
    timestamp(world) != before
}

fn judge(world: &mut dyn Sim) -> Experience {
    run_for(world, 3_000 * MS);
    Experience::of(running(world, "client"), |client| is_served(&mut *world.fork(), *client))
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[QUIET],
        &[QUIET, param::epsilon.ms(30), param::poll.ms(400)],
        &[QUIET, param::wound_wait.off()],
        &[QUIET, param::commit_wait.off()],
        &[QUIET, param::uncertainty.off(), param::safe_time.off()],
    ],
    gap: 450 * MS,
    judge,
    states: &[Working, Partial, Blocked],
    can_depend_on_luck: |_| false,
};

#[test]
fn ongoing_work_never_changes_the_state() {
    let world = &mut *after_scene("spanner", "safe-time");
    assert_status_lasts(world, Working, "Available.", 500, 13 * MS);
    assert_eq!(world.violation_count(), 0);
}

#[test]
fn the_commit_wait_grows_without_the_time_master() {
    let world = &mut *after_scene("spanner", "master-down");
    assert_status(world, Partial, "24 ms");
    work_for(world, 10_000 * MS);
    assert_status(world, Partial, "28 ms");
}

#[test]
fn a_prepared_participant_waits_for_its_coordinator() {
    let world = &mut *after_scene("spanner", "safe-time");
    apply(world, &run_command(CLIENTS[0], "transfer", &[]));
    run_for(world, 15 * MS);
    apply(world, &kill(SHARDS[0]));
    assert_status(world, Blocked, "y stays locked");
}

#[test]
fn wound_wait_ends_a_deadlock() {
    let world = &mut *after_scene("spanner", "deadlock-bug");
    assert_status(world, Blocked, "Deadlock.");
    let remedy = world.status().expect("the lab has a status").remedy;
    apply(world, &remedy[0]);
    assert!(judge(world).unserved.is_empty());
}
