//! Tests the status against what becomes of new transactions.

use crate::status::{Experience, StatusTrial, after_scene, apply, assert_status, run_for, work_for};
use netsplit_kit::script::{kill, run_command};
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{Health, MS, NodeId, Setting, Sim};
use netsplit_transactions::spanner::{CLIENTS, SHARDS, param};

const QUIET: Setting = param::rate.per_second(0);

/// Whether a transfer gets a commit timestamp.
fn is_served(world: &mut dyn Sim, client: NodeId) -> bool {
    let timestamp = |world: &dyn Sim| {
        let mut fields = world.inspect_node(client).fields.into_iter();
        fields.find(|field| field.name == "last timestamp").map(|field| field.value)
    };
    let before = timestamp(world);
    apply(world, &run_command(client, "transfer", &[("account", "y"), ("amount", "1")]));
    run_for(world, 2_000 * MS);
    timestamp(world) != before
}

fn judge(world: &mut dyn Sim) -> Experience {
    run_for(world, 3_000 * MS);
    let clients = world.frame().nodes.into_iter().filter(|it| it.kind == "client" && it.health == Health::Up);
    let (served, unserved): (Vec<_>, Vec<_>) =
        clients.map(|it| it.id).partition(|client| is_served(&mut *world.fork(), *client));
    Experience { served: served.into(), unserved: unserved.into(), was_finished: false }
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
    for _ in 0..500 {
        work_for(world, 13 * MS);
        assert_status(world, Working, "Available.");
    }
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
