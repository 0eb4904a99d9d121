//! Regression tests for runs in which a property gave the wrong verdict or a rule misbehaved.

use crate::replay::case_text;
use netsplit_kit::script::{kill, restart, run_command};
use netsplit_sim::{Input, MS, NodeId, Outcome, PropertyStatus, Sim, Trace};
use netsplit_test_support::runs::{lab, run, told_in_file, world};

fn violated(world: &dyn Sim) -> Vec<&'static str> {
    let violated =
        world.verdicts().into_iter().filter(|verdict| verdict.standing == PropertyStatus::Violated);
    violated.map(|verdict| verdict.property.label.id()).collect()
}

fn violated_without_inputs(
    id: &str,
    settings: &[(&str, i64)],
    seed: u64,
    until_ms: u64,
) -> Vec<&'static str> {
    let mut world = world(lab(id), settings, seed);
    run(&mut *world, until_ms * MS, &mut Trace::default());
    violated(&*world)
}

/// Plays a file from a lab's `cases`. Returns the properties violated at the end, and the times (ms) of the
/// story lines whose ID is `sentence`.
fn case(name: &str, until_ms: u64, sentence: &str) -> (Vec<&'static str>, Vec<u64>) {
    let (world, told) = told_in_file(&case_text(name), until_ms, sentence);
    (violated(&*world), told.into_iter().map(|(at, _)| at).collect())
}

const NOTHING: [&str; 0] = [];

#[test]
fn runs_that_start_from_preset_logs_violate_nothing() {
    for seed in 1..=12 {
        let presets: [(&str, &[(&str, i64)]); 3] = [
            ("raft", &[("servers", 7), ("preset", 1)]),
            ("raft", &[("preset", 2)]),
            ("multi-paxos", &[("preset", 1)]),
        ];
        for (id, settings) in presets {
            assert_eq!(
                violated_without_inputs(id, settings, seed, 3_000),
                NOTHING,
                "{id} {settings:?}, seed {seed}"
            );
        }
    }
}

#[test]
fn reading_a_value_that_no_client_wrote_is_not_a_violation() {
    for name in ["raft-figure-8-read", "raft-write-without-client"] {
        let (world, _) = told_in_file(&case_text(name), 1_500, "");
        let read = world.client_operations().last().and_then(|read| read.ended.clone());
        assert!(matches!(read, Some((_, Outcome::Ok(Some(_))))), "{name}: {read:?}");
        assert_eq!(violated(&*world), NOTHING, "{name}");
    }
    let mut gaps = world(lab("multi-paxos"), &[("preset", 1), ("rate", 0)], 1);
    let mut trace = Trace::default();
    run(&mut *gaps, 1_000 * MS, &mut trace);
    gaps.apply_input(&run_command(NodeId(5), "read", &[("to", "n1"), ("key", "x")]), None)
        .expect("c1 can read");
    run(&mut *gaps, 2_000 * MS, &mut trace);
    assert!(gaps.client_operations().iter().all(|read| read.ended.is_some()));
    assert_eq!(violated(&*gaps), NOTHING);
}

#[test]
fn two_chosen_values_violate_agreement_whether_or_not_they_are_learned() {
    let same_numbers = violated_without_inputs("paxos", &[("own_numbers", 0), ("apart", 0)], 1, 1_000);
    assert!(same_numbers.contains(&"Agreement"), "{same_numbers:?}");
    assert_eq!(case("multipaxos-chosen-but-not-learned", 2_000, "").0, ["Agreement"]);
}

#[test]
fn learning_a_value_chosen_under_another_proposal_number_is_not_a_violation() {
    assert_eq!(case("paxos-learned-with-other-number", 800, "").0, NOTHING);
}

#[test]
fn a_busy_raft_leader_gives_up_adding_a_dead_server() {
    let (_, aborted) = case("raft-busy-leader-adds-dead-server", 1_500, "raft.change-aborted");
    assert_eq!(aborted.len(), 1);
}

#[test]
fn a_zab_follower_votes_when_its_leader_starts_an_election() {
    let (_, led) = case("zab-leader-looks-again", 1_300, "zab.leads");
    assert!(led.iter().any(|at| *at > 1_000), "{led:?}");
}

#[test]
fn a_deadline_that_the_settings_cannot_meet_is_not_a_violation() {
    assert_eq!(violated_without_inputs("proof-of-stake", &[("spacing", 32)], 1, 12_000), NOTHING);
    assert_eq!(violated_without_inputs("proof-of-stake", &[("slot", 12_000_000)], 1, 12_000), NOTHING);
    assert_eq!(case("pbft-long-timeouts", 25_200, "").0, NOTHING);
}

#[test]
fn accountable_safety_is_unknown_once_the_monitor_has_dropped_old_votes() {
    let (world, _) = told_in_file(
        include_str!("../../crates/labs/consensus/src/proof_of_stake/cases/pos-old-double-votes.json"),
        43_000,
        "",
    );
    assert_eq!(world.verdicts()[0].standing, PropertyStatus::Unknown);
}

