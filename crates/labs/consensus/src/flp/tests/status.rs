//! Tests the status of asynchronous consensus, and the instances that follow a fault.

use crate::status::{
    Experience, StatusTrial, after_scene, all_running, apply, assert_status, run_for, work_for,
};
use netsplit_consensus::flp::param;
use netsplit_kit::script::{cut, kill, restart};
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Unknown, Working};
use netsplit_sim::{Health, MS, NodeId, Sim, Tone};

/// Divides the running processes by whether their cards show a decision.
fn deciders(world: &dyn Sim) -> (Vec<NodeId>, Vec<NodeId>) {
    let picture = world.picture().expect("the lab has a picture");
    all_running(world).into_iter().partition(|node| picture.cards[node.index()].tone == Some(Tone::Good))
}

fn judge(world: &mut dyn Sim) -> Experience {
    let was_finished = deciders(world).1.is_empty();
    let start = world.when();
    if !was_finished {
        // A process that was down when the instance began has to be told about it.
        for _ in 0..6 {
            world.ongoing_work().iter().for_each(|input| apply(world, input));
        }
    }
    let events = if param::coin.on().holds_in(world) { 3_000 } else { 600 };
    while world.when().events < start.events + events && world.when().at < start.at + 20_000 * MS {
        run_for(world, 200 * MS);
    }
    let (served, unserved) = deciders(world);
    Experience { served: served.into(), unserved: unserved.into(), was_finished }
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[param::coin.on()],
        &[param::adversary.off()],
        &[param::faults.is(0), param::certain.off()],
        &[param::processes.is(4), param::coin.on(), param::adversary.off()],
        &[param::processes.is(5), param::faults.is(2), param::adversary.off()],
    ],
    gap: 100 * MS,
    judge,
    states: &[Working, Partial, Blocked, Finished],
    can_depend_on_luck: |world| {
        !param::coin.on().holds_in(world) || world.frame().cuts.iter().any(|cut| cut.one_way)
    },
};

#[test]
fn the_status_tells_the_adversary_from_a_livelock() {
    for (scene, words) in [("for-ever", "adversary"), ("five", "adversary"), ("dead-or-slow", "swap 0 and 1")]
    {
        assert_status(&*after_scene("flp", scene), Blocked, words);
    }
}

#[test]
fn a_process_that_has_missed_an_instance_catches_up_without_a_violation() {
    let world = &mut *after_scene("flp", "coin");
    apply(world, &kill(NodeId(0)));
    assert_status(world, Finished, "stands. A new instance");
    work_for(world, 1_000 * MS);
    apply(world, &restart(NodeId(0)));
    work_for(world, 30_000 * MS);
    assert_status(world, Finished, "Consensus: 1 is decided. 3 of 3");
    assert_eq!(world.violation_count(), 0);
}

#[test]
fn a_process_that_is_rounds_behind_is_not_written_off() {
    let world = &mut *after_scene("flp", "dead-or-slow");
    run_for(world, 1_000 * MS);
    let crashed = world.frame().nodes.into_iter().find(|node| node.health == Health::Crashed);
    apply(world, &restart(crashed.expect("the scene kills a process").id));
    assert_status(world, Unknown, "catch up");
}

#[test]
fn no_side_is_singled_out_if_none_has_a_quorum() {
    let world = &mut *after_scene("flp", "for-ever");
    apply(world, &cut(&[&[NodeId(0)], &[NodeId(1)], &[NodeId(2)]]));
    assert_status(world, Blocked, "no side has that many");
}
