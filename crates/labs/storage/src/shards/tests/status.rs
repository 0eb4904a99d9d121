//! Tests the lab's status.

use crate::status::{Experience, StatusTrial, after_scene, apply, ask, assert_status, run_for};
use netsplit_kit::script::{cut, kill, restart, run_command};
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting, Sim};
use netsplit_storage::shards::{CONTROLLER, param};
use netsplit_test_support::inspect::responsive;
use netsplit_test_support::runs;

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
    prompt: 300 * MS,
    patience: 4_000 * MS,
    states: &[Blocked, Partial, Working],
};

/// Each client writes to every shard. A restart first frees it from any request that is stuck. The keys are those of
/// the ongoing work, because requests for a second key would split a hot shard.
fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let clients = responsive(world, "client");
    let mut experience = Experience::default();
    for key in ["A", "F", "K", "P", "U"] {
        let copy = &mut *world.fork();
        for client in &clients {
            apply(copy, &kill(*client));
            apply(copy, &restart(*client));
        }
        let write = |client| run_command(client, "write", &[("key", key), ("value", "7")]);
        let served = ask(copy, &clients, write, time).served;
        for client in &clients {
            experience.record(*client, served.contains(*client));
        }
    }
    experience
}

#[test]
fn a_network_that_loses_nearly_everything_makes_the_store_unavailable() {
    let world = &mut *runs::world(runs::lab("shards"), &[], 1);
    run_for(world, 1_000 * MS);
    apply(world, &runs::set("loss", 9_900));
    run_for(world, 2_000 * MS);
    assert_status(world, Blocked, "Set the loss to 0%.");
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
fn a_group_with_a_stalled_disk_cannot_take_writes() {
    let world = &mut *after_scene("shards", "two-clients");
    apply(world, &Input::Stall(NodeId(3)));
    assert_status(world, Partial, "End the disk stall on Group 3.");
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
    assert!(world.status().unwrap().sides.iter().any(|side| side.text == "Ben can reach 4 shards"));
}