#[test]
fn a_miner_with_most_of_the_hash_rate_rewrites_the_chain() {
    let told = |sentence| case("pow-majority-rewrites", 14_000, sentence).1;
    assert_eq!(told("proof-of-work.alters"), [10_000]);
    let switched = told("proof-of-work.gives-up").into_iter().filter(|at| *at > 10_000).count();
    assert!(switched >= 5, "the other four miners and the shop abandon their chain");
    assert!(told("proof-of-work.restored").is_empty());
}

#[test]
fn rewriting_with_a_known_fork_or_paying_oneself_raises_no_false_alarm() {
    for name in ["pow-rewriter-knows-a-fork", "pow-pays-itself"] {
        assert_eq!(case(name, 20_000, "").0, NOTHING, "{name}");
    }
}

#[test]
fn the_shop_finds_a_payment_in_the_chain() {
    assert_eq!(case("pow-shop-misses-payment", 30_000, "proof-of-work.delivers").1.len(), 1);
}

#[test]
fn zab_is_judged_by_what_servers_deliver() {
    let never_delivered = case("zab-never-delivered", 3_000, "").0;
    assert!(!never_delivered.contains(&"Agreement"), "{never_delivered:?}");
    let correct_read = case("zab-read-after-fork", 3_000, "").0;
    assert!(correct_read.contains(&"Agreement") && !correct_read.contains(&"FIFO Client Order"));
    let (world, _) = told_in_file(
        include_str!("../../crates/labs/consensus/src/zab/cases/zab-replaced-delivery.json"),
        3_000,
        "",
    );
    let last_read = world.client_operations().last().and_then(|read| read.ended.clone());
    assert!(matches!(&last_read, Some((_, Outcome::Ok(Some(x)))) if x == "2"), "{last_read:?}");
}

#[test]
fn a_pending_read_on_the_last_raft_server_violates_nothing() {
    assert_eq!(case("raft-read-as-last-server", 12_000, "").0, NOTHING);
}

#[test]
fn raising_the_election_timeout_does_not_revive_a_lease() {
    assert_eq!(case("raft-revived-lease", 2_000, "raft.reads-under-lease").1, [494]);
}

#[test]
fn a_signed_order_from_the_previous_day_causes_no_violation() {
    assert_eq!(case("generals-order-of-yesterday", 1_000, "").0, NOTHING);
}

#[test]
fn a_briefly_paused_general_still_counts_as_loyal_for_ic2() {
    assert_eq!(case("generals-short-pause", 2_000, "").0, ["IC2"]);
}

#[test]
fn liveness_is_not_judged_while_the_network_is_too_poor_for_its_deadline() {
    let slow = [("delay_min", 1_000_000), ("delay_max", 1_000_000)];
    assert_eq!(violated_without_inputs("pbft", &slow, 1, 16_000), NOTHING);
    assert_eq!(violated_without_inputs("paxos", &[("loss", 5_000)], 8, 13_000), NOTHING);
    let (world, _) = told_in_file(
        include_str!("../../crates/labs/consensus/src/proof_of_stake/cases/pos-total-loss.json"),
        20_000,
        "",
    );
    assert_eq!(world.verdicts()[2].standing, PropertyStatus::Pending);
}

#[test]
fn casper_promises_no_liveness_if_votes_are_lost_or_late() {
    let late = [("delay_min", 250_000), ("delay_max", 250_000)];
    assert_eq!(violated_without_inputs("proof-of-stake", &late, 1, 25_000), NOTHING);
    assert_eq!(violated_without_inputs("proof-of-stake", &[("loss", 4_000)], 3, 30_000), NOTHING);
}

#[test]
fn pbft_survives_a_primary_crash_after_its_quorums_were_temporarily_small() {
    let mut world = world(lab("pbft"), &[], 1);
    let mut trace = Trace::default();
    let quorums = |value| Input::Set { key: "quorums".to_owned(), value };
    let inputs =
        [(1_000, quorums(0)), (4_000, quorums(1)), (4_100, kill(NodeId(0))), (6_000, restart(NodeId(0)))];
    for (ms, input) in inputs {
        run(&mut *world, ms * MS, &mut trace);
        world.apply_input(&input, None).expect("the input is valid");
    }
    run(&mut *world, 30_000 * MS, &mut trace);
    assert_eq!(violated(&*world), NOTHING);
    assert!(
        world
            .client_operations()
            .iter()
            .any(|request| request.invoked > 20_000 * MS && request.ended.is_some())
    );
}

#[test]
fn the_difficulty_retarget_setting_cannot_change_during_a_run() {
    let change = Input::Set { key: "retarget".to_owned(), value: 4 };
    assert!(world(lab("proof-of-work"), &[], 1).check_input(&change).is_err());
}
