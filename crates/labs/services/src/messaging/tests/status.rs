//! Tests the status of the message queue.

use crate::status::{
    Experience, StatusTrial, after_scene, apply, assert_status, assert_status_lasts, run_for,
};
use netsplit_kit::script::{kill, restart, run_command, set};
use netsplit_services::messaging::{Deduplication, QUEUE, SHOP, param};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{Health, MS, NodeId, Panel, Sim, Value};

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[param::rate.per_second(0)],
        &[param::rate.per_second(0), param::deduplication.is(Deduplication::Shared)],
        &[param::deduplication.is(Deduplication::PerPacker), param::packers.is(4)],
        &[param::by_customer.on(), param::packers.is(3)],
        &[param::before.on()],
        &[param::again.off()],
        &[param::stable.off(), param::packers.is(1), param::broken.is(5)],
    ],
    gap: 900 * MS,
    judge,
    states: &[Working, Recovering, Partial, Blocked],
    can_depend_on_luck: |_| false,
};

/// Places more orders than the window holds, and looks up in the table whether one of the last is packed.
fn judge(world: &mut dyn Sim) -> Experience {
    let mut experience = Experience::default();
    if world.frame().nodes[SHOP.index()].health != Health::Up {
        return experience;
    }
    apply(world, &set(param::rate.per_second(0)));
    for customer in ["cleo", "ben", "ann"].repeat(3) {
        apply(world, &run_command(SHOP, "order", &[("customer", customer)]));
    }
    run_for(world, 20_000 * MS);
    let Panel::Table { rows, .. } = world.panels().remove(0) else { panic!("the panel is a table") };
    let is_served =
        rows[..4].iter().any(|row| matches!(&row[3], Value::Text(times) if !times.starts_with('0')));
    experience.record(SHOP, is_served);
    experience
}

#[test]
fn an_order_stays_unacknowledged_although_its_packer_has_restarted() {
    let world = &mut *after_scene("messaging", "burst");
    for input in [kill(NodeId(3)), restart(NodeId(3))] {
        apply(world, &input);
        assert_status(world, Recovering, "is unacknowledged");
    }
}

#[test]
fn a_healthy_run_never_looks_troubled() {
    for scene in ["burst", "idempotent"] {
        let mut world = after_scene("messaging", scene);
        assert_status_lasts(&mut *world, Working, "flowing", 1_000, 17 * MS);
    }
}

#[test]
fn overload_and_a_forgotten_order_are_named() {
    assert_status(&*after_scene("messaging", "grows"), Partial, "backlog");
    assert_status(&*after_scene("messaging", "not-written-bug"), Blocked, "forgotten order 1");
}

#[test]
fn a_duplicate_is_announced_when_the_queue_has_missed_an_acknowledgement() {
    let world = &mut *after_scene("messaging", "burst");
    apply(world, &kill(QUEUE));
    run_for(world, 1_000 * MS);
    apply(world, &restart(QUEUE));
    assert_status(world, Recovering, "will be packed again");
}
