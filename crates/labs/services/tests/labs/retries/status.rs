//! Tests the status of the retries lab.

use super::LAB;
use netsplit_kit::script::{cut, heal, kill, run_command};
use netsplit_services::retries::param;
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Recovering, Working};
use netsplit_sim::{Figure, MS, Micros, NodeId, Operation, Sim, Tone};
use netsplit_test_kit::inspect::has_succeeded;
use netsplit_test_kit::status::{
    Experience, StatusTrial, after_scene, apply, ask, assert_status, run_for, running, wait_until,
};

/// The stage's plot shows a retry for about this long.
const PLOTTED: Micros = 700 * MS;

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[param::patience.ms(10)],
        &[param::budget.off()],
        &[param::budget.off(), param::skip.on()],
        &[param::breaker.is(5)],
        &[param::layers.is(3), param::load.percent(0), param::budget.off()],
        &[param::contend.on(), param::clients.is(5)],
        &[param::load.percent(150), param::work.ms(40)],
    ],
    gap: 900 * MS,
    judge,
    prompt: 600 * MS,
    patience: 30_000 * MS,
    states: &[Working, Partial, Blocked, Finished],
};

fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    if world.node_names()[0] == "row" { judge_updates(world, time) } else { judge_orders(world, time) }
}

/// A client whose disk has stalled can't begin a request, like one that is paused.
fn able(world: &dyn Sim, kind: &str) -> Vec<NodeId> {
    let nodes = world.frame().nodes;
    running(world, kind).into_iter().filter(|node| !nodes[node.index()].is_disk_stalled).collect()
}

fn judge_orders(world: &mut dyn Sim, time: Micros) -> Experience {
    let since = world.when().at.saturating_sub(PLOTTED);
    let crowds = able(world, "crowd");
    let experience = ask(world, &crowds, |crowd| run_command(crowd, "order", &[]), time);
    let timeout = param::patience.value_in(world);
    let now = world.when().at;
    let has_timed_out = |order: &Operation| match &order.ended {
        Some((at, _)) => *at > since && (!has_succeeded(order) || at - order.invoked > timeout),
        None => order.invoked + timeout > since && order.invoked + timeout < now,
    };
    Experience { was_impaired: world.client_operations().iter().any(has_timed_out), ..experience }
}

/// Clients have no timeout, so the judge makes them start over from time to time.
fn judge_updates(world: &mut dyn Sim, time: Micros) -> Experience {
    let is_done = |world: &dyn Sim, client: NodeId| world.glyph(client).tone == Tone::Good;
    let clients = able(world, "client");
    let was_finished = clients.iter().all(|client| is_done(world, *client));
    let interval = (time / 10).max(time.min(1_000 * MS));
    let mut waiting = clients.clone();
    for _ in 0..time / interval {
        for client in &waiting {
            apply(world, &run_command(*client, "update", &[]));
        }
        wait_until(world, interval, |world| waiting.iter().all(|client| is_done(world, *client)));
        waiting.retain(|client| !is_done(world, *client));
    }
    Experience { was_finished, ..Experience::of(clients, |client| !waiting.contains(client)) }
}

#[test]
fn cutting_off_a_client_during_a_storm_does_not_bring_the_goodput_back() {
    let world = &mut *after_scene(&LAB, "slow-moment-bug");
    run_for(world, 2_000 * MS);
    apply(world, &cut(&[&[NodeId(1)], &[NodeId(0), NodeId(2)]]));
    let status = world.status().expect("the lab has a status");
    assert_eq!(status.headline, "At least half of the requests fail.");
}

#[test]
fn attempts_multiply_up_to_the_broken_link() {
    let world = &mut *after_scene(&LAB, "layers-bug");
    let evidence = |world: &dyn Sim| world.status().expect("the lab has a status").evidence;
    assert_eq!(evidence(world), "A failing request causes up to 81 calls.");
    let payment = world.node_names().iter().position(|name| name == "payment").expect("it is in the chain");
    apply(world, &kill(NodeId::from(payment)));
    assert_eq!(evidence(world), "A failing request causes up to 9 calls.");
}

#[test]
fn recovery_lasts_while_the_plot_shows_the_retries() {
    let world = &mut *after_scene(&LAB, "shedding");
    apply(world, &cut(&[&[NodeId(0)], &[NodeId(1), NodeId(2)]]));
    run_for(world, 700 * MS);
    apply(world, &heal());
    for _ in 0..70 {
        run_for(world, 10 * MS);
        assert_status(world, Recovering, "retries");
    }
    run_for(world, 1_500 * MS);
    assert_status(world, Working, "keeping up");
}

#[test]
fn a_service_that_has_emptied_its_queue_is_not_drawn_as_late() {
    let world = &mut *after_scene(&LAB, "slow-moment-bug");
    for crowd in running(world, "crowd") {
        apply(world, &kill(crowd));
    }
    run_for(world, 60_000 * MS);
    let picture = world.picture().expect("the lab has a picture");
    let service = picture.cards.iter().find(|card| card.queue.is_some()).expect("the service has a queue");
    assert_eq!(service.tone, Some(Tone::Follow));
}

#[test]
fn the_plot_falls_to_zero_without_clients() {
    let world = &mut *after_scene(&LAB, "shedding");
    assert_status(world, Working, "keeping up");
    for crowd in running(world, "crowd") {
        apply(world, &kill(crowd));
    }
    run_for(world, 1_000 * MS);
    let picture = world.picture().expect("the lab has a picture");
    let Figure::Plot(plot) = &picture.figures[0] else { panic!("the figure is a plot") };
    for curve in &plot.curves {
        let latest = curve.points.iter().rfind(|(at, _)| *at <= world.when().at as f64);
        assert_eq!(latest.map(|(_, rate)| *rate), Some(0.0));
    }
}
