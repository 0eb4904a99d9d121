//! Tests Raft's status.

use super::LAB;
use crate::consensus::judge_log;
use netsplit_consensus::raft::{lab::FACTORY, param};
use netsplit_kit::script::{cut, run_command};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{Input, MS, NodeId, Part, Settings, Sim, Tone};
use netsplit_test_kit::replay::scripted;
use netsplit_test_kit::status::{StatusTrial, apply, assert_status, run_for};

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[param::servers.is(3)],
        &[param::servers.is(4), param::clients.is(3), param::prevote.on()],
    ],
    gap: 900 * MS,
    judge: judge_log,
    prompt: 240 * MS,
    patience: 50_000 * MS,
    states: &[Working, Recovering, Partial, Blocked],
};

const CLIENT: NodeId = NodeId(5);

/// Returns a cluster without requests, its leader and its followers.
fn idle_cluster() -> (Box<dyn Sim>, NodeId, Vec<NodeId>) {
    let mut world = (FACTORY.build)(&Settings::from([("rate", 0)]), 1).expect("the settings are valid");
    run_for(&mut *world, 2_000 * MS);
    let (leaders, followers): (Vec<_>, Vec<_>) =
        (0..5).map(NodeId).partition(|node| world.frame().nodes[node.index()].glyph.tone == Tone::Lead);
    (world, leaders[0], followers)
}

fn last_part(world: &dyn Sim, node: NodeId) -> Part {
    world.picture().expect("Raft has a picture").cards[node.index()].parts.last().expect("a part").clone()
}

#[test]
fn a_request_to_a_crashed_server_is_explained_and_the_next_one_is_shown() {
    let (mut world, _, followers) = idle_cluster();
    apply(&mut *world, &Input::Crash(followers[0]));
    let to = format!("n{}", followers[0].0 + 1);
    apply(&mut *world, &run_command(CLIENT, "write", &[("key", "x"), ("value", "1"), ("to", &to)]));
    apply(&mut *world, &run_command(CLIENT, "write", &[("key", "x"), ("value", "2")]));
    assert_status(&*world, Recovering, "Writes are resuming");
    assert!(matches!(last_part(&*world, CLIENT), Part::Note(note) if note.text == "next: x←2"));
    run_for(&mut *world, 2_000 * MS);
    assert_status(&*world, Working, "can survive 1 more crash");
}

#[test]
fn no_client_is_said_to_be_served_before_the_first_election() {
    let mut world = (FACTORY.build)(&Settings::from([("rate", 0)]), 1).expect("the settings are valid");
    apply(&mut *world, &cut(&[&[0, 1, 2, 5].map(NodeId), &[3, 4, 6].map(NodeId)]));
    assert_status(&*world, Partial, "no leader yet. Once it has one, only Ann can write.");
    run_for(&mut *world, 2_000 * MS);
    assert_status(&*world, Partial, "Partly available.");
}

#[test]
fn the_crash_of_a_client_matters_only_if_it_is_the_last() {
    let (mut world, ..) = idle_cluster();
    apply(&mut *world, &Input::Crash(CLIENT));
    assert_status(&*world, Working, "Available. It can survive 2 crashes.");
    apply(&mut *world, &Input::Crash(NodeId(6)));
    assert_status(&*world, Blocked, "Ann and Ben are down. Restart Ann.");
}

#[test]
fn a_leader_warns_only_while_too_few_servers_reply() {
    let (mut world, leader, followers) = idle_cluster();
    let warns =
        |world: &dyn Sim| matches!(last_part(world, leader), Part::Row(row) if row.tone == Some(Tone::Bad));
    for follower in &followers[..3] {
        apply(&mut *world, &Input::Crash(*follower));
    }
    run_for(&mut *world, 1_000 * MS);
    assert!(warns(&*world));
    apply(&mut *world, &Input::Restart(followers[0]));
    let to = format!("n{}", leader.0 + 1);
    apply(&mut *world, &run_command(CLIENT, "write", &[("key", "x"), ("value", "1"), ("to", &to)]));
    let is_acknowledged = (0..1_000).any(|_| {
        run_for(&mut *world, MS);
        world.client_operations().iter().any(|operation| operation.ended.is_some())
    });
    assert!(is_acknowledged && !warns(&*world));
}

#[test]
fn restarting_the_leader_is_the_remedy_for_its_only_followers_lost_log() {
    let inputs = [
        (0, "given n1 role=leader term=4 log=3,4 commit=2"),
        (0, "given n2 term=4 log=3,4"),
        (400, "wipe n2"),
        (500, "restart n2"),
        (500, "c1 write key=x value=7"),
    ];
    let mut world = scripted(&LAB, "servers=2 clients=1", 1, &inputs, 2_900).world;
    assert_status(&*world, Blocked, "can't catch up under n1. Kill and restart n1.");
    for input in world.status().expect("Raft has a status").remedy {
        apply(&mut *world, &input);
    }
    run_for(&mut *world, 2_000 * MS);
    assert!(world.client_operations().iter().any(|operation| operation.ended.is_some()));
}
