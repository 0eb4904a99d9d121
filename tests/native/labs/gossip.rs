//! Tests for the gossip lab.

mod faults;
mod figures;
mod scenes;

use crate::labs::support::{lab, scripted, world};

/// With half of the calls wasted, 30 rounds of anti-entropy are too few for 500 running nodes.
#[test]
fn too_few_rounds_of_anti_entropy_cause_no_violation() {
    let settings = [("nodes", 1_000), ("dead", 5_000), ("spread", 2), ("feedback", 1)];
    assert!(scripted(lab("gossip"), &settings, 1, &[], 30_200).violated().is_empty());
}

/// Rumour mongering can leave a residue, so it doesn't promise to reach every node. Anti-entropy has no
/// rumours, so it doesn't promise that rumours end.
#[test]
fn each_method_is_checked_only_for_the_properties_it_guarantees() {
    let judged = |spread| {
        let verdicts = world(lab("gossip"), &[("spread", spread)], 1).verdicts();
        ["Reaches Everybody", "Rumours End"].map(|id| verdicts.iter().any(|verdict| verdict.property.label.id() == id))
    };
    assert_eq!([0, 1, 2].map(judged), [[false, true], [true, false], [true, true]]);
}
