//! What all consensus labs must say about lost data and broken assumptions.

use netsplit_kit::script::{cut, drift, kill, restart, run_command};
use netsplit_sim::{Cause, Input, MS, NodeId, PropertyStatus, Sim, Verdict};
use netsplit_test_support::runs::{Played, assert_says, lab, pairs, played, scripted, told_in_file};
use std::ops::Range;

/// The labs with a replicated log, and how many servers they have. The first client comes after the servers.
const LOGS: [(&str, u16); 4] = [("raft", 5), ("multi-paxos", 5), ("zab", 5), ("pbft", 4)];

fn each(at_ms: u64, fault: fn(NodeId) -> Input, nodes: Range<u16>) -> Vec<(u64, Input)> {
    nodes.map(|node| (at_ms, fault(NodeId(node)))).collect()
}

fn liar(node: NodeId) -> Input {
    Input::Byzantine(node, 1)
}

fn write(at_ms: u64, client: u16, value: &str) -> Vec<(u64, Input)> {
    vec![(at_ms, run_command(NodeId(client), "write", &[("key", "x"), ("value", value)]))]
}

fn play(id: &str, settings: &[(&str, i64)], inputs: &[Vec<(u64, Input)>], until_ms: u64) -> Played {
    scripted(lab(id), settings, 1, &inputs.concat(), until_ms)
}

fn verdict(world: &dyn Sim, property: &str) -> Verdict {
    let verdict = world.verdicts().into_iter().find(|verdict| verdict.property.label.id() == property);
    verdict.expect("the lab has this property")
}

fn lost_at_ms(world: &dyn Sim) -> Option<u64> {
    verdict(world, "Durability").violation.map(|violation| violation.when.at / MS)
}

fn assumptions(played: &Played) -> String {
    played.world.broken_assumptions().iter().map(|line| line.plain_text(played.world.node_names())).collect()
}

/// Wipes `nodes`, the first of them last, and asserts that only that last wipe loses data.
fn assert_last_wipe_loses(id: &str, settings: &[(&str, i64)], before: Vec<(u64, Input)>, nodes: Range<u16>) {
    let others = each(4_000, Input::Wipe, nodes.start + 1..nodes.end);
    let last = vec![(4_100, Input::Wipe(NodeId(nodes.start)))];
    let played = play(id, settings, &[before, others, last], 4_100);
    assert_eq!(lost_at_ms(&*played.world), Some(4_100), "{id}");
    assert!(matches!(verdict(&*played.world, "Durability").causes[..], [Cause::BrokenAssumption(_)]), "{id}");
}

#[test]
fn data_is_lost_at_the_moment_when_its_last_copy_is_wiped() {
    for (id, servers) in LOGS {
        assert_last_wipe_loses(id, &[("rate", 0)], write(1_000, servers, "1"), 0..servers);
    }
    assert_last_wipe_loses("paxos", &[], vec![], 2..5);
    assert_last_wipe_loses("flp", &[("ones", 0)], vec![], 0..3);
    assert_last_wipe_loses("proof-of-stake", &[], vec![], 0..4);
    let payment = vec![(100, run_command(NodeId(2), "pay", &[]))];
    assert_last_wipe_loses("proof-of-work", &[("interval", 300_000), ("rate", 8)], payment, 0..6);
}

#[test]
fn a_snapshot_or_a_checkpoint_counts_as_a_copy() {
    assert_last_wipe_loses("raft", &[("snapshot_after", 1)], write(1_000, 5, "1"), 0..5);
    let missed = [each(0, kill, 0..1), write(100, 4, "1"), each(2_000, restart, 0..1), write(2_100, 4, "2")];
    assert_last_wipe_loses("pbft", &[("rate", 0), ("checkpoint", 1)], missed.concat(), 0..4);
}

#[test]
fn a_committed_write_counts_although_its_client_has_died() {
    for (id, servers) in LOGS {
        // The read shows the client where the leader is.
        let read = vec![(1_000, run_command(NodeId(servers), "read", &[("key", "x")]))];
        let inputs = [read, write(2_000, servers, "1"), vec![(2_025, kill(NodeId(servers)))]];
        assert_last_wipe_loses(id, &[("rate", 0)], inputs.concat(), 0..servers);
    }
}

