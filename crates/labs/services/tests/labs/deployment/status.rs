//! Tests the status of a rollout.

use super::LAB;
use netsplit_kit::script::{kill, set};
use netsplit_services::deployment::{BALANCER, FIRST_SERVER, PEOPLE, Strategy, param};
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Recovering, Working};
use netsplit_sim::{Health, MS, Micros, Outcome, Sim, Value};
use netsplit_test_kit::inspect::has_succeeded;
use netsplit_test_kit::status::{
    Experience, StatusTrial, after_scene, apply, assert_status, run_for, wait_until, work_for,
};

/// The judge watches the requests for this long, to see whether some of them fail.
const SAMPLE: Micros = 1_600 * MS;
/// With long delays, the odd request still gets through in time. It takes one in this many to make a service.
const SERVED_ONE_IN: usize = 20;

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[param::strategy.is(Strategy::AllAtOnce), param::boot.ms(1_500)],
        &[param::strategy.is(Strategy::BlueGreen), param::servers.is(2)],
        &[param::strategy.is(Strategy::Canary), param::bad.percent(50)],
        &[param::strategy.is(Strategy::FeatureFlag), param::boot.ms(100), param::noise.percent(20)],
        &[param::ready.off(), param::drain.off(), param::careful.off()],
    ],
    gap: 1_000 * MS,
    judge,
    prompt: 2 * SAMPLE,
    patience: 30_000 * MS,
    states: &[Working, Recovering, Partial, Blocked, Finished],
};

/// Returns how many new requests succeed within `time` µs, and how many fail.
fn outcomes(world: &mut dyn Sim, time: Micros) -> (usize, usize) {
    let first = world.client_operations().len();
    apply(world, &set(param::rate.per_second(30)));
    run_for(world, time);
    let ended = || world.client_operations().iter_from(first).filter_map(|it| it.ended.as_ref());
    let succeeded = ended().filter(|(_, outcome)| matches!(outcome, Outcome::Ok(_))).count();
    (succeeded, ended().count() - succeeded)
}

fn versions(world: &dyn Sim) -> Vec<u64> {
    world.frame().nodes.into_iter().filter_map(|node| Some(node.glyph.epoch?.number)).collect()
}

/// Whether a server fails to start the version that the balancer has assigned to it, or to report back.
fn is_rollout_held_up(world: &dyn Sim) -> bool {
    let frame = world.frame();
    let fields = world.inspect_node(BALANCER).fields;
    let field = |name| fields.iter().find(|field| field.name == name).map(|field| &field.value);
    let (Some(target), Some(Value::Map(assigned))) = (field("target version"), field("versions")) else {
        return false;
    };
    let is_cut_off =
        |node| frame.cuts.iter().any(|cut| cut.blocks(node, BALANCER) || cut.blocks(BALANCER, node));
    let servers = frame.nodes.iter().filter(|node| node.kind == "server");
    servers.zip(assigned).any(|(server, (_, version))| {
        version == target && (server.health != Health::Up || is_cut_off(server.id))
    })
}

fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    let people = world.frame().nodes.swap_remove(PEOPLE.index());
    if people.health != Health::Up || people.is_disk_stalled {
        return Experience::default();
    }
    let before = versions(world);
    let first = world.client_operations().len();
    let (_, failed) = outcomes(world, SAMPLE);
    let is_served = wait_until(world, time.saturating_sub(SAMPLE), |world| {
        let ended = || world.client_operations().iter_from(first).filter(|it| it.ended.is_some());
        ended().filter(|it| has_succeeded(it)).count() * SERVED_ONE_IN > ended().count()
    });
    Experience {
        was_finished: is_served && failed == 0 && versions(world) == before,
        was_impaired: failed > 0 || is_rollout_held_up(world),
        ..Experience::of([PEOPLE], |_| is_served)
    }
}

#[test]
fn the_stated_share_of_requests_fails() {
    let world = &mut *after_scene(&LAB, "one-by-one");
    for (input, share) in
        [(kill(FIRST_SERVER), 33), (set(param::bad.percent(25)), 50), (set(param::loss.percent(10)), 73)]
    {
        apply(world, &input);
        assert_status(world, Partial, &format!("About {share}%"));
        let (succeeded, failed) = outcomes(world, 40_000 * MS);
        assert!((100 * failed / (succeeded + failed)).abs_diff(share) < 5, "{succeeded} and {failed}");
    }
}

#[test]
fn a_rollback_starts_only_on_request_and_gets_stuck_at_a_crashed_server() {
    let world = &mut *after_scene(&LAB, "one-by-one");
    apply(world, &kill(FIRST_SERVER));
    work_for(world, 15_000 * MS);
    assert_status(world, Partial, "About 33%");
    let rollback = world.work().expect("the balancer is up").input;
    apply(world, &rollback);
    run_for(world, 5_000 * MS);
    assert_eq!(world.work(), None);
    assert_status(world, Partial, "Only the rollout is stuck. Server 1 is down.");
    assert_eq!(outcomes(world, 5_000 * MS).1, 0);
}
