//! Tests the status of the clocks and their ongoing work.

use super::LAB;
use netsplit_kit::script::{cut, kill, run_command};
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{Health, Input, MS, Micros, NodeId, NodeSet, Settings, Sim};
use netsplit_test_kit::status::{
    Experience, StatusTrial, after_scene, apply, assert_status, run_for, wait_until, work_for,
};
use netsplit_time::clocks::lab::FACTORY;
use netsplit_time::clocks::param;

/// One message can get through by luck even if nearly all are lost, so news has to arrive this many times.
const ROUNDS: u64 = 6;

/// Every process keeps sending to those that lack some news. The simulator's own clocks show who has heard of whom.
fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let mut running = world.frame().nodes;
    running.retain(|node| node.health == Health::Up && !node.is_disk_stalled);
    let running: Vec<NodeId> = running.iter().map(|node| node.id).collect();
    let pairs = running.iter().flat_map(|from| running.iter().map(move |to| (*from, *to)));
    let mut routes: Vec<(NodeId, NodeId)> = pairs.filter(|(from, to)| from != to).collect();
    for _ in 0..ROUNDS {
        let before = world.fork();
        let has_heard = |world: &dyn Sim, (from, to): (NodeId, NodeId)| {
            world.vector_clock(to)[from.index()] > before.vector_clock(from)[from.index()]
        };
        wait_until(world, time / ROUNDS, |world| {
            let waiting: NodeSet =
                routes.iter().filter(|route| !has_heard(world, **route)).map(|(_, to)| *to).collect();
            for to in waiting.iter() {
                for from in &running {
                    apply(world, &run_command(*from, "send", &[("to", &before.node_names()[to.index()])]));
                }
            }
            waiting.is_empty()
        });
        routes.retain(|route| has_heard(world, *route));
    }
    let mut experience = Experience::default();
    for to in &running {
        for from in running.iter().filter(|from| *from != to) {
            experience.record(*to, routes.contains(&(*from, *to)));
        }
    }
    experience
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[&[], &[param::processes.is(2)], &[param::processes.is(5), param::rate.per_second(0)]],
    gap: 300 * MS,
    judge,
    prompt: 240 * MS,
    patience: 4_800 * MS,
    states: &[Working, Partial, Blocked],
};

#[test]
fn events_must_be_concurrent_only_if_no_chain_of_messages_is_left() {
    let world = &mut *after_scene(&LAB, "who-knows-what");
    let [a, b, c] = [0, 1, 2].map(NodeId);
    apply(world, &cut(&[&[a], &[c]]));
    assert_status(world, Working, "be relayed");
    apply(world, &Input::Cut { sides: vec![vec![b].into(), vec![a].into()], one_way: true });
    assert_status(world, Partial, "A can send messages");
    apply(world, &cut(&[&[a], &[b]]));
    assert_status(world, Partial, "on A are concurrent with those on B and C. Heal");
    apply(world, &kill(b));
    assert_status(world, Blocked, "Disconnected. No messages get through");
}

#[test]
fn messages_follow_the_opening_but_leave_a_small_example_alone() {
    for (scene, goes_on) in [("who-knows-what", true), ("worked-example", false)] {
        let world = &mut *after_scene(&LAB, scene);
        let before = world.message_count();
        work_for(world, 5_000 * MS);
        assert_eq!((world.message_count() > before, world.violation_count()), (goes_on, 0), "{scene}");
    }
}

#[test]
fn an_empty_diagram_suggests_sending_and_an_added_process_brings_traffic() {
    let settings = Settings::from([param::processes.is(4).to_pair(), param::rate.per_second(0).to_pair()]);
    let world = &mut *(FACTORY.build)(&settings, 1).expect("the settings are valid");
    run_for(world, MS);
    assert_status(world, Working, "when you send a message");
    assert_eq!(world.work().expect("a process is running").label, "Send A→B");
    work_for(world, 1_000 * MS);
    assert!(world.message_count() > 0);
}

#[test]
fn the_last_process_is_not_told_that_it_needs_no_quorum() {
    let world = &mut *after_scene(&LAB, "who-knows-what");
    apply(world, &kill(NodeId(0)));
    apply(world, &kill(NodeId(1)));
    assert_status(world, Blocked, "The clock of C still ticks");
    assert_eq!(world.status().unwrap().evidence, "");
}
