//! Tests the lab's status.

use crate::status::{Experience, StatusTrial, after_scene, apply, assert_status, run_for, running};
use netsplit_kit::script::{cut, kill, run_command};
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{Input, MS, NodeId, Setting, Sim};
use netsplit_storage::shards::{CONTROLLER, param};
use netsplit_test_support::inspect::has_succeeded;

const QUIET: Setting = param::rate.per_second(0);
const FIVE: Setting = param::shards.is(5);

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[QUIET, FIVE],
        &[QUIET, FIVE, param::groups.is(4), param::clients.is(3)],
        &[QUIET, FIVE, param::resend.off()],
        &[QUIET, FIVE, param::freeze.off()],
    ],
    gap: 1_060 * MS,
    judge,
    states: &[Blocked, Partial, Working],
    can_depend_on_luck: |_| false,
};

/// Each client tries the last key of every shard. A restart first frees it from any request that is stuck.
fn judge(world: &mut dyn Sim) -> Experience {
    run_for(world, 1_500 * MS);
    let mut experience = Experience::default();
    for client in running(world, "client") {
        for key in ["E", "J", "O", "T", "Z"] {
            let copy = &mut *world.fork();
            for input in [kill(client), Input::Restart(client), run_command(client, "read", &[("key", key)])]
            {
                apply(copy, &input);
            }
            run_for(copy, 700 * MS);
            let read = copy.client_operations().get(world.client_operations().len());
            let succeeds = read.is_some_and(has_succeeded);
            experience.record(client, succeeds);
        }
    }
    experience
}

#[test]
fn a_shard_that_moves_to_a_crashed_group_becomes_unavailable() {
    let world = &mut *after_scene("shards", "two-clients");
    apply(world, &kill(NodeId(3)));
    assert_status(world, Partial, "shard K–O. Restart Group 3.");
    apply(world, &run_command(CONTROLLER, "move", &[("key", "A"), ("group", "g3")]));
    assert_status(world, Partial, "A–E and K–O. A hand-over is stuck.");
}

#[test]
fn every_affected_client_is_named() {
    let world = &mut *after_scene("shards", "two-clients");
    apply(world, &kill(CONTROLLER));
    apply(world, &kill(NodeId(2)));
    assert_status(world, Partial, "Ann and Ben");
}

#[test]
fn a_side_is_captioned_with_the_client_that_is_worst_off() {
    let world = &mut *after_scene("shards", "two-clients");
    apply(world, &cut(&[&[CONTROLLER], &[1, 2, 3, 4, 5].map(NodeId)]));
    assert!(world.status().unwrap().sides.iter().any(|side| side.text == "Ben can use 4 shards"));
}