#[test]
fn a_wiped_server_that_contradicts_itself_is_not_taken_for_two() {
    for (id, property) in
        [("raft", "State Machine Safety"), ("multi-paxos", "Agreement"), ("zab", "Agreement")]
    {
        let inputs = [
            write(1_000, 1, "1"),
            each(2_000, Input::Wipe, 0..1),
            each(2_000, restart, 0..1),
            write(3_000, 1, "2"),
        ];
        let played = play(id, &[("servers", 1), ("rate", 0)], &inputs, 4_000);
        let text = |property| {
            let violation = verdict(&*played.world, property).violation.expect(id);
            violation.line.plain_text(played.world.node_names())
        };
        assert_says(&text(property), &["n1 contradicts itself", "x←1", "x←2"]);
        match id {
            "raft" => assert_says(&text("Leader Completeness"), &["n1", "lacks"]),
            "multi-paxos" => assert_says(&text("Same State"), &["n1 has executed"]),
            _ => {}
        }
    }
}

#[test]
fn only_the_disks_that_a_protocol_relies_on_are_named() {
    for (id, needed, other) in
        [("raft", 0, 5), ("multi-paxos", 0, 5), ("zab", 0, 5), ("paxos", 0, 5), ("paxos", 2, 6)]
    {
        let wiped =
            |node| play(id, &[], &[each(500, kill, 0..5), vec![(500, Input::Wipe(NodeId(node)))]], 600);
        assert_says(&assumptions(&wiped(needed)), &["lost its disk"]);
        assert_eq!(assumptions(&wiped(other)), "", "{id}");
    }
    assert_eq!(assumptions(&play("flp", &[], &[each(100, kill, 0..3)], 200)), "");
    assert_eq!(assumptions(&play("proof-of-work", &[], &[each(5_000, Input::Wipe, 0..5)], 5_000)), "");
}

#[test]
fn raft_needs_clocks_only_for_leases_and_only_their_ratio_matters() {
    let named = |reads, ppm| {
        let drifts = vec![(0, drift(NodeId(0), 100_000)), (0, drift(NodeId(1), ppm))];
        assumptions(&play("raft", &[("servers", 2), ("reads", reads)], &[drifts], 100))
    };
    assert_eq!([named(2, 210_000), named(1, 500_000)], ["", ""]);
    assert_says(&named(2, 221_000), &["n2", "11", "n1", "10"]);
    let jump = vec![(50, Input::Skew { node: NodeId(0), offset: 200_000, drift: 0 })];
    assert_says(&assumptions(&play("raft", &[("reads", 2)], &[jump], 100)), &["jumped"]);
}

#[test]
fn pbft_counts_liars_and_wipes_for_good_but_crashes_only_while_they_last() {
    let named = |inputs: &[_]| assumptions(&play("pbft", &[], inputs, 500));
    let (lie, back) = (|| each(0, liar, 0..1), || each(200, restart, 1..2));
    assert_eq!(named(&[lie(), each(100, Input::Wipe, 0..1), each(100, Input::Wipe, 4..6)]), "");
    let reformed = vec![(300, Input::Byzantine(NodeId(0), 0))];
    assert_says(
        &named(&[lie(), each(100, Input::Wipe, 1..2), back(), reformed]),
        &["2 of 4 replicas are faulty", "only 1"],
    );
    assert_says(&named(&[lie(), each(100, kill, 1..2)]), &["2 of 4 replicas are down or faulty"]);
    assert_eq!(named(&[lie(), each(100, kill, 1..2), back()]), "");
}

#[test]
fn a_missed_deadline_says_which_client_is_waiting() {
    let played = play("pbft", &[("rate", 0)], &[each(0, liar, 0..2), write(100, 4, "1")], 16_000);
    let liveness = verdict(&*played.world, "Liveness");
    assert_eq!(
        (liveness.standing, liveness.awaited.map(|line| line.id)),
        (PropertyStatus::Violated, Some("kit.unanswered"))
    );
}

