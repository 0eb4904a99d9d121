//! Tests the balancer's status.

use crate::status::{Experience, StatusTrial, after_scene, apply, assert_status, run_for, running};
use netsplit_kit::script::{cut, kill, restart};
use netsplit_services::load_balancing::{Algorithm, BALANCER, param};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{Input, MS, NodeId, Outcome, Sim};
use netsplit_test_support::inspect::has_succeeded;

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
    states: &[Working, Partial, Blocked],
    // Only the settings with a standby server have three servers.
    can_depend_on_luck: |world| world.frame().nodes.iter().filter(|node| node.kind == "server").count() == 3,
};

fn judge(world: &mut dyn Sim) -> Experience {
    run_for(world, 300 * MS);
    let first = world.client_operations().len();
    run_for(world, 3_000 * MS);
    Experience::of(running(world, "client"), |client| {
        let mut new = world.client_operations().iter_from(first);
        new.any(|it| it.client == *client && has_succeeded(it))
    })
}

#[test]
fn requests_pile_up_only_when_the_status_says_overloaded() {
    let world = &mut *after_scene("load-balancing", "round-robin");
    for (node, state, load) in [(1, Working, "93%"), (2, Partial, "140%")] {
        apply(world, &kill(NodeId(node)));
        run_for(world, 3_000 * MS);
        assert_status(world, state, load);
        let open = world.client_operations().iter().filter(|it| it.ended.is_none()).count();
        assert_eq!(open > 60, state == Partial, "{open}");
    }
}

#[test]
fn a_crashed_client_takes_its_share_of_the_load_away() {
    let world = &mut *after_scene("load-balancing", "round-robin");
    apply(world, &kill(NodeId(5)));
    assert_status(world, Working, "35%");
}

#[test]
fn refusals_do_not_starve_the_last_reachable_server() {
    let world = &mut *after_scene("load-balancing", "round-robin");
    apply(world, &cut(&[&[1, 2, 3].map(NodeId), &[0, 4, 5, 6].map(NodeId)]));
    assert_status(world, Partial, "Panic mode");
    assert!(world.status().is_some_and(|status| status.evidence.contains("ignores its health checks")));
    assert_eq!(judge(world).served.len(), 2);
}

#[test]
fn the_remedy_for_panic_mode_ends_the_overload_too() {
    let world = &mut *after_scene("load-balancing", "round-robin");
    for server in 1..=3 {
        apply(world, &kill(NodeId(server)));
    }
    assert_status(world, Partial, "Restart Server 1 and Server 2.");
}

#[test]
fn a_restarted_balancer_recovers_without_a_relapse() {
    for downtime in [30, 250, 410, 900] {
        let world = &mut *after_scene("load-balancing", "round-robin");
        apply(world, &kill(BALANCER));
        run_for(world, downtime * MS);
        apply(world, &restart(BALANCER));
        let mut states = Vec::new();
        for _ in 0..300 {
            states.extend(world.status().map(|status| status.state));
            run_for(world, 5 * MS);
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
        let mut world = after_scene("load-balancing", "round-robin");
        apply(&mut *world, &cut(&[&[NodeId(5)], &[0, 1, 2, 3, 4, 6].map(NodeId)]));
        run_for(&mut *world, downtime * MS);
        apply(&mut *world, &Input::HealAll);
        for _ in 0..200 {
            let before = lost(&*world);
            let state = world.status().map(|status| status.state);
            run_for(&mut *world, 5 * MS);
            assert!(lost(&*world) == before || state == Some(Recovering), "after {downtime} ms");
        }
        assert_status(&*world, Working, "Available");
    }
}
