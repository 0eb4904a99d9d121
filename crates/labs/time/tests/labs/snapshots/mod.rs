//! Tests for the snapshots lab: the paper's example, cuts made by hand, and the number of markers.

mod example;
mod judge;
mod status;

use netsplit_kit::experiment::PublishedFigure;
use netsplit_kit::script::{kill, restart, run_command};
use netsplit_sim::{Input, MS, NodeId};
use netsplit_test_kit::live::{after_scene, wait};
use netsplit_test_kit::replay::{broken, replay, scripted};
use netsplit_test_kit::runs::{Played, measured, played, world};
use netsplit_test_kit::{LazyLab, read_lab, standard_tests};
use netsplit_time::snapshots::lab::{CODE, FACTORY};

static LAB: LazyLab = LazyLab::new(|| read_lab("snapshots", &CODE, &FACTORY));

standard_tests!(LAB, judge::JUDGE, status::TRIAL);

const QUIET: &str = "rate=0 every=0 delay_min=30 delay_max=30";

fn scene(id: &str) -> Played {
    played(&LAB, id)
}

#[test]
fn the_recorded_state_of_figure_8_never_occurred() {
    let run = scene("figure-8");
    // p receives M′ before q receives the marker, so the run passes through all four states of Figure 7.
    assert!(run.told("snapshots.catches")[0].0 < run.told("snapshots.first-marker")[0].0);
    // p is in its first state and q in its second. c is empty, and c′ holds M′.
    assert_eq!(run.facts("snapshots.starts"), [["b1", "€100"]]);
    assert_eq!(run.facts("snapshots.first-marker"), [["b2", "b1", "€90"]]);
    assert_eq!(run.facts("snapshots.closes"), [["b1", "b2", "€10"]]);
    assert_eq!(run.milestones("state never occurred"), 1);
    run.assert_nothing_violated();
}

#[test]
fn a_snapshot_costs_one_marker_per_channel() {
    let rows = measured(&LAB, "markers", &[]);
    assert_eq!(rows.len(), 5);
    for (row, markers) in rows.iter().zip([2.0, 6.0, 12.0, 20.0, 30.0]) {
        assert_eq!(row.published, [Some(PublishedFigure::Mean(markers))]);
        assert_eq!(row.tallies[0].mean(), Some(markers));
    }
}

#[test]
fn two_initiators_take_one_snapshot_with_no_extra_markers() {
    let run = scene("two-initiators");
    assert_eq!(run.facts("snapshots.complete"), [["€280", "€20", "€300"]]);
    assert_eq!(run.trace.messages.iter().filter(|sent| sent.style.kind.id() == "Marker").count(), 6);
}

#[test]
fn a_cut_by_hand_is_inconsistent_exactly_if_the_payment_crosses_it_backwards() {
    // The payment leaves A at 20 ms and reaches B at 50 ms.
    for (a, b, verdict, facts) in [
        (10, 40, "snapshots.consistent", vec!["€200"]),
        (30, 60, "snapshots.consistent", vec!["€200"]),
        (30, 40, "snapshots.consistent-in-transit", vec!["€180", "€20"]),
        (70, 5, "snapshots.consistent-in-transit", vec!["€180", "€20"]),
        (10, 60, "snapshots.inconsistent", vec!["b1", "b2", "€20"]),
    ] {
        let mut inputs = [(20, "b1 pay to=b2 amount=20"), (a, "b1 record"), (b, "b2 record")];
        inputs.sort_unstable();
        let run = scripted(&LAB, &format!("{QUIET} banks=2 by_hand=on"), 1, &inputs, 100);
        assert_eq!(run.facts(verdict), [facts], "A at {a} ms, B at {b} ms");
        assert_eq!(run.violated().is_empty(), verdict != "snapshots.inconsistent");
    }
}

#[test]
fn a_bank_pays_only_what_it_has_and_only_to_another_bank() {
    let run = scripted(&LAB, QUIET, 1, &[(1, "b1 pay to=b2 amount=101"), (2, "b1 pay to=b1 amount=1")], 100);
    assert_eq!((run.trace.messages.len(), run.field(0, "balance").as_str()), (0, "€100"));
    for amount in ["0", "-5", "ten", "1000000"] {
        let input = run_command(NodeId(0), "pay", &[("to", "b2"), ("amount", amount)]);
        assert!(world(&LAB, &[], 1).check_input(&input).is_err(), "{amount}");
    }
}

#[test]
fn a_duplicated_payment_creates_money() {
    let played = replay(&LAB, "rate=0 every=0 duplicate=100 fifo=off", "100 b1 pay to=b2 amount=20", 900);
    assert_eq!((played.violated(), broken(&played).len()), (vec!["Durability"], 1));
}

#[test]
fn the_reader_is_told_that_their_snapshot_is_stuck() {
    let mut player = after_scene(&LAB, "two-initiators");
    let record = |bank| run_command(NodeId(bank), "record", &[]);
    let sides = vec![vec![NodeId(1)].into(), vec![NodeId(0), NodeId(2)].into()];
    for (inputs, outcome) in [
        (vec![kill(NodeId(1)), record(0)], "can never finish."),
        (vec![Input::Cut { sides, one_way: false }, restart(NodeId(1)), record(1)], "Bank B joins snapshot"),
    ] {
        for input in inputs {
            player.act(&input).expect("the input is valid");
        }
        wait(&mut player, 500 * MS);
        let text = player.own_action().expect("the reader made a request").text(player.node_titles());
        assert!(text.contains(outcome), "{text}");
    }
}
