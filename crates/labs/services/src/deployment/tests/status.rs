//! Tests the status of a rollout.

use crate::status::{Experience, StatusTrial, after_scene, apply, assert_status, run_for, work_for};
use netsplit_kit::script::{kill, set};
use netsplit_services::deployment::{FIRST_SERVER, PEOPLE, Strategy, param};
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Working};
use netsplit_sim::{Health, MS, Micros, Outcome, Sim};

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
    states: &[Working, Partial, Blocked, Finished],
    can_depend_on_luck: |_| false,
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

fn judge(world: &mut dyn Sim) -> Experience {
    let versions = |world: &dyn Sim| -> Vec<u64> {
        world.frame().nodes.into_iter().filter_map(|node| Some(node.glyph.epoch?.number)).collect()
    };
    if world.frame().nodes[PEOPLE.index()].health != Health::Up {
        return Experience::default();
    }
    let before = versions(world);
    let (succeeded, failed) = outcomes(world, 5_000 * MS);
    let mut experience =
        Experience { was_finished: failed == 0 && versions(world) == before, ..Experience::default() };
    experience.record(PEOPLE, succeeded > 0);
    experience
}

#[test]
fn the_stated_share_of_requests_fails() {
    let world = &mut *after_scene("deployment", "one-by-one");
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
    let world = &mut *after_scene("deployment", "one-by-one");
    apply(world, &kill(FIRST_SERVER));
    work_for(world, 15_000 * MS);
    assert_status(world, Partial, "About 33%");
    let rollback = world.work().expect("the balancer is up").input;
    apply(world, &rollback);
    run_for(world, 5_000 * MS);
    assert_eq!(world.work(), None);
    assert_status(world, Partial, "stuck, but new requests succeed");
    assert_eq!(outcomes(world, 5_000 * MS).1, 0);
}