#[test]
fn the_generals_tolerate_m_traitors_and_need_rounds_in_step() {
    let named = |inputs| assumptions(&play("generals", &[], &[inputs], 1_000));
    assert_eq!(named(vec![(0, drift(NodeId(1), 20))]), "");
    assert_says(&named(each(10, kill, 1..2)), &["2 of 4", "m = 1"]);
    assert_says(&named(vec![(0, drift(NodeId(1), 100_000))]), &["different rounds"]);
}

#[test]
fn a_lieutenant_that_decides_after_the_next_day_has_begun_is_still_checked() {
    let inputs = vec![(0, drift(NodeId(1), -500_000))];
    assert_eq!(play("generals", &[("liar", 0), ("pause", 1_000)], &[inputs], 510).violated(), ["IC1", "IC2"]);
}

#[test]
fn conflicting_finality_is_a_violation_even_if_the_culprits_can_be_slashed() {
    let conflict = played(lab("proof-of-stake"), "two-histories");
    assert_eq!(conflict.violated(), ["Finality"]);
    assert_says(&assumptions(&conflict), &["2 of the 6 coins"]);
    assert_eq!(assumptions(&played(lab("proof-of-stake"), "both-sides")), "");
}

#[test]
fn a_reversed_payment_is_a_violation_even_if_the_shop_has_forgotten_the_sale() {
    let cheated = played(lab("proof-of-work"), "double-spend");
    assert!(matches!(verdict(&*cheated.world, "Persistence").causes[..], [Cause::Settings(_)]));
    let scene = lab("proof-of-work").scene("split").expect("the scene exists");
    for fault in [kill, Input::Wipe] {
        let mut inputs: Vec<_> = (scene.script)().into_iter().map(|(at, input)| (at / MS, input)).collect();
        inputs.extend([(2_500, fault(NodeId(0))), (2_500, restart(NodeId(0)))]);
        let played = scripted(lab("proof-of-work"), &pairs(scene.settings), scene.seed, &inputs, 5_000);
        assert_eq!((played.violated(), played.milestones("payment gone")), (vec!["Persistence"], 0));
    }
}

#[test]
fn proof_of_work_needs_an_honest_majority_and_a_connected_network() {
    let named = |inputs| assumptions(&play("proof-of-work", &[], &[inputs], 100));
    assert_eq!(named(each(0, liar, 1..3)), "");
    assert_says(&named(each(0, liar, 1..4)), &["60%"]);
    assert_says(&named(vec![(0, cut(&[&[NodeId(1)], &[NodeId(2)]]))]), &["partitioned"]);
}

#[test]
fn zab_says_that_the_write_is_lost_when_all_servers_are_wiped() {
    let (world, lost) = told_in_file(
        include_str!("../../crates/labs/consensus/src/zab/cases/wipe-zab.json"),
        15_000,
        "committed.lost",
    );
    assert_eq!((lost_at_ms(&*world), lost.len(), &*lost[0].1[0]), (Some(3_000), 1, "x←1"));
}

#[test]
fn proof_of_work_says_that_the_payment_is_gone_when_all_nodes_are_wiped() {
    let (world, lost) = told_in_file(
        include_str!("../../crates/labs/consensus/src/proof_of_work/cases/wipe-proof-of-work.json"),
        15_000,
        "proof-of-work.lost",
    );
    assert_eq!((lost_at_ms(&*world), lost.len(), &*lost[0].1[1]), (Some(3_000), 1, "m2"));
}

#[test]
fn a_paxos_promise_can_safely_report_its_own_number() {
    let case =
        include_str!("../../crates/labs/consensus/src/paxos/cases/paxos-promise-reports-own-number.json");
    let (world, promises) = told_in_file(case, 300, "paxos.promises-and-tells");
    assert_eq!(promises[0].1, ["a3", "1", "debit 500", "1"]);
    assert_eq!((world.violation_count(), world.broken_assumptions().len()), (0, 0));
}
