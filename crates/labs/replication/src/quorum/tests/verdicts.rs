//! Regression tests for the verdicts on lost writes, stale reads and convergence.

use super::quorum;
use crate::replay::{broken, replay, violated_at};
use netsplit_sim::{PropertyStatus, When};
use netsplit_test_support::inspect::standing;
use netsplit_test_support::runs::{self, lab, scripted, world};
use std::collections::BTreeSet;

#[test]
fn the_lab_has_exactly_the_five_expected_properties() {
    let all: BTreeSet<_> = world(quorum(), &[("session", 1)], 0)
        .verdicts()
        .iter()
        .map(|verdict| verdict.property.label.id())
        .collect();
    let seen: BTreeSet<_> =
        ["No Lost Write", "Convergence", "Fresh Reads", "Read Your Writes", "No Resurrection"]
            .into_iter()
            .collect();
    assert_eq!(all, seen, "other tests see each of them violated");
}

#[test]
fn a_client_whose_write_has_lost_by_timestamp_can_still_use_the_key() {
    let case = include_str!("../cases/quorum-own-write-loses.json");
    let (mut world, found) = runs::told_in_file(case, 25_000, "quorum.found");
    let values: Vec<_> = found.iter().filter_map(|(_, facts)| facts.last()).collect();
    assert_eq!(values, ["2", "2", "4"]);
    assert_eq!(Vec::from_iter(runs::play_on(&mut *world, &[])), ["No Lost Write"]);
}

#[test]
fn wiping_the_last_copy_is_reported_immediately() {
    let inputs = "100 c1 write to=n1 key=x value=1; 500 wipe n1; 510 wipe n2; 520 wipe n3";
    let played = replay("quorum", "rate=0", inputs, 530);
    assert_eq!(violated_at(&played, "No Lost Write"), Some(520));
    assert_eq!(broken(&played), ["assumption.disks"]);
}

#[test]
fn the_writes_of_a_wiped_server_are_not_taken_for_duplicates() {
    let inputs = "100 c1 write to=n1 key=x value=1; 500 wipe n1; 510 restart n1; 520 c1 write to=n1 key=x \
        value=2; 2000 c2 read to=n2 key=x";
    let played = replay("quorum", "rate=0", inputs, 3_000);
    assert_eq!(played.reads(6)[0].1.as_deref(), Some("2"));
    played.assert_nothing_violated();
}

#[test]
fn an_older_version_does_not_stand_in_for_a_write_with_a_reused_number() {
    let inputs = "100 c1 write to=n1 key=x value=1; 300 c1 write to=n1 key=x value=2; 500 kill n1; 510 \
        restart n1; 600 c1 write to=n1 key=x value=3; 900 c2 read to=n2 key=x";
    let played = replay("quorum", "rate=0 persist=off", inputs, 1_000);
    assert_eq!(played.violated(), ["Fresh Reads", "No Lost Write"]);
}

#[test]
fn a_wipe_does_not_hide_a_resurrection() {
    let inputs = "100 c1 write to=n1 key=x value=1; 300 kill n3; 400 c1 delete to=n1 key=x; 900 wipe n1; 900 \
        kill n2; 910 restart n1; 910 restart n3";
    let played = replay("quorum", "rate=0 nodes=3", inputs, 4_000);
    assert!(played.violated().contains(&"No Resurrection"), "{:?}", played.violated());
}

#[test]
fn replicas_need_not_agree_while_clients_keep_writing() {
    let mut played = scripted(lab("quorum"), &[("rate", 500), ("delay_max", 80_000)], 1, &[], 15_000);
    for ms in (15_000..25_000).step_by(10) {
        played.world.run(When::after_all_events_at(ms * 1_000), None);
        assert_ne!(standing(&*played.world, "Convergence"), PropertyStatus::Violated, "at {ms} ms");
    }
}

#[test]
fn a_write_that_was_read_counts_although_its_writer_died() {
    let inputs = "100 c1 write to=n1 key=x value=1; 115 kill c1; 500 c2 read to=n2 key=x; 700 wipe n1; 700 \
        wipe n2; 800 wipe n3";
    let played = replay("quorum", "rate=0 nodes=3 read_first=off", inputs, 900);
    assert_eq!(violated_at(&played, "No Lost Write"), Some(800));
}

#[test]
fn raising_the_quorums_does_not_excuse_a_stale_read() {
    let inputs = "1 cut n1 | n2 n3; 100 c1 write to=n1 key=x value=1; 400 set w 2; 400 set r 2; \
        500 c2 read to=n2 key=x";
    let played = replay("quorum", "rate=0 nodes=3 r=1 w=1", inputs, 900);
    assert_eq!((played.violated(), broken(&played)), (vec!["Fresh Reads"], vec!["quorum.quorums-changed"]));
}
