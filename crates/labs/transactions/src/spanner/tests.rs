//! Tests for the Spanner lab: the paper's figures for ε and commit wait, and what the scenes show.

mod judge;
mod status;

use crate::every::TestPlan;
use crate::replay;
use crate::replay::{all_causes, broken};
use netsplit_kit::script::{drift, kill, restart, run_command};
use netsplit_sim::{Input, NodeId};
use netsplit_test_support::runs::{Played, lab, measured, play_on, played, scripted, told_in_file};
use netsplit_transactions::spanner::{CLIENTS, SHARDS};

pub const PLAN: TestPlan =
    TestPlan { judge: judge::JUDGE, status: Some(&status::TRIAL), ..TestPlan::DEFAULT };

const QUIET: &[(&str, i64)] = &[("rate", 0), ("delay_min", 3_000), ("delay_max", 3_000)];

fn scene(id: &str) -> Played {
    played(lab("spanner"), id)
}

fn command(client: usize, name: &str) -> Input {
    run_command(CLIENTS[client], name, &[])
}

/// Returns x, y and the timestamp of the last read-only transaction.
fn seen(played: &Played) -> Vec<String> {
    played.facts("spanner.sees").pop().expect("a client has read")[1..].to_vec()
}

/// §3: ε runs from 1 ms to 7 ms with a mean of 4 ms. §4.2.1: the wait is at least twice that.
#[test]
fn epsilon_is_a_sawtooth_and_a_commit_waits_twice_as_long() {
    let rows = measured(lab("spanner"), "sawtooth", &[]);
    let published = [1.0, 4.0, 6.8, 1.0, 4.0, 6.8, 1.0];
    assert_eq!(rows.len(), published.len());
    for (row, published) in rows.iter().zip(published) {
        let [epsilon, wait] = [0, 1].map(|measure| row.tallies[measure].mean().expect("it was measured"));
        assert!((epsilon - published).abs() < 0.05, "{epsilon} instead of {published}");
        assert!((2.0 * epsilon..2.0 * epsilon + 0.05).contains(&wait), "{wait} with ε = {epsilon}");
    }
    assert_eq!(scene("after-a-poll").facts("spanner.polled")[0][1..], ["7", "1"]);
}

#[test]
fn each_reader_sees_what_its_scene_describes() {
    for (id, wanted, violated) in [
        ("commit-wait", ["€90", "€110", "29"], &[][..]),
        ("safe-time", ["€90", "€110", "29"], &[]),
        ("no-wait-bug", ["€100", "€100", "18"], &["External Consistency"]),
        ("exact-clock-bug", ["€100", "€100", "14"], &["External Consistency"]),
        (
            "half-a-transfer-bug",
            ["€90", "€100", "29"],
            &["External Consistency", "Serializable in Timestamp Order"],
        ),
    ] {
        let played = scene(id);
        assert_eq!(
            (seen(&played), &played.violated()[..]),
            (wanted.map(String::from).to_vec(), violated),
            "{id}"
        );
    }
}

#[test]
fn without_a_time_master_commits_wait_longer() {
    let played = scene("master-down");
    let waited = played.told("spanner.wait-over")[0].0 - played.told("spanner.picks")[0].0;
    assert_eq!((waited, played.violated()), (24, vec![]));
}

#[test]
fn two_deposits_both_commit_with_wound_wait_and_deadlock_without_it() {
    let inputs = [(4, command(1, "deposit")), (5, command(0, "deposit")), (100, command(0, "read"))];
    let played = scripted(lab("spanner"), QUIET, 1, &inputs, 200);
    assert_eq!((played.milestones("transaction wounded"), seen(&played)[0].as_str()), (1, "€120"));
    let played = scripted(lab("spanner"), &[QUIET, &[("wound_wait", 0)]].concat(), 1, &inputs, 6_000);
    assert_eq!(played.violated(), ["Every Transaction Finishes"]);
}

