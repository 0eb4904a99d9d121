//! Tests the status against what the members go on to deliver.

use crate::status::{Experience, StatusTrial, after_scene, apply, assert_status, run_for, running, work_for};
use netsplit_kit::script::{kill, restart, run_command};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{Input, MS, NodeId, Setting, Sim};
use netsplit_time::broadcast::{Order, param};

const QUIET: Setting = param::rate.per_second(0);

/// Every running member posts twice, and the inspector shows where the second posts are delivered.
fn judge(world: &mut dyn Sim) -> Experience {
    let members = running(world, "member");
    for round in ["first", "second"] {
        for member in &members {
            apply(world, &run_command(*member, "say", &[("text", &format!("{round}{}", member.0))]));
        }
        run_for(world, 600 * MS);
    }
    let mut experience = Experience::default();
    for member in &members {
        let chat = format!("{:?}", world.inspect_node(*member).fields[0].value);
        let heard =
            members.iter().filter(|it| *it != member && chat.contains(&format!("second{}", it.0))).count();
        if heard > 0 {
            experience.served.insert(*member);
        }
        if heard == 0 || heard + 1 < members.len() {
            experience.unserved.insert(*member);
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
    states: &[Working, Partial, Blocked],
    can_depend_on_luck: |_| false,
};

#[test]
fn without_relaying_only_the_crashed_sender_can_fill_a_gap() {
    let world = after_scene("broadcast", "best-effort-bug");
    assert_status(&*world, Partial, "behind a missing one. Restart Ann.");
}

#[test]
fn a_member_that_has_lost_its_disk_never_catches_up() {
    let world = &mut *after_scene("broadcast", "causal-is-not-total");
    apply(world, &Input::Wipe(NodeId(2)));
    apply(world, &Input::Restart(NodeId(2)));
    work_for(world, 500 * MS);
    assert_status(world, Partial, "start a new run");
}

#[test]
fn a_member_is_catching_up_even_before_its_lost_message_is_overdue() {
    let world = &mut *after_scene("broadcast", "causal-is-not-total");
    apply(world, &kill(NodeId(2)));
    apply(world, &run_command(NodeId(0), "say", &[("text", "Hi")]));
    run_for(world, 100 * MS);
    apply(world, &restart(NodeId(2)));
    assert_status(world, Recovering, "Catching up");
}
