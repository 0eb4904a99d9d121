//! Tests the status of the retries lab.

use crate::status::{Experience, StatusTrial, after_scene, apply, assert_status, run_for, running};
use netsplit_kit::script::{cut, heal, kill, run_command};
use netsplit_services::retries::param;
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Recovering, Working};
use netsplit_sim::{Figure, MS, NodeId, Sim, Tone};
use netsplit_test_support::inspect::has_succeeded;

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
    judge: |world| if world.node_names()[0] == "row" { judge_updates(world) } else { judge_orders(world) },
    states: &[Working, Partial, Blocked, Finished],
    can_depend_on_luck: |_| false,
};

fn judge_orders(world: &mut dyn Sim) -> Experience {
    run_for(world, 12_000 * MS);
    let crowds = running(world, "crowd");
    let first = world.client_operations().len();
    for crowd in &crowds {
        apply(world, &run_command(*crowd, "order", &[]));
    }
    run_for(world, 8_000 * MS);
    Experience::of(crowds, |crowd| {
        let mut orders = world.client_operations().iter_from(first);
        orders.any(|order| order.client == *crowd && has_succeeded(order))
    })
}

fn judge_updates(world: &mut dyn Sim) -> Experience {
    let is_done =
        |world: &dyn Sim, client: NodeId| world.frame().nodes[client.index()].glyph.tone == Tone::Good;
    let clients = running(world, "client");
    let was_finished = clients.iter().all(|client| is_done(world, *client));
    for client in &clients {
        apply(world, &run_command(*client, "update", &[]));
    }
    run_for(world, 20_000 * MS);
    let (served, unserved): (Vec<_>, Vec<_>) =
        clients.into_iter().partition(|client| is_done(world, *client));
    Experience { served: served.into(), unserved: unserved.into(), was_finished }
}

#[test]
fn a_storm_lasts_only_while_retries_exceed_the_capacity() {
    let world = &mut *after_scene("retries", "slow-moment-bug");
    assert_status(world, Blocked, "150% of capacity");
    apply(world, &kill(NodeId(1)));
    assert_status(world, Recovering, "Client 1 is down.");
}

#[test]
fn recovery_lasts_while_the_plot_shows_the_retries() {
    let world = &mut *after_scene("retries", "shedding");
    apply(world, &cut(&[&[NodeId(0)], &[NodeId(1), NodeId(2)]]));
    run_for(world, 700 * MS);
    apply(world, &heal());
    for _ in 0..70 {
        run_for(world, 10 * MS);
        assert_status(world, Recovering, "retries");
    }
    run_for(world, 1_500 * MS);
    assert_status(world, Working, "averages 50%");
}

#[test]
fn attempts_multiply_up_to_the_broken_link() {
    let world = &mut *after_scene("retries", "layers-bug");
    assert_status(world, Blocked, "81 calls");
    apply(world, &kill(NodeId(1)));
    assert_status(world, Blocked, "9 calls");
}

#[test]
fn the_plot_falls_to_zero_without_clients() {
    let world = &mut *after_scene("retries", "shedding");
    assert_status(world, Working, "averages 50%");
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
