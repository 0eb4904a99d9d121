//! Tests for the CAP theorem lab: its scenes and the table of strategies.

use crate::labs::support::{Played, lab, measured, played, run, told_in_file, world};
use netsplit_kit::experiment::PublishedFigure;
use netsplit_sim::{MS, Trace};

fn scene(id: &str) -> Played {
    played(lab("partitions"), id)
}

/// Gilbert and Lynch 2002: a consistent store can't be available on both sides of a partition.
#[test]
fn only_the_consistent_strategies_refuse_requests() {
    let refused = |id: &str| scene(id).milestones("refused");
    assert_eq!([refused("split-all"), refused("split-majority"), refused("split-latest")], [2, 1, 0]);
    assert!(scene("split-latest").milestones("write lost") > 0);
    for id in ["split-both", "split-merged"] {
        assert_eq!((refused(id), scene(id).milestones("write lost")), (0, 0), "{id}");
    }
}

#[test]
fn without_write_back_a_later_read_returns_an_older_value() {
    assert_eq!(scene("older-later-bug").violated(), ["Linearizability"]);
}

/// Each strategy is available on exactly the sides that the theorem allows.
#[test]
fn each_strategy_is_available_on_the_sides_that_cap_allows() {
    let rows = measured(lab("partitions"), "same-split", &[("trials", "40")]);
    assert_eq!(rows.len(), 5);
    for row in &rows {
        for (published, tally) in row.published.iter().zip(&row.tallies).take(2) {
            let Some(PublishedFigure::Share(share)) = published else {
                panic!("{}: nothing published", row.label)
            };
            assert_eq!(tally.share(), Some(*share), "{}", row.label);
        }
    }
}

#[test]
fn a_local_read_is_answered_where_a_quorum_read_is_refused() {
    let played = scene("per-request");
    assert_eq!(played.facts("partitions.refuses"), [["n1", "c1", "x?", "1", "2"]]);
    assert_eq!(played.reads(3), [(445, Some("1".to_owned()))]);
    assert_eq!(played.facts("partitions.stale"), [["c1", "c2", "x←2"]]);
    assert!(played.violated().is_empty(), "a local read doesn't promise linearizability");
}

#[test]
fn quorum_reads_are_never_called_stale() {
    let (mut world, mut trace) =
        (world(lab("partitions"), &[("rate", 1_000), ("clients", 4)], 1), Trace::default());
    run(&mut *world, 10_000 * MS, &mut trace);
    let count = |id| trace.story.iter().filter(|told| told.line.id == id).count();
    assert!(count("client.read") > 30);
    assert_eq!(count("partitions.stale"), 0);
}

#[test]
fn a_write_that_times_out_in_its_second_phase_is_not_called_refused() {
    let played = scene("older-later-bug");
    assert_eq!(played.facts("partitions.unconfirmed"), [["n1", "c1", "x←2", "1", "2"]]);
    assert_eq!(played.facts("partitions.unsure"), [["c1", "x←2"]]);
}

#[test]
fn no_value_is_reported_lost_to_an_equal_one() {
    let file = include_str!("../../cases/partitions-same-value.json");
    assert_eq!(told_in_file(file, 200, "partitions.alone").1.len(), 2);
    assert_eq!(told_in_file(file, 200, "conflicts.latest-wins").1, []);
}
