//! Tests for the gossip lab.

mod faults;
mod figures;
mod judge;
mod scenes;
mod status;

use crate::every::TestPlan;
use crate::replay::{broken, typed};
use netsplit_sim::PropertyStatus;
use netsplit_test_support::inspect::standing;
use netsplit_test_support::runs::{assert_says, lab, scripted, set, world};

pub const PLAN: TestPlan =
    TestPlan { judge: judge::JUDGE, status: Some(&status::TRIAL), ..TestPlan::DEFAULT };

/// With half of the calls wasted, 30 rounds of anti-entropy are too few for 500 running nodes.
#[test]
fn too_few_rounds_of_anti_entropy_cause_no_violation() {
    let settings = [("nodes", 1_000), ("dead", 5_000), ("spread", 2), ("feedback", 1)];
    scripted(lab("gossip"), &settings, 1, &[], 30_200).assert_nothing_violated();
}

/// Rumour mongering can leave a residue, so it doesn't promise to reach every node. Anti-entropy has no
/// rumours, so it doesn't promise that rumours end.
#[test]
fn each_method_is_checked_only_for_the_properties_it_guarantees() {
    let judged = |spread| {
        let verdicts = world(lab("gossip"), &[("spread", spread)], 1).verdicts();
        ["Reaches Everybody", "Rumours End"]
            .map(|id| verdicts.iter().any(|verdict| verdict.property.label.id() == id))
    };
    assert_eq!([0, 1, 2].map(judged), [[false, true], [true, false], [true, true]]);
}

#[test]
fn wiping_the_last_copy_of_an_update_or_a_deletion_is_reported_immediately() {
    for command in ["tell", "delete"] {
        let after = |fault| typed("gossip nodes=10", &format!("2010 n3 {command}; 2020 {fault} n3"), 2_021);
        let wiped = after("wipe");
        let crashed = after("kill");
        assert_eq!((wiped.violated(), broken(&wiped)), (vec!["Durability"], vec!["assumption.disk"]));
        assert_eq!((crashed.violated(), broken(&crashed)), (vec![], vec![]));
    }
}

#[test]
fn a_wiped_node_that_gets_its_copy_back_has_not_resurrected_it() {
    let played = typed("gossip nodes=10 spread=anti-entropy", "2000 wipe n3; 2010 restart n3", 4_000);
    assert_eq!((played.field(2, "update made by"), played.violated()), ("n1".to_owned(), vec![]));
}

#[test]
fn a_rumour_that_is_rarely_pulled_can_outlast_the_deadline_without_violation() {
    let settings = [("mode", 1), ("counter", 1), ("k", 8), ("dead", 5_000), ("loss", 4_000)];
    let at = |ms| standing(&*scripted(lab("gossip"), &settings, 1, &[], ms).world, "Rumours End");
    assert_eq!([at(30_100), at(200_000)], [PropertyStatus::Unknown, PropertyStatus::Holds]);
}

#[test]
fn changing_a_start_only_setting_during_a_run_is_refused_with_a_reason() {
    let refused = world(lab("gossip"), &[], 1).check_input(&set("nodes", 20)).expect_err("it isn't live");
    assert_says(&refused.to_string(), &["`nodes`", "at the start"]);
}

#[test]
fn a_fast_clock_that_undoes_a_later_update_or_deletion_is_reported() {
    for command in ["tell", "delete"] {
        let with_offset = |offset: u32| {
            let lines = format!("3000 skew n1 offset={offset}; 3100 n1 tell; 3102 n2 {command}");
            typed("gossip nodes=10 spread=anti-entropy", &lines, 6_000)
        };
        let far = with_offset(9_000);
        assert_eq!(
            (far.violated(), broken(&far)),
            (vec!["Later Write Survives"], vec!["gossip.wrong-clock"])
        );
        with_offset(1).assert_nothing_violated();
    }
}
