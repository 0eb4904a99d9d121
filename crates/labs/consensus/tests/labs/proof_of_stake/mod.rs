//! Tests for the scenes of the proof-of-stake lab.

mod judge;
mod status;
mod vote_set;

use crate::consensus::assumptions;
use netsplit_consensus::proof_of_stake::lab::{CODE, FACTORY};
use netsplit_sim::{Input, PropertyStatus, Trace};
use netsplit_test_kit::runs::{Played, assert_says, played, read_file, run, told_in_file};
use netsplit_test_kit::{LazyLab, read_lab, standard_tests};

pub static LAB: LazyLab = LazyLab::new(|| read_lab("proof-of-stake", &CODE, &FACTORY));

standard_tests!(LAB, judge::JUDGE, status::TRIAL);

fn scene(id: &str) -> Played {
    played(&LAB, id)
}

#[test]
fn block_1_is_the_first_checkpoint_to_be_justified_and_finalized() {
    let played = scene("final");
    let first = |id| played.told(id).first().map_or_default(|(_, line)| line.clone());
    assert!(first("proof-of-stake.justifies").contains("block 1"));
    assert!(first("proof-of-stake.finalizes").contains("block 1"));
    played.assert_nothing_violated();
}

#[test]
fn nothing_is_finalized_without_two_thirds_of_the_stake() {
    let played = scene("a-third-away");
    let last = played.told("proof-of-stake.finalizes").last().map(|(at, _)| *at);
    assert!(last < Some(900), "two of four are down from 900 ms on: {last:?}");
    assert!(played.told("proof-of-stake.proposes").iter().any(|(at, _)| *at > 2_000), "the chain goes on");
}

/// Theorem 1 (Accountable Safety): finalising two conflicting histories costs a third of all deposits.
#[test]
fn finalizing_conflicting_checkpoints_costs_a_third_of_the_stake() {
    let played = scene("two-histories");
    let told = played.facts("proof-of-stake.two-final");
    assert!(told.len() == 1 && told[0][3..] == ["2", "6"], "2 of 6 coins: {told:?}");
    assert_eq!(played.violated(), ["Finality"]);
}

#[test]
fn a_surround_vote_is_slashed_without_any_double_vote() {
    let played = scene("surround");
    assert_eq!(played.facts("proof-of-stake.surround-vote")[0][1..], ["v1", "0", "3", "1", "2"]);
    assert!(played.told("proof-of-stake.double-vote").is_empty());
    assert_eq!((played.field(0, "stake"), played.violated()), ("0".to_owned(), vec![]));
}

/// Of seven validators, two are slashed and two crash at 3 s. The other three hold only three fifths of the
/// remaining stake.
#[test]
fn slashed_validators_neither_vote_nor_propose() {
    let case = include_str!("cases/pos-slashed-votes-still-count.json");
    let told = |id| told_in_file(&LAB, case, 20_000, id).1;
    let finalized = told("proof-of-stake.finalizes");
    let highest = |until: u64| {
        let blocks = finalized.iter().filter(|(at, _)| *at <= until);
        blocks.map(|(_, facts)| facts[1].parse::<u64>().expect("a block's height")).max()
    };
    assert_eq!(highest(20_000), highest(3_100));
    for id in ["proof-of-stake.proposes", "proof-of-stake.votes"] {
        let later: Vec<_> = told(id).into_iter().filter(|(at, _)| *at > 4_000).collect();
        assert!(
            later.len() > 20 && later.iter().all(|(_, facts)| !["v1", "v2"].contains(&&*facts[0])),
            "{id}"
        );
    }
}

/// Two validators are slashed and one crashes. Four of seven would be too few, but they hold four fifths of
/// the remaining stake.
#[test]
fn slashed_stake_is_not_part_of_the_total() {
    let case = include_str!("cases/pos-slashed-votes-still-count.json").replace("kill v7", "heal");
    let (_, finalized) = told_in_file(&LAB, &case, 8_000, "proof-of-stake.finalizes");
    assert!(finalized.iter().any(|(at, _)| *at > 7_000));
}

/// §4.2: 70% of 70% is less than half, so after two leaks the two active validators hold two thirds of the
/// stake.
#[test]
fn the_inactivity_leak_restores_finality() {
    let played = scene("leak");
    let leaks = played.facts("proof-of-stake.leaks");
    assert!(leaks.iter().all(|facts| ["v3", "v4"].contains(&&*facts[0])), "{leaks:?}");
    assert_eq!([&leaks[0][2], &leaks[2][2]], ["70", "49"]);
    let justified = played.facts("proof-of-stake.justifies");
    let is_justified = |block: &String| justified.iter().any(|facts| facts[1] == *block);
    assert!(!is_justified(&leaks[0][1]) && is_justified(&leaks[2][1]));
    assert!(played.told("proof-of-stake.finalizes").iter().any(|(at, _)| *at > 3_000));
    played.assert_nothing_violated();
}

/// §4.2: no validator is slashed, and each keeps the checkpoint that it finalized first.
#[test]
fn the_inactivity_leak_splits_the_chain_for_good_in_a_long_partition() {
    let played = scene("leak-split");
    assert_eq!(
        (played.violated(), played.milestones("stake lost")),
        (vec!["Accountable Safety", "Finality"], 0)
    );
    assert_ne!(played.field(0, "block hash"), played.field(2, "block hash"));
    assert_eq!([played.field(0, "stake"), played.field(2, "stake")], ["1", "1"]);
}

/// Regression test: with a clock 1 ppm fast, the slot timer fired 1 µs early, and the validator kept waiting
/// for that last microsecond.
#[test]
fn a_clock_that_is_a_little_fast_changes_nothing() {
    let scenario = read_file(&LAB, include_str!("cases/pos-fast-clock.json"));
    let told = |skewed: Option<i32>| {
        let mut world = LAB.build(&scenario.settings, scenario.seed).expect("valid settings");
        let mut trace = Trace::default();
        run(&mut *world, 10_000, &mut trace);
        let Input::Skew { node, offset, .. } = scenario.inputs[0].input else { panic!("a clock is set") };
        if let Some(drift) = skewed {
            world.apply_input(&Input::Skew { node, offset, drift }, Some(&mut trace)).expect("v1 is there");
        }
        run(&mut *world, 30_000_000, &mut trace);
        assert_eq!((world.when().at, world.violation_count()), (30_000_000, 0));
        let lines = trace.story.iter().filter(|told| told.event.is_some());
        lines.map(|told| told.line.plain_text(world.node_names())).collect::<Vec<_>>()
    };
    let right = told(None);
    assert!(right.len() > 500, "{} sentences in 150 slots", right.len());
    for drift in [1, -1, 20] {
        assert_eq!(told(Some(drift)), right, "{drift} ppm");
    }
}

#[test]
fn accountable_safety_is_unknown_once_the_monitor_has_dropped_old_votes() {
    let (world, _) = told_in_file(&LAB, include_str!("cases/pos-old-double-votes.json"), 43_000, "");
    assert_eq!(world.verdicts()[0].standing, PropertyStatus::Unknown);
}

#[test]
fn conflicting_finality_is_a_violation_even_if_the_culprits_can_be_slashed() {
    let conflict = played(&LAB, "two-histories");
    assert_eq!(conflict.violated(), ["Finality"]);
    assert_says(&assumptions(&conflict), &["2 of the 6 coins"]);
    assert_eq!(assumptions(&played(&LAB, "both-sides")), "");
}
