//! Tests the status against the corrections that the computers go on to make.

use crate::status::{Experience, StatusTrial, after_scene, apply, assert_status, run_for, running};
use netsplit_kit::script::{kill, restart};
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{Figure, MS, NodeId, Sim};
use netsplit_test_support::inspect::field_value;
use netsplit_time::clock_sync::{Adjustment, Method, param};

/// Every clock drifts, so a computer is served if its correction keeps changing.
fn judge(world: &mut dyn Sim) -> Experience {
    let correction = |world: &dyn Sim, node| field_value(world, node, "correction");
    run_for(world, 3_000 * MS);
    let earlier = world.fork();
    run_for(world, 4_000 * MS);
    Experience::of(running(world, "computer"), |node| {
        correction(world, *node) != correction(&*earlier, *node)
    })
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[param::method.is(Method::Ntp), param::computers.is(2), param::adjust.is(Adjustment::Ntp)],
        &[param::method.is(Method::Ntp), param::sources.is(3), param::majority.off()],
        &[param::method.is(Method::Berkeley), param::computers.is(4)],
        &[param::samples.is(8), param::halfway.off(), param::origin.off(), param::slew.off()],
        &[param::every.ms(0)],
    ],
    gap: 2_000 * MS,
    judge,
    states: &[Working, Partial, Blocked],
    can_depend_on_luck: |_| false,
};

#[test]
fn healthy_clocks_stay_within_the_stated_bound() {
    for (scene, bound) in [("again", "200 ms"), ("each-other", "150 ms"), ("one-of-four", "100 ms")] {
        let world = &mut *after_scene("clock-sync", scene);
        for _ in 0..100 {
            run_for(world, 73 * MS);
            assert_status(world, Working, bound);
        }
    }
}

#[test]
fn berkeley_clocks_that_have_drifted_too_far_need_a_larger_tolerance() {
    let world = &mut *after_scene("clock-sync", "each-other");
    apply(world, &kill(NodeId(0)));
    assert_status(world, Blocked, "30 ms a second");
    run_for(world, 30_000 * MS);
    apply(world, &restart(NodeId(0)));
    assert_status(world, Blocked, "Raise the tolerance");
}

#[test]
fn a_restart_begins_a_new_curve() {
    let world = &mut *after_scene("clock-sync", "again");
    for input in [kill(NodeId(1)), restart(NodeId(1))] {
        run_for(world, 500 * MS);
        apply(world, &input);
    }
    run_for(world, MS);
    let picture = world.picture().expect("a picture");
    let Figure::Plot(plot) = &picture.figures[0] else { panic!("no plot") };
    assert_eq!(plot.curves[0].points.len(), 2, "the restart and the forecast");
}