#[test]
fn a_transfer_survives_a_crash_during_commit_wait() {
    for victim in [SHARDS[0], SHARDS[1], CLIENTS[0]] {
        let inputs = [
            (4, command(0, "transfer")),
            (20, kill(victim)),
            (40, restart(victim)),
            (41, command(1, "read")),
        ];
        let played = scripted(lab("spanner"), QUIET, 1, &inputs, 1_000);
        assert_eq!(seen(&played)[..2], ["€90", "€110"], "{victim:?}");
    }
}

#[test]
fn a_clock_that_exceeds_the_drift_bound_breaks_external_consistency() {
    let inputs =
        [(1, drift(NodeId(3), -50_000)), (1_000, command(0, "deposit")), (1_030, command(1, "read"))];
    assert_eq!(scripted(lab("spanner"), QUIET, 1, &inputs, 1_100).violated(), ["External Consistency"]);
}

const EXTERNAL: &str = "External Consistency";
const ORDER: &str = "Serializable in Timestamp Order";

fn quiet(settings: &str, inputs: &[(u64, &str)], until: u64) -> Played {
    replay::scripted("spanner", &format!("rate=0 delay_min=3 delay_max=3 {settings}"), 1, inputs, until)
}

#[test]
fn commits_count_although_their_clients_died_or_their_shards_were_wiped() {
    for (case, violated) in [
        (include_str!("cases/spanner-new-then-old.json"), &[EXTERNAL][..]),
        (include_str!("cases/spanner-two-reads-timestamps.json"), &[]),
        (include_str!("cases/wipe-spanner.json"), &["Durability", EXTERNAL, ORDER]),
    ] {
        let (mut world, reads) = told_in_file(case, 15_000, "spanner.sees");
        assert!(!reads.is_empty());
        assert_eq!(Vec::from_iter(play_on(&mut *world, &[])), violated, "{case}");
    }
}

#[test]
fn a_wiped_shard_is_reported_immediately_and_again_when_a_reader_sees_210_euros() {
    for victim in ["kill tm", "kill c1"] {
        let inputs =
            [(4, "c1 transfer"), (12, victim), (100, "wipe s1"), (110, "restart s1"), (120, "c2 read")];
        assert_eq!(quiet("", &inputs[..3], 100).violated(), ["Durability"]);
        let played = quiet("", &inputs, 200);
        assert_eq!(seen(&played)[..2], ["€100", "€110"]);
        assert_eq!(
            (played.violated(), broken(&played)),
            (vec![EXTERNAL, ORDER, "Durability"], vec!["assumption.disk"])
        );
    }
}

#[test]
fn a_commit_is_lost_if_its_participant_was_wiped_after_preparing() {
    let inputs = [(4, "c1 transfer"), (18, "wipe s2")];
    assert_eq!([19, 40].map(|until| quiet("", &inputs, until).violated()), [vec![], vec!["Durability"]]);
}

#[test]
fn a_wiped_client_is_not_told_the_outcome_of_an_earlier_transaction() {
    let inputs =
        [(4, "c1 deposit"), (50, "wipe c1"), (60, "restart c1"), (70, "c1 deposit"), (120, "c2 read")];
    let played = quiet("", &inputs, 200);
    assert_eq!((seen(&played)[0].as_str(), played.violated(), broken(&played)), ("€120", vec![], vec![]));
}

/// c2's clock starts 3 ms slow, and ε is 4 ms.
#[test]
fn a_clock_is_named_once_it_is_off_by_more_than_epsilon() {
    let after = |skew| quiet("", &[(100, skew), (110, "c1 deposit"), (140, "c2 read")], 200);
    assert_eq!(broken(&after("skew c2 offset=-0.9")), [""; 0]);
    assert_eq!(broken(&after("skew c2 offset=-1.1")), ["spanner.beyond-epsilon"]);
    let played = after("skew c2 offset=-50");
    assert_eq!((played.violated(), all_causes(&played)), (vec![EXTERNAL], vec!["assumption"]));
    assert_eq!(broken(&quiet("", &[(100, "skew s1 offset=50")], 100)), ["spanner.beyond-epsilon"]);
    assert_eq!(
        broken(&quiet("poll=100", &[(1, "skew tm offset=50")], 200)),
        ["spanner.several-beyond-epsilon"]
    );
    assert_eq!(all_causes(&scene("exact-clock-bug")), ["rule"]);
}
