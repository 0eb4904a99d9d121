//! Tests the status of the tracing lab.

use crate::status::{Experience, StatusTrial, after_scene, apply, assert_status, run_for};
use netsplit_kit::script::{kill, run_command, set};
use netsplit_services::tracing::{COLLECTOR, CUSTOMER, param};
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{Figure, Health, MS, NodeId, NodeSet, Panel, Sim, Tone};
use netsplit_test_support::inspect::has_succeeded;

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[param::at_once.on(), param::tail.on(), param::rate.per_second(0)],
        &[param::share.percent(50), param::decision.off(), param::off.ms(100)],
        &[param::wait.off()],
        &[param::context.off(), param::vary.on()],
    ],
    gap: 800 * MS,
    judge,
    states: &[Working, Partial, Blocked],
    can_depend_on_luck: |_| false,
};

/// Places one sampled order in a quiet shop, and returns the services whose spans are collected.
fn trace_an_order(world: &mut dyn Sim) -> NodeSet {
    for setting in
        [param::rate.per_second(0), param::tail.off(), param::share.percent(100), param::slow.is(0)]
    {
        apply(world, &set(setting));
    }
    run_for(world, 20_000 * MS);
    apply(world, &run_command(CUSTOMER, "order", &[]));
    run_for(world, 6_000 * MS);
    let Panel::Waterfall(waterfall) = world.panels().remove(0) else { panic!("the waterfall comes first") };
    waterfall
        .bars
        .iter()
        .filter(|bar| matches!(bar.tone, Tone::Follow | Tone::Bad))
        .map(|bar| bar.node)
        .collect()
}

fn judge(world: &mut dyn Sim) -> Experience {
    let nodes = world.frame().nodes;
    if nodes[CUSTOMER.index()].health != Health::Up {
        return Experience::default();
    }
    let collected = trace_an_order(world);
    let ann = vec![CUSTOMER].into();
    let order = world.client_operations().iter().next_back().expect("Ann has ordered");
    if !has_succeeded(order) {
        return Experience { unserved: ann, ..Experience::default() };
    }
    let services = nodes.iter().filter(|node| node.kind == "service" && node.health == Health::Up);
    let unserved = services.map(|node| node.id).filter(|node| !collected.contains(*node)).collect();
    Experience { served: ann, unserved, was_finished: false }
}

#[test]
fn the_status_counts_the_spans_that_a_crash_leaves() {
    for service in (2..=8).map(NodeId) {
        let world = &mut *after_scene("tracing", "order");
        apply(world, &kill(service));
        let spans = trace_an_order(world).len();
        assert_status(world, Blocked, &format!("{spans} of 8"));
    }
}

#[test]
fn a_crashed_collector_shows_no_new_spans() {
    let world = &mut *after_scene("tracing", "order");
    apply(world, &kill(COLLECTOR));
    trace_an_order(world);
    let picture = world.picture().expect("the lab has a picture");
    let [Figure::Waterfall(waterfall), Figure::Note(verdict)] = &picture.figures[..] else {
        panic!("the picture has a waterfall and a verdict")
    };
    assert!(waterfall.bars.is_empty());
    assert_eq!(verdict.text, "8 spans haven't been collected");
}

#[test]
fn the_collector_is_no_evidence_for_failed_orders() {
    let mut world = after_scene("tracing", "order");
    let [before, after] = [NodeId(2), COLLECTOR].map(|node| {
        apply(&mut *world, &kill(node));
        world.status().expect("the lab has a status").evidence
    });
    assert_eq!(before, after);
}

#[test]
fn the_stage_rounds_durations_as_the_story_does() {
    let world = after_scene("tracing", "order");
    let picture = world.picture().expect("the lab has a picture");
    let Figure::Waterfall(shown) = &picture.figures[0] else { panic!("the waterfall comes first") };
    let Panel::Waterfall(exact) = world.panels().remove(0) else { panic!("the waterfall comes first") };
    assert_eq!(shown.bars.len(), 8);
    for (shown, exact) in shown.bars.iter().zip(&exact.bars) {
        assert_eq!((shown.to - shown.from) / 1_000, (exact.to - exact.from + 500) / 1_000);
    }
}
