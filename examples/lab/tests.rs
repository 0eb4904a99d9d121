//! Tests that each scenario of the alternating bit protocol shows what its description says.

mod status;

use crate::every::TestPlan;
use netsplit_test_support::runs::{Played, lab, played};

pub const PLAN: TestPlan = TestPlan { status: Some(&status::TRIAL), ..TestPlan::DEFAULT };

fn scene(id: &str) -> Played {
    played(lab("alternating-bit"), id)
}

#[test]
fn without_loss_no_message_is_retransmitted() {
    let played = scene("exchange");
    assert_eq!((played.told("bit.delivers").len(), played.milestones("sent again")), (3, 0));
}

#[test]
fn the_receiver_recognises_a_duplicate_by_its_bit() {
    let played = scene("lost-ack");
    assert_eq!((played.milestones("sent again"), played.told("bit.knows").len()), (1, 1));
    assert!(played.violated().is_empty());
}

#[test]
fn without_the_bit_a_duplicate_is_delivered() {
    assert_eq!(scene("lost-ack-bug").violated(), ["In Order, Once"]);
}
