//! Tests the status against what the validators go on to finalize.

use crate::replay::typed;
use crate::status::{Experience, StatusTrial, after_scene, apply, assert_status, run_for};
use netsplit_consensus::proof_of_stake::param;
use netsplit_kit::script::{kill, restart};
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{Health, MS, NodeId, Sim, Value};
use netsplit_test_support::inspect::field_value;

fn has_finalized_beyond(world: &dyn Sim, node: NodeId, height: u64) -> bool {
    let field = field_value(world, node, "finalized up to");
    matches!(field, Some(Value::Int(finalized)) if finalized as u64 > height)
}

/// A validator is served if it finalizes a block that doesn't exist yet.
fn judge(world: &mut dyn Sim) -> Experience {
    let nodes = world.frame().nodes;
    let height = nodes.iter().filter_map(|node| Some(node.glyph.epoch?.number)).max().unwrap_or(0);
    let running = || nodes.iter().filter(|node| node.health == Health::Up).map(|node| node.id);
    let seconds = if param::leak.on().holds_in(world) { 60 } else { 7 };
    for _ in 0..seconds {
        if !running().all(|node| has_finalized_beyond(world, node, height)) {
            run_for(world, 1_000 * MS);
        }
    }
    Experience::of(running(), |node| has_finalized_beyond(world, *node, height))
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[param::deposit.is(3)],
        &[param::validators.is(3), param::spacing.is(2)],
        &[param::validators.is(5), param::two_thirds.off()],
        &[param::leak.on(), param::leak_rate.percent(30)],
    ],
    gap: 800 * MS,
    judge,
    states: &[Working, Partial, Blocked],
    can_depend_on_luck: |world| world.frame().cuts.iter().any(|cut| cut.one_way),
};

#[test]
fn the_status_reports_missing_stake_slashing_and_conflicting_finality() {
    for (scene, state, words) in [
        ("a-third-away", Blocked, "50% of the stake"),
        ("both-sides", Working, "two rival blocks"),
        ("surround", Working, "surround vote"),
        ("leak-split", Partial, "Start a new run"),
    ] {
        assert_status(&*after_scene("proof-of-stake", scene), state, words);
    }
}

#[test]
fn payments_from_both_sides_become_final_only_after_the_partition() {
    let split = "500 cut v1 v2 | v3 v4; 510 v1 pay number=1; 510 v3 pay number=2";
    let settled = |inputs: &str| typed("proof-of-stake", inputs, 8_000).told("proof-of-stake.settles").len();
    assert_eq!((settled(split), settled(&format!("{split}; 2500 heal"))), (0, 4));
}

#[test]
fn the_status_stays_green_once_finality_has_recovered() {
    for outage in [300, 500, 700, 900] {
        let world = &mut *after_scene("proof-of-stake", "both-sides");
        for (input, wait) in [
            (kill(NodeId(3)), 250),
            (kill(NodeId(2)), outage),
            (restart(NodeId(2)), 0),
            (restart(NodeId(3)), 0),
        ] {
            apply(world, &input);
            run_for(world, wait * MS);
        }
        let is_green: Vec<bool> = (0..100)
            .map(|_| {
                run_for(world, 20 * MS);
                world.status().is_some_and(|status| status.state == Working)
            })
            .collect();
        assert!(is_green.is_sorted() && is_green.contains(&true), "after {outage} ms");
    }
}
