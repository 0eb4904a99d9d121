//! Tests the status of the in-sync replicas.

use crate::status::{
    Experience, StatusTrial, after_scene, apply, assert_status, assert_status_lasts, run_for, work_for,
};
use netsplit_kit::script::{cut, kill, restart, run_command, set};
use netsplit_replication::isr::{Acks, param};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{Health, MS, NodeId, Sim};
use netsplit_test_support::runs::log_cells;

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[param::rate.per_second(0), param::min_insync_replicas.is(2)],
        &[param::rate.per_second(0), param::acks.is(Acks::One), param::min_insync_replicas.is(2)],
        &[param::rate.per_second(0), param::acks.is(Acks::Zero)],
        &[
            param::rate.per_second(0),
            param::brokers.is(2),
            param::clean_election.off(),
            param::eligible_leaders.off(),
        ],
    ],
    gap: 900 * MS,
    judge,
    states: &[Working, Recovering, Partial, Blocked],
    can_depend_on_luck: |_| false,
};

fn judge(world: &mut dyn Sim) -> Experience {
    apply(world, &set(param::rate.per_second(0)));
    run_for(world, 2_000 * MS);
    let nodes = world.frame().nodes;
    let running = |kind: &'static str| {
        nodes.iter().filter(move |node| node.kind == kind && node.health == Health::Up).map(|node| node.id)
    };
    for producer in running("producer") {
        apply(world, &run_command(producer, "produce", &[("value", "kiwi")]));
    }
    run_for(world, 10_000 * MS);
    let is_served = |client: &NodeId| match world
        .client_operations()
        .iter()
        .rev()
        .find(|operation| operation.client == *client)
    {
        Some(latest) => latest.ended.is_some(),
        None => log_cells(world, *client).iter().any(|cell| cell.value == "kiwi"),
    };
    Experience::of(running("producer").chain(running("consumer")), is_served)
}

#[test]
fn a_healthy_run_keeps_its_status() {
    let mut world = after_scene("isr", "record");
    assert_status_lasts(&mut *world, Working, "can survive 2 replica crashes", 50, 37 * MS);
}

#[test]
fn the_status_counts_the_replicas_in_sync() {
    let world = &mut *after_scene("isr", "follower-cut-off");
    apply(world, &kill(NodeId(2)));
    assert_status(world, Recovering, "ISR without Broker 3");
    work_for(world, 2_000 * MS);
    assert_status(world, Working, "2 of 3 replicas are in sync");
    apply(world, &kill(NodeId(1)));
    assert_status(world, Blocked, "min.insync.replicas requires 2");
}

#[test]
fn a_replaced_leader_that_acknowledges_records_is_named() {
    let world = &mut *after_scene("isr", "record");
    apply(world, &set(param::acks.is(Acks::One)));
    apply(world, &cut(&[&[0, 3].map(NodeId), &[1, 2, 4, 5].map(NodeId)]));
    work_for(world, 2_000 * MS);
    assert_status(world, Partial, "Broker 2 has replaced Broker 1");
}

#[test]
fn the_status_keeps_up_with_the_isr_in_the_picture() {
    let world = &mut *after_scene("isr", "record");
    apply(world, &kill(NodeId(2)));
    run_for(world, 2_000 * MS);
    apply(world, &restart(NodeId(2)));
    for _ in 0..2_000 {
        if world.picture().unwrap().groups[0].members.as_ref().unwrap().len() == 3 {
            break;
        }
        run_for(world, MS);
    }
    assert_status(world, Working, "3 of 3 replicas are in sync");
}
