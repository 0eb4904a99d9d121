//! Tests for the CAP theorem lab: its scenes and the table of strategies.

mod judge;
mod status;

use crate::every::TestPlan;
use crate::replay::{broken, causes, replay, violated_at};
use netsplit_kit::experiment::PublishedFigure;
use netsplit_kit::script::{cut, heal, kill, run_command};
use netsplit_sim::{MS, NodeId, PropertyStatus, Trace};
use netsplit_test_support::inspect::standing;
use netsplit_test_support::runs::{Played, lab, measured, played, run, scripted, told_in_file, world};

pub const PLAN: TestPlan =
    TestPlan { judge: judge::JUDGE, status: Some(&status::TRIAL), ..TestPlan::DEFAULT };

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
    assert_eq!(scene("older-later-bug").violated(), ["Linearizability", "Availability"]);
}

#[test]
fn each_side_of_the_theorem_violates_one_property() {
    assert_eq!(scene("read-refused").violated(), ["Availability"]);
    assert_eq!(scene("read-stale").violated(), ["Linearizability"]);
}

#[test]
fn every_strategy_is_judged_on_both_properties_and_fails_the_one_that_it_gives_up() {
    let [n1, n2, n3, c1, c2] = [0, 1, 2, 3, 4].map(NodeId);
    let inputs = [
        (10, cut(&[&[n1, c1], &[n2, n3, c2]])),
        (20, run_command(c1, "write", &[("to", "n1"), ("key", "x"), ("value", "1")])),
        (200, run_command(c2, "read", &[("to", "n2"), ("key", "x")])),
        (300, run_command(c2, "write", &[("to", "n2"), ("key", "x"), ("value", "2")])),
        (500, heal()),
    ];
    for strategy in 0..5 {
        let played = scripted(lab("partitions"), &[("strategy", strategy), ("rate", 0)], 1, &inputs, 10_000);
        assert_eq!(played.world.verdicts().len(), if strategy == 2 { 5 } else { 4 });
        assert_eq!(played.violated(), [if strategy < 2 { "Availability" } else { "Linearizability" }]);
        assert_eq!(played.world.violation_count(), 0, "the search doesn't count it as a find");
    }
}

#[test]
fn a_request_to_a_crashed_server_does_not_violate_availability() {
    let inputs = [(10, kill(NodeId(0))), (20, run_command(NodeId(3), "read", &[("to", "n1"), ("key", "x")]))];
    scripted(lab("partitions"), &[("rate", 0)], 1, &inputs, 2_000).assert_nothing_violated();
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
    assert_eq!(played.violated(), ["Availability"], "a local read doesn't promise linearizability");
}

#[test]
fn quorum_reads_are_never_called_stale() {
    let mut world = world(lab("partitions"), &[("rate", 1_000), ("clients", 4)], 1);
    let mut trace = Trace::default();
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
    let file = include_str!("cases/partitions-same-value.json");
    assert_eq!(told_in_file(file, 200, "partitions.alone").1.len(), 2);
    assert_eq!(told_in_file(file, 200, "conflicts.latest-wins").1, []);
}

#[test]
fn abandoned_writes_leave_linearizability_decided() {
    let cases = [
        (include_str!("cases/cap-checker-stalls.json"), 8_000),
        (include_str!("cases/cap-verdict-unknown.json"), 75_000),
    ];
    for (file, until_ms) in cases {
        let (world, _) = told_in_file(file, until_ms, "");
        assert_eq!(standing(&*world, "Linearizability"), PropertyStatus::Holds);
    }
}

#[test]
fn wiping_the_last_copy_is_reported_immediately() {
    let inputs = "100 c1 write to=n1 key=x value=1; 500 wipe n1; 510 wipe n2; 520 wipe n3";
    let played = replay("partitions", "rate=0", inputs, 530);
    assert_eq!(violated_at(&played, "Durability"), Some(520));
    assert_eq!(broken(&played), ["assumption.disks"]);
}

#[test]
fn the_writes_of_a_wiped_server_are_not_taken_for_duplicates() {
    let inputs = "100 c1 write to=n1 key=x value=1; 500 wipe n1; 510 restart n1; 520 c1 write to=n1 key=x \
        value=2; 2000 c2 read to=n2 key=x";
    let played = replay("partitions", "rate=0 strategy=the-latest-wins", inputs, 3_000);
    assert_eq!(played.reads(4)[0].1.as_deref(), Some("2"));
    assert_eq!(violated_at(&played, "Durability"), None);
}

#[test]
fn a_write_that_loses_to_an_earlier_one_is_lost_in_a_cp_store() {
    let inputs = "100 c1 write to=n1 key=x value=1; 200 c1 write key=x value=2; 450 cut n1 n2 | n3; 500 wipe \
        n1; 500 wipe n2; 510 restart n1; 510 restart n2; 600 c1 write key=x value=3; 1000 heal";
    let played = replay("partitions", "rate=0", inputs, 3_000);
    assert_eq!(played.violated(), ["Durability"]);
}

#[test]
fn the_write_of_a_crashed_client_does_not_count_as_acknowledged() {
    let inputs = "100 c1 write key=x value=1; 140 kill c1; 300 restart c1; 400 c1 read key=y";
    replay("partitions", "rate=0", inputs, 600).assert_nothing_violated();
}

#[test]
fn a_higher_timestamp_elsewhere_does_not_excuse_a_wiped_write() {
    let inputs = "1 cut n1 | n2 n3; 1 skew n2 offset=5000; 100 c2 write to=n2 key=x value=old; 500 c1 \
        write to=n1 key=x value=new; 800 wipe n1";
    let played = replay("partitions", "rate=0 strategy=the-latest-wins", inputs, 900);
    assert_eq!(violated_at(&played, "Durability"), Some(800));
}

#[test]
fn last_write_wins_is_blamed_when_a_fast_clock_defeats_a_later_write() {
    let inputs = "50 cut n1 | n2 n3; 100 c1 write to=n1 key=x value=7; 1000 c2 write to=n2 key=x value=9; \
        2000 heal";
    let play = |inputs: &str| replay("partitions", "rate=0 strategy=the-latest-wins", inputs, 4_000);
    play(inputs).assert_nothing_violated();
    let skewed = play(&format!("1 skew n1 offset=5000; {inputs}"));
    assert_eq!(causes(&skewed, "Later Write Survives"), ["setting"]);
}
