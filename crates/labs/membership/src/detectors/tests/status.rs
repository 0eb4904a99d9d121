//! Tests the status against what the members go on to believe.

use crate::status::{Experience, StatusTrial, after_scene, assert_status, run_for};
use netsplit_membership::detectors::{Method, param};
use netsplit_sim::ServiceState::{Partial, Recovering, Working};
use netsplit_sim::{Health, MS, NodeId, Setting, Sim, Value};

const FOUR: Setting = param::members.is(4);
const SWIM: Setting = param::method.is(Method::Swim);

/// Once things have settled, a member should always trust exactly those that haven't crashed.
fn judge(world: &mut dyn Sim) -> Experience {
    run_for(world, 20_000 * MS);
    let nodes = world.frame().nodes;
    let alive_besides = |me: NodeId| {
        let others = nodes.iter().filter(|node| node.id != me && node.health != Health::Crashed);
        Value::List(others.map(|node| node.id.into()).collect())
    };
    let served = nodes.iter().filter(|node| node.health == Health::Up).map(|node| node.id).collect();
    let mut experience = Experience { served, ..Experience::default() };
    for _ in 0..10 {
        run_for(world, 370 * MS);
        for node in experience.served.iter() {
            let fields = world.inspect_node(node).fields;
            if fields.iter().any(|field| field.name == "trusts" && field.value != alive_besides(node)) {
                experience.unserved.insert(node);
            }
        }
    }
    experience
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[FOUR],
        &[param::members.is(3), param::method.is(Method::Accrual)],
        &[SWIM],
        &[FOUR, SWIM, param::lifeguard.on()],
        &[FOUR, param::trust.off()],
        &[FOUR, SWIM, param::refute.off()],
    ],
    gap: 2_500 * MS,
    judge,
    states: &[Working, Recovering, Partial],
    can_depend_on_luck: |_| false,
};

#[test]
fn the_status_tells_a_crash_from_a_bad_link_and_a_slow_member() {
    for (scene, state, words) in [
        ("dies", Working, "Member 3 has crashed. The other 4 have noticed"),
        ("others-ask", Working, "Indirect probes"),
        ("slow-member", Partial, "too late"),
        ("for-ever-bug", Partial, "never withdrawn"),
    ] {
        assert_status(&*after_scene("detectors", scene), state, words);
    }
}
