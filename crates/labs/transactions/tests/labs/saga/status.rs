//! Tests the status and the ongoing work of the shop.

use super::LAB;
use netsplit_kit::script::{cut, kill, restart, run_command, set};
use netsplit_sim::ServiceState::{Blocked, Recovering, Working};
use netsplit_sim::{MS, Micros, NodeId, Setting, Sim};
use netsplit_test_kit::inspect::{has_succeeded, responsive};
use netsplit_test_kit::runs;
use netsplit_test_kit::status::{
    Experience, StatusTrial, after_scene, apply, ask, assert_status, assert_status_lasts, run_for, work_for,
};
use netsplit_transactions::saga::{Coordination, ORDER_SERVICE, Step, param};

const QUIET: Setting = param::rate.per_second(0);

/// Whether the history shows a running customer who has been waiting for more than `time` µs.
fn is_order_overdue(world: &dyn Sim, time: Micros) -> bool {
    responsive(world, "customer").into_iter().any(|customer| {
        let latest = world.client_operations().iter().rev().find(|order| order.client == customer);
        latest.is_some_and(|order| order.ended.is_none() && world.when().at > order.invoked + time)
    })
}

/// Each customer keeps ordering, alone, until they get a lamp.
fn try_every_customer(world: &mut dyn Sim, time: Micros) -> Experience {
    let was_impaired = is_order_overdue(world, 2 * time);
    apply(world, &set(QUIET));
    // The ongoing work does this too, for example after a wipe.
    for step in [Step::Payment, Step::Inventory] {
        apply(world, &run_command(step.service(), "refill", &[]));
    }
    let experience = Experience::of(responsive(world, "customer"), |customer| {
        let buy = |customer| run_command(customer, "buy", &[]);
        ask(&mut *world.fork(), &[*customer], buy, time).unserved.is_empty()
    });
    Experience { was_impaired, ..experience }
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[QUIET, param::customers.is(3)],
        &[QUIET, param::way.is(Coordination::Choreography)],
        &[QUIET, param::way.is(Coordination::TwoPhaseCommit)],
        &[QUIET, param::backward.on(), param::irreversible.on()],
        &[QUIET, param::outbox.off(), param::pivot_last.off()],
    ],
    gap: 530 * MS,
    judge: try_every_customer,
    prompt: 240 * MS,
    patience: 8_000 * MS,
    states: &[Working, Blocked],
};

/// Returns a world in which a customer has just paid for another order.
fn after_payment(scene: &str) -> Box<dyn Sim> {
    let mut world = after_scene(&LAB, scene);
    apply(&mut *world, &run_command(NodeId(4), "buy", &[]));
    run_for(&mut *world, 45 * MS);
    world
}

#[test]
fn an_undisturbed_shop_keeps_its_status_and_never_runs_out() {
    let mut world = after_scene(&LAB, "parcel-fails");
    let first = world.status().unwrap().text();
    assert_status_lasts(&mut *world, Working, &first, 200, 137 * MS);
    let sold = world.client_operations().iter().filter(|order| has_succeeded(order));
    assert!(sold.count() > 60 && world.violation_count() == 0);
}

#[test]
fn a_refund_waits_for_the_compensation_of_a_later_step() {
    let world = &mut *after_payment("lamp");
    apply(world, &kill(Step::Shipping.service()));
    assert_status(world, Blocked, "Ann's paid order is stuck. Shipping is down.");
    work_for(world, 1_500 * MS);
    assert_status(
        world,
        Blocked,
        "Ann's refund has to wait. Shipping is down. A saga can't skip a step. Restart Shipping.",
    );
    apply(world, &restart(Step::Shipping.service()));
    assert_status(world, Recovering, "after a retry");
}

#[test]
fn a_cut_from_every_step_blocks_the_shop() {
    let world = &mut *after_payment("lamp");
    apply(world, &cut(&[&[ORDER_SERVICE], &Step::ALL.map(Step::service)]));
    assert_status(world, Blocked, "Heal the network.");
}

#[test]
fn crashed_customers_do_not_hide_why_sagas_cannot_finish() {
    let world = &mut *runs::world(&LAB, &[], 1);
    run_for(world, 300 * MS);
    apply(world, &kill(Step::Shipping.service()));
    for customer in responsive(world, "customer") {
        apply(world, &kill(customer));
    }
    assert_status(world, Blocked, "Unavailable. Shipping is down.");
}

#[test]
fn the_cards_show_the_readers_order_from_its_first_step() {
    let world = &mut *runs::world(&LAB, &[("rate", 0)], 1);
    for _ in 0..2 {
        run_for(world, 30 * MS);
        let order = world.work().expect("a customer is running").input;
        apply(world, &order);
    }
    let mut cards = String::new();
    for _ in 0..100 {
        run_for(world, 5 * MS);
        cards = format!("{:?}", world.picture().expect("the shop has a picture").cards);
        assert!(!cards.contains("Also"), "{cards}");
    }
    assert!(cards.contains("#2: a lamp for Ann"), "{cards}");
}

#[test]
fn a_crashed_orchestrator_is_not_shown_compensating() {
    let world = &mut *after_payment("lamp");
    apply(world, &kill(Step::Shipping.service()));
    work_for(world, 1_500 * MS);
    apply(world, &kill(ORDER_SERVICE));
    assert!(format!("{:?}", world.picture()).contains("Compensation interrupted"));
}
