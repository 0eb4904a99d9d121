//! Tests the balancer's status.

use super::LAB;
use netsplit_kit::script::{cut, kill, restart, run_command};
use netsplit_services::load_balancing::{Algorithm, BALANCER, param};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{Health, Input, MS, Micros, NodeFrame, NodeId, Operation, Outcome, Sim, Value};
use netsplit_test_kit::inspect::has_succeeded;
use netsplit_test_kit::status::{
    Experience, StatusTrial, after_scene, apply, assert_status, run_for, wait_until,
};

/// The judge watches the requests for this long, to see whether some of them fail or are slow.
const SAMPLE: Micros = 400 * MS;

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[param::choice.is(Algorithm::Random), param::servers.is(2), param::half.off()],
        &[param::choice.is(Algorithm::BestOfSome), param::slow.is(4), param::resend.off()],
        &[param::choice.is(Algorithm::FewestOpen), param::broken.on(), param::eject.is(5)],
        &[param::servers.is(2), param::reserve.is(1), param::load.percent(120)],
    ],
    gap: 400 * MS,
    judge,
    prompt: 2 * SAMPLE,
    patience: 12_000 * MS,
    states: &[Working, Recovering, Partial, Blocked],
};

/// Whether the balancer uses a server that it can't reach, or leaves out one that it can.
fn is_rotation_wrong(world: &dyn Sim) -> bool {
    let frame = world.frame();
    let is_reachable = |node: &&NodeFrame| {
        let is_cut =
            frame.cuts.iter().any(|cut| cut.blocks(BALANCER, node.id) || cut.blocks(node.id, BALANCER));
        node.health == Health::Up && !is_cut
    };
    let servers = frame.nodes.iter().filter(|node| node.kind == "server");
    let most = servers.clone().filter(is_reachable).count();
    let least = servers.take(param::servers.value_in(world) as usize).filter(is_reachable).count();
    servers_in_use(world).is_none_or(|count| !(least..=most).contains(&count))
}

fn servers_in_use(world: &dyn Sim) -> Option<usize> {
    world.inspect_node(BALANCER).fields.iter().find_map(|field| match field.value {
        Value::Int(count) if field.name == "servers in use" => Some(count as usize),
        _ => None,
    })
}

/// Whether the clients ask for more than the servers in use can handle. It takes a while before requests are late.
fn is_overloaded(world: &dyn Sim, clients: usize) -> bool {
    let demand = param::load.value_in(world) * param::servers.value_in(world) * clients as u64;
    let capacity = 10_000 * servers_in_use(world).unwrap_or(0) as u64;
    demand / param::clients.value_in(world) >= capacity
}

/// A client is served if any of its requests succeeds from now on.
fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let start = world.when().at;
    let nodes = world.frame().nodes.into_iter();
    let able =
        nodes.filter(|node| node.kind == "client" && node.health == Health::Up && !node.is_disk_stalled);
    let clients: Vec<NodeId> = able.map(|node| node.id).collect();
    let was_unfit = is_rotation_wrong(world) || is_overloaded(world, clients.len());
    for client in &clients {
        apply(world, &run_command(*client, "ask", &[]));
    }
    // The reset of an old connection takes a server out of rotation only until its next health check.
    let in_use = servers_in_use(world);
    let has_rotation_changed =
        !was_unfit && wait_until(world, SAMPLE, |world| servers_in_use(world) != in_use);
    let rest = (start + SAMPLE).saturating_sub(world.when().at);
    run_for(world, rest);

    // With slow links, the judge is given more time. A request can take longer then, or at a slow server.
    let slowest_work = param::slow.value_in(world) * param::work.value_in(world);
    let limit = (time / 20).max(16 * slowest_work).max(700 * MS);
    let now = world.when().at;
    let is_poor = |request: &Operation| match &request.ended {
        Some((at, _)) => at + SAMPLE > start && (!has_succeeded(request) || at - request.invoked > limit),
        None => (limit..2 * limit).contains(&(now - request.invoked)),
    };
    let has_poor_request =
        world.client_operations().iter().filter(|it| clients.contains(&it.client)).any(is_poor);

    let is_served = |world: &dyn Sim, client: NodeId| {
        let mut own = world.client_operations().iter().rev().filter(|it| it.client == client);
        own.any(|it| matches!(it.ended, Some((at, Outcome::Ok(_))) if at > start))
    };
    wait_until(world, time.saturating_sub(SAMPLE), |world| clients.iter().all(|it| is_served(world, *it)));
    Experience {
        was_impaired: was_unfit || has_rotation_changed || has_poor_request,
        ..Experience::of(clients, |client| is_served(world, *client))
    }
}

#[test]
fn requests_pile_up_only_when_the_status_says_overloaded() {
    let world = &mut *after_scene(&LAB, "round-robin");
    for (node, state, load) in [(1, Working, "93%"), (2, Partial, "140%")] {
        apply(world, &kill(NodeId(node)));
        run_for(world, 3_000 * MS);
        assert_status(world, state, load);
        let open = world.client_operations().iter().filter(|it| it.ended.is_none()).count();
        assert_eq!(open > 60, state == Partial, "{open}");
    }
}

#[test]
fn refusals_do_not_starve_the_last_reachable_server() {
    let world = &mut *after_scene(&LAB, "round-robin");
    apply(world, &cut(&[&[1, 2, 3].map(NodeId), &[0, 4, 5, 6].map(NodeId)]));
    assert_status(world, Partial, "panic mode");
    assert!(world.status().is_some_and(|status| status.evidence.contains("ignores its health checks")));
    assert_eq!(judge(world, 3_000 * MS).served.len(), 2);
}

#[test]
fn a_restarted_balancer_recovers_without_a_relapse() {
    for downtime in [30, 250, 410, 900] {
        let world = &mut *after_scene(&LAB, "round-robin");
        apply(world, &kill(BALANCER));
        run_for(world, downtime * MS);
        apply(world, &restart(BALANCER));
        let mut states = Vec::new();
        for _ in 0..60 {
            states.extend(world.status().map(|status| status.state));
            run_for(world, 17 * MS);
        }
        states.dedup();
        assert_eq!(states, [Recovering, Working], "after {downtime} ms");
    }
}

#[test]
fn a_reconnected_client_loses_no_requests_under_a_green_status() {
    let lost = |world: &dyn Sim| {
        world.client_operations().iter().filter(|it| matches!(it.ended, Some((_, Outcome::Unknown)))).count()
    };
    for downtime in [130, 410, 900] {
        let mut world = after_scene(&LAB, "round-robin");
        apply(&mut *world, &cut(&[&[NodeId(5)], &[0, 1, 2, 3, 4, 6].map(NodeId)]));
        run_for(&mut *world, downtime * MS);
        apply(&mut *world, &Input::HealAll);
        for _ in 0..200 {
            let before = world.fork();
            run_for(&mut *world, 5 * MS);
            if lost(&*world) > lost(&*before) {
                assert_status(&*before, Recovering, "");
            }
        }
        assert_status(&*world, Working, "Available");
    }
}

#[test]
fn a_client_that_is_cut_off_overloads_no_server() {
    let world = &mut *after_scene(&LAB, "round-robin");
    apply(world, &cut(&[&[1, 2, 5].map(NodeId), &[0, 3, 4, 6].map(NodeId)]));
    assert!(world.status().unwrap().sides.iter().any(|side| side.is_working));
}
