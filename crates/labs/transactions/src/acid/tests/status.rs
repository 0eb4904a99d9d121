//! Tests the status against what becomes of new transactions.

use crate::status::{
    Experience, StatusTrial, after_scene, apply, assert_status, assert_status_lasts, run_for, running,
    work_for,
};
use netsplit_kit::script::{kill, run_command};
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{Input, MS, NodeId, Setting, Sim};
use netsplit_test_support::inspect::has_succeeded;
use netsplit_transactions::acid::parameters::Dataset;
use netsplit_transactions::acid::{Level, param};

const QUIET: Setting = param::rate.per_second(0);

/// Whether a client can write both rows and commit, in one of three attempts.
fn is_served(world: &mut dyn Sim, client: NodeId) -> bool {
    let first = world.client_operations().len();
    (0..3).any(|_| {
        apply(world, &run_command(client, "begin", &[]));
        for row in ["alice", "bob"] {
            apply(world, &run_command(client, "write", &[("row", row), ("value", "77")]));
        }
        apply(world, &run_command(client, "commit", &[]));
        run_for(world, 600 * MS);
        let own = world.client_operations().iter_from(first).filter(|it| it.client == client);
        own.skip_while(|it| it.f != "write").any(|it| it.f == "commit" && has_succeeded(it))
    })
}

fn judge(world: &mut dyn Sim) -> Experience {
    run_for(world, 500 * MS);
    Experience::of(running(world, "client"), |client| is_served(&mut *world.fork(), *client))
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[QUIET],
        &[QUIET, param::clients.is(4), param::isolation.is(Level::ReadCommitted)],
        &[QUIET, param::isolation.is(Level::Snapshot), param::keeps.is(Dataset::Doctors)],
        &[QUIET, param::isolation.is(Level::RepeatableRead), param::deadlocks.off()],
        &[QUIET, param::isolation.is(Level::CursorStability), param::two_phase.off(), param::undo.off()],
        &[QUIET, param::isolation.is(Level::ReadUncommitted), param::force_log.off(), param::redo.off()],
    ],
    gap: 480 * MS,
    judge,
    states: &[Working, Partial, Blocked],
    can_depend_on_luck: |_| false,
};

#[test]
fn ongoing_work_never_changes_the_state() {
    let world = &mut *after_scene("acid", "retry");
    assert_status_lasts(world, Working, "Available.", 500, 13 * MS);
    assert_eq!(world.violation_count(), 0);
}

#[test]
fn a_paused_client_keeps_its_locks_but_a_crashed_one_loses_them() {
    let world = &mut *after_scene("acid", "transfer");
    apply(world, &run_command(NodeId(1), "sum", &[]));
    apply(world, &Input::Pause(NodeId(1)));
    assert_status(world, Blocked, "T2 keeps its locks. Resume Client 1.");
    apply(world, &kill(NodeId(1)));
    assert_status(world, Working, "Client 1 is down.");
}

#[test]
fn no_work_disturbs_a_transaction_that_is_being_typed() {
    let world = &mut *after_scene("acid", "transfer");
    apply(world, &run_command(NodeId(1), "sum", &[]));
    let before = world.client_operations().len();
    work_for(world, 2_000 * MS);
    assert_eq!(world.client_operations().len(), before);
}
