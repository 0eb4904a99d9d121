//! Tests the status against what the members go on to deliver.

use super::LAB;
use netsplit_kit::script::run_command;
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{Health, MS, Micros, NodeId, Setting, Sim};
use netsplit_test_kit::replay::{case_text, replay_file};
use netsplit_test_kit::status::{Experience, StatusTrial, apply, assert_status, run_for};
use netsplit_time::broadcast::{Order, param};

const QUIET: Setting = param::rate.per_second(0);

/// The inspector lists only the last few posts, so the judge has to look this often.
const LOOK_INTERVAL_MAX: Micros = 1_000 * MS;

/// Every working member keeps posting until the inspectors of all others have listed one of these posts.
fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let mut members = world.frame().nodes;
    members.retain(|node| node.kind == "member" && node.health == Health::Up && !node.is_disk_stalled);
    let members: Vec<NodeId> = members.iter().map(|node| node.id).collect();
    let start = world.when().at;
    let text = |sender: NodeId| format!("{:06}-{}", start / MS % 1_000_000, sender.0);
    let pairs = members.iter().flat_map(|from| members.iter().map(move |to| (*from, *to)));
    let mut missing: Vec<(NodeId, NodeId)> = pairs.filter(|(from, to)| from != to).collect();
    let mut step = 20 * MS;
    while !missing.is_empty() && world.when().at < start + time && !world.is_stuck() {
        for sender in members.iter().filter(|sender| missing.iter().any(|(from, _)| from == *sender)) {
            apply(world, &run_command(*sender, "say", &[("text", &text(*sender))]));
        }
        let left = start + time - world.when().at;
        run_for(world, step.min(left));
        step = (2 * step).min(LOOK_INTERVAL_MAX);
        for member in &members {
            let chat = format!("{:?}", world.inspect_node(*member).fields[0].value);
            missing.retain(|(from, to)| to != member || !chat.contains(&text(*from)));
        }
    }
    let mut experience = Experience::default();
    for member in &members {
        for from in members.iter().filter(|from| *from != member) {
            experience.record(*member, !missing.contains(&(*from, *member)));
        }
    }
    experience
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[param::rate.per_second(2)],
        &[QUIET, param::order.is(Order::Sequencer)],
        &[QUIET, param::order.is(Order::Agreed)],
        &[QUIET, param::order.is(Order::Fifo), param::resend.off()],
        &[QUIET, param::order.is(Order::Unordered), param::members.is(4)],
        &[QUIET, param::relay.off()],
        &[QUIET, param::order.is(Order::Sequencer), param::wait.off()],
    ],
    gap: 400 * MS,
    judge,
    prompt: 120 * MS,
    patience: 20_000 * MS,
    states: &[Working, Partial, Blocked],
};

#[test]
fn the_remedy_for_a_lost_message_is_to_resend_it() {
    let mut world = replay_file(&LAB, &case_text(&LAB, "broadcast-rule-would-mend")).world;
    let status = world.status().expect("the lab has a status");
    assert_eq!(status.instruction, "Turn “Resend until acknowledged” on.");
    for input in &status.remedy {
        apply(&mut *world, input);
    }
    run_for(&mut *world, 2_000 * MS);
    assert_status(&*world, Working, "causal order");
}
