//! Tests the status and the ongoing work.

use super::LAB;
use crate::judges::{ask_for_replication, is_site_deserted, stay_apart};
use netsplit_kit::script::{cut, kill, run_command};
use netsplit_replication::consistency::{Promise, param};
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{MS, Micros, NodeId, Setting, Sim};
use netsplit_test_kit::status::{
    Experience, StatusTrial, after_scene, apply, ask_every_client, assert_diverges_and_converges,
    assert_status, run_for, running,
};

const QUIET: Setting = param::rate.per_second(0);

/// Each client tries a read and a write, each in its own copy of the world.
fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let was_impaired = is_site_deserted(world) || stay_apart(world, "server", "updates", time);
    let reads = ask_every_client(&mut *world.fork(), |it| run_command(it, "read", &[("key", "z")]), time);
    let mut experience = ask_for_replication(world, time);
    reads.served.iter().for_each(|client| experience.record(client, true));
    reads.unserved.iter().for_each(|client| experience.record(client, false));
    Experience { was_impaired, ..experience }
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[QUIET],
        &[QUIET, param::repair.off()],
        &[QUIET, param::servers.is(2), param::tokens.on()],
        &[QUIET, param::promise.is(Promise::Linearizable)],
        &[QUIET, param::promise.is(Promise::Causal)],
        &[QUIET, param::promise.is(Promise::Eventual)],
    ],
    gap: 400 * MS,
    judge,
    prompt: 160 * MS,
    patience: 16_000 * MS,
    states: &[Working, Partial, Blocked],
};

#[test]
fn a_partition_makes_replicas_diverge_until_they_have_caught_up() {
    let world = &mut *after_scene(&LAB, "cause-first");
    assert_diverges_and_converges(world, &cut(&[&[2, 5].map(NodeId), &[0, 1, 3, 4].map(NodeId)]));
}

#[test]
fn a_waiting_write_is_named_as_the_reason_why_local_reads_stop() {
    let world = &mut *after_scene(&LAB, "old-answer");
    apply(world, &kill(NodeId(0)));
    for client in running(world, "client") {
        apply(world, &run_command(client, "write", &[("key", "x"), ("value", "9")]));
    }
    let status = world.status().unwrap();
    assert!(status.text().contains("writes wait and hold up reads."), "{status:?}");
}

#[test]
fn a_write_in_flight_is_no_sign_of_a_recovery() {
    for ms in (0..80).step_by(7) {
        let world = &mut *after_scene(&LAB, "old-answer");
        apply(world, &run_command(NodeId(5), "write", &[("key", "x"), ("value", "9")]));
        run_for(world, ms * MS);
        apply(world, &kill(NodeId(3)));
        assert_status(world, Working, "Available despite the crash.");
    }
}

#[test]
fn the_status_says_which_server_is_the_sequencer() {
    let world = &mut *after_scene(&LAB, "old-answer");
    apply(world, &cut(&[&[0, 1, 3, 4].map(NodeId), &[2, 5].map(NodeId)]));
    let status = world.status().unwrap();
    assert!(status.text().contains("the sequencer (London)"), "{status:?}");
}
