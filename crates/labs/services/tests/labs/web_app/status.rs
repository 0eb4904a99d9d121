//! Compares the status with what Ann and the crowd go on to experience.

use netsplit_kit::script::{kill, run_command};
use netsplit_services::web_app::{ANN, Parts, USERS, param};
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{Health, MS, Micros, NodeId, Operation, Sim, Value};
use netsplit_test_kit::inspect::{field_value, has_succeeded};
use netsplit_test_kit::status::{Experience, StatusTrial, apply, run_for};

/// The judge watches the requests for this long at a time.
const ROUND: Micros = 1_000 * MS;
/// With the usual TTL, a cache without a database would still be running dry when the judge looks.
const TTL_MS: u64 = 2_000;

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[param::parts.is(Parts::Balancer), param::load.is(15)],
        &[param::parts.is(Parts::Cache), param::load.is(15), param::sticky.on(), param::ttl.ms(TTL_MS)],
        &[param::parts.is(Parts::Queue), param::load.is(15), param::ttl.ms(TTL_MS)],
    ],
    gap: 1_000 * MS,
    judge,
    prompt: 4 * ROUND,
    patience: 16 * ROUND,
    states: &[Working, Partial, Blocked],
};

/// Whether a server is out of action, or the balancer thinks so.
fn lacks_a_server(world: &dyn Sim) -> bool {
    let frame = world.frame();
    let is_marked = |node: NodeId| matches!(field_value(world, node, "marked down"), Some(Value::List(down)) if !down.is_empty());
    !frame.cuts.is_empty()
        || frame
            .nodes
            .iter()
            .skip(2)
            .any(|node| node.health != Health::Up || node.is_disk_stalled || is_marked(node.id))
}

/// A user is served if any of its new requests succeeds.
fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let start = world.when().at;
    let first = world.client_operations().len();
    let nodes = world.frame().nodes;
    let is_able =
        |user: &NodeId| nodes[user.index()].health == Health::Up && !nodes[user.index()].is_disk_stalled;
    let users: Vec<NodeId> = [USERS, ANN].into_iter().filter(is_able).collect();
    let was_lacking = lacks_a_server(world);
    // The balancer can notice a fault with the very next event.
    let was_forecast_poor = is_forecast_poor(world);
    let is_served = |world: &dyn Sim, user: NodeId| {
        world.client_operations().iter_from(first).any(|it| it.client == user && has_succeeded(it))
    };
    while world.when().at < start + time
        && !world.is_stuck()
        && !users.iter().all(|user| is_served(world, *user))
    {
        if users.contains(&ANN) {
            apply(world, &run_command(ANN, "view", &[]));
        }
        run_for(world, ROUND);
    }
    let has_failed =
        |it: &Operation| it.ended.as_ref().is_some_and(|(at, _)| *at > start) && !has_succeeded(it);
    let served = Experience::of(users, |user| is_served(world, *user));
    let is_poor = world.client_operations().iter().any(has_failed);
    let is_impaired = was_lacking && (was_forecast_poor || is_forecast_poor(world));
    Experience { was_impaired: is_poor || is_impaired, ..served }
}

fn is_forecast_poor(world: &dyn Sim) -> bool {
    world.premises().is_some_and(|(condition, _)| condition == netsplit_sim::Condition::Impaired)
}

/// Whether a request succeeds that is made from now on.
fn serves_a_new_request(world: &mut dyn Sim) -> bool {
    let first = world.client_operations().len();
    run_for(world, 20 * ROUND);
    world.client_operations().iter_from(first).any(has_succeeded)
}

#[test]
fn a_shop_without_its_database_is_unavailable_only_once_its_cache_has_run_dry() {
    let without_database = |seed: u64, seconds: u64| {
        let settings = [param::parts.is(Parts::Cache).to_pair()].into_iter().collect();
        let mut world = super::LAB.build(&settings, seed).expect("the settings are valid");
        let database = world.node_names().iter().position(|name| name == "db1").expect("a database");
        run_for(&mut *world, ROUND);
        apply(&mut *world, &kill(NodeId::from(database)));
        run_for(&mut *world, seconds * ROUND);
        world
    };
    for (seed, seconds) in (1..).zip([0, 5, 10, 15, 25]) {
        let mut world = without_database(seed, seconds);
        let status = world.status().expect("the lab has one");
        let is_dry = seconds > 20;
        assert_eq!(serves_a_new_request(&mut *world), !is_dry, "after {seconds} s");
        assert_eq!(status.headline == "Unavailable.", is_dry, "after {seconds} s: {status:?}");
        assert!(status.state.is_outage(), "after {seconds} s: {status:?}");
    }
}
