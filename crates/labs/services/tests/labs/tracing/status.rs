//! Tests the status of the tracing lab.

use super::LAB;
use netsplit_kit::script::{cut, kill, restart, run_command, set};
use netsplit_services::tracing::{COLLECTOR, CUSTOMER, param};
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{Figure, Health, MS, Micros, NodeId, NodeSet, Panel, Sim, Tone};
use netsplit_test_kit::inspect::has_succeeded;
use netsplit_test_kit::status::{
    Experience, StatusTrial, after_scene, apply, ask, assert_status, run_for, wait_until,
};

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
    prompt: 1_200 * MS,
    patience: 20_000 * MS,
    states: &[Working, Partial, Blocked],
};

/// Stops the random orders, and has every span reported.
fn trace_everything(world: &mut dyn Sim) {
    for setting in [param::rate.per_second(0), param::tail.off(), param::share.percent(100)] {
        apply(world, &set(setting));
    }
}

/// Returns the services whose spans of the latest order have been collected.
fn collected(world: &dyn Sim) -> NodeSet {
    let Panel::Waterfall(waterfall) = world.panels().remove(0) else { panic!("the waterfall comes first") };
    let bars = waterfall.bars.iter().filter(|bar| matches!(bar.tone, Tone::Follow | Tone::Bad));
    bars.map(|bar| bar.node).collect()
}

fn trace_an_order(world: &mut dyn Sim) -> NodeSet {
    trace_everything(world);
    run_for(world, 20_000 * MS);
    apply(world, &run_command(CUSTOMER, "order", &[]));
    run_for(world, 6_000 * MS);
    collected(world)
}

fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let ann = world.frame().nodes.swap_remove(CUSTOMER.index());
    if ann.health != Health::Up || ann.is_disk_stalled {
        return Experience::default();
    }
    trace_everything(world);
    let end = world.when().at + time;
    let first = world.client_operations().len();
    let experience = ask(world, &[CUSTOMER], |customer| run_command(customer, "order", &[]), time);
    let has_failed = !world.client_operations().iter_from(first).all(has_succeeded);
    let left = end.saturating_sub(world.when().at);
    let is_complete = wait_until(world, left, |world| collected(world).len() == 8);
    Experience { was_impaired: has_failed || !is_complete, ..experience }
}

#[test]
fn the_status_counts_the_spans_that_a_cut_leaves() {
    let world = &mut *after_scene(&LAB, "order");
    for service in (2..=4).map(NodeId) {
        apply(world, &cut(&[&[service], &[COLLECTOR]]));
        let spans = trace_an_order(world).len();
        assert_status(world, Partial, "traces have gaps");
        let evidence = world.status().expect("the lab has a status").evidence;
        assert_eq!(evidence, format!("{spans} of 8 services report spans."));
    }
}

#[test]
fn a_crashed_collector_shows_no_new_spans() {
    let world = &mut *after_scene(&LAB, "order");
    apply(world, &kill(COLLECTOR));
    trace_an_order(world);
    let picture = world.picture().expect("the lab has a picture");
    let [Figure::Waterfall(waterfall), Figure::Note(verdict)] = &picture.figures[..] else {
        panic!("the picture has a waterfall and a verdict")
    };
    assert!(waterfall.bars.is_empty());
    assert_eq!(verdict.text, "Not every span has been collected");
}

#[test]
fn the_collector_is_no_evidence_for_failed_orders() {
    let mut world = after_scene(&LAB, "order");
    let [before, after] = [NodeId(2), COLLECTOR].map(|node| {
        apply(&mut *world, &kill(node));
        world.status().expect("the lab has a status").evidence
    });
    assert_eq!(before, after);
}

#[test]
fn the_stage_rounds_durations_as_the_story_does() {
    let world = after_scene(&LAB, "order");
    let picture = world.picture().expect("the lab has a picture");
    let Figure::Waterfall(shown) = &picture.figures[0] else { panic!("the waterfall comes first") };
    let Panel::Waterfall(exact) = world.panels().remove(0) else { panic!("the waterfall comes first") };
    assert_eq!(shown.bars.len(), 8);
    for (shown, exact) in shown.bars.iter().zip(&exact.bars) {
        assert_eq!((shown.to - shown.from) / 1_000, (exact.to - exact.from + 500) / 1_000);
    }
}

#[test]
fn a_slow_bank_is_not_the_bottleneck_beside_a_timeout() {
    let world = &mut *after_scene(&LAB, "order");
    let prices = NodeId::from(world.node_names().iter().position(|name| name == "prices").unwrap());
    apply(world, &set(param::slow.is(1)));
    apply(world, &kill(prices));
    trace_an_order(world);
    apply(world, &restart(prices));
    let picture = world.picture().expect("the lab has a picture");
    assert!(
        matches!(&picture.figures[1], Figure::Note(verdict) if verdict.text == "A call from Cart failed")
    );
}
