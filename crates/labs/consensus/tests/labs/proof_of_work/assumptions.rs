//! What the lab says about lost data and broken assumptions.

use super::LAB;
use crate::consensus::{assumptions, each, liar, lost_at_ms, play};
use netsplit_engine::scenario::preset;
use netsplit_kit::script::{cut, heal, kill, restart};
use netsplit_sim::{Cause, Input, MS, NodeId};
use netsplit_test_kit::inspect::verdict;
use netsplit_test_kit::runs::{assert_says, played, scene_pairs, scripted, told_in_file};

#[test]
fn a_reversed_payment_is_a_violation_even_if_the_shop_has_forgotten_the_sale() {
    let cheated = played(&LAB, "double-spend");
    assert!(matches!(verdict(&*cheated.world, "Persistence").causes[..], [Cause::Settings(_)]));
    let scene = LAB.scene("split").expect("the scene exists");
    let expected = [(vec!["Persistence"], 1), (vec!["Persistence", "Delivered Only Once"], 0)];
    for (fault, expected) in [kill, Input::Wipe].into_iter().zip(expected) {
        let mut inputs: Vec<_> =
            preset::inputs(&LAB, scene.script).into_iter().map(|(at, input)| (at / MS, input)).collect();
        // Otherwise the shop would get its old branch back as it restarts.
        let isolation = cut(&[&[NodeId(0)], &[1, 2, 3, 4, 5].map(NodeId)]);
        inputs.extend([
            (2_500, isolation),
            (2_500, fault(NodeId(0))),
            (2_500, restart(NodeId(0))),
            (2_501, heal()),
        ]);
        let played = scripted(&LAB, &scene_pairs(&LAB, scene), scene.seed, &inputs, 5_000);
        assert_eq!((played.violated(), played.milestones("payment gone")), expected);
    }
}

#[test]
fn proof_of_work_needs_an_honest_majority_and_a_connected_network() {
    let named = |inputs| assumptions(&play(&LAB, &[], &[inputs], 100));
    assert_eq!(named(each(0, liar, 1..3)), "");
    assert_says(&named(each(0, liar, 1..4)), &["60%"]);
    assert_says(&named(vec![(0, cut(&[&[NodeId(1)], &[NodeId(2)]]))]), &["partition"]);
}

#[test]
fn proof_of_work_says_that_the_payment_is_gone_when_all_nodes_are_wiped() {
    let (world, lost) =
        told_in_file(&LAB, include_str!("cases/wipe-proof-of-work.json"), 15_000, "proof-of-work.lost");
    assert_eq!((lost_at_ms(&*world), lost.len(), &*lost[0].1[1]), (Some(3_000), 1, "m2"));
}
