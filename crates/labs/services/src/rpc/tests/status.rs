//! Tests the status of remote procedure calls.

use crate::status::{Experience, StatusTrial, after_scene, apply, assert_status, run_for};
use netsplit_kit::script::{kill, restart, run_command};
use netsplit_services::rpc::{PAYMENT, Semantics, param};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{Health, MS, NodeId, Sim};
use netsplit_test_support::inspect::has_succeeded;

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[param::rate.per_second(0)],
        &[param::rate.per_second(0), param::customers.is(3), param::again.on()],
        &[param::semantics.is(Semantics::Maybe)],
        &[param::semantics.is(Semantics::AtLeastOnce), param::customers.is(1)],
        &[param::semantics.is(Semantics::ByKey)],
        &[param::deadline.ms(150), param::queueing.ms(200)],
        &[param::epoch.off(), param::remember.off()],
    ],
    gap: 400 * MS,
    judge,
    states: &[Working, Recovering, Partial, Blocked],
    can_depend_on_luck: |_| false,
};

/// Each customer calls twice, because the first call can fail over an old binding.
fn judge(world: &mut dyn Sim) -> Experience {
    let running = world.frame().nodes.into_iter().skip(1).filter(|node| node.health == Health::Up);
    let customers: Vec<_> = running.map(|node| node.id).collect();
    for customer in customers.repeat(2) {
        apply(world, &run_command(customer, "paid", &[]));
    }
    run_for(world, 5_000 * MS);
    Experience::of(customers, |customer| {
        world
            .client_operations()
            .iter()
            .any(|call| call.client == *customer && call.f == "paid" && has_succeeded(call))
    })
}

#[test]
fn a_restart_breaks_bindings_only_with_at_most_once_semantics() {
    for (scene, state, words) in
        [("call", Recovering, "Ann and Ben must bind"), ("known-order", Working, "keys")]
    {
        let world = &mut *after_scene("rpc", scene);
        apply(world, &kill(PAYMENT));
        apply(world, &restart(PAYMENT));
        assert_status(world, state, words);
    }
}

#[test]
fn the_crash_of_a_customer_is_acknowledged() {
    let world = &mut *after_scene("rpc", "call");
    apply(world, &kill(NodeId(1)));
    assert_status(world, Working, "Ann is down.");
    apply(world, &kill(NodeId(2)));
    assert_status(world, Blocked, "No customer is online.");
}

#[test]
fn a_hopeless_deadline_is_compared_with_the_reply_time() {
    assert_status(&*after_scene("rpc", "deadline"), Blocked, "at least 250");
}
