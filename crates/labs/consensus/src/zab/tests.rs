//! Tests for the scenes of the Zab lab.

use crate::every::TestPlan;
use netsplit_test_support::runs::{Played, lab, played};

pub const PLAN: TestPlan = TestPlan::DEFAULT;

fn scene(id: &str) -> Played {
    played(lab("zab"), id)
}

fn found(played: &Played) -> Vec<Option<String>> {
    played.reads(4).into_iter().map(|(_, value)| value).collect()
}

#[test]
fn a_read_is_stale_without_sync_and_fresh_with_it() {
    let (past, sync) = (scene("past"), scene("sync"));
    assert_eq!((found(&past), past.milestones("read the past")), (vec![Some("1".to_owned())], 1));
    assert_eq!((found(&sync), sync.milestones("read the past")), (vec![Some("2".to_owned())], 0));
}

#[test]
fn a_new_epoch_begins_with_the_newest_history() {
    let played = scene("leader-dies");
    // Each entry lists the leader, its epoch, the server whose history it adopts and that history's length.
    assert_eq!(
        played.facts("zab.begins-with"),
        [["n3", "1", "n3", "0 transactions"], ["n2", "2", "n2", "1 transaction"]]
    );
}

#[test]
fn a_transaction_that_only_the_old_leader_had_is_discarded() {
    let played = scene("given-up");
    assert_eq!((played.milestones("given up"), played.violated()), (1, vec![]));
}

#[test]
fn reads_violate_fifo_order_or_linearizability_with_their_rules_off() {
    for (id, property) in [("own-write-bug", "FIFO Client Order"), ("stale-sync-bug", "Linearizability")] {
        assert_eq!(scene(id).violated(), [property]);
    }
}
