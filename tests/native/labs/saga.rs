//! Tests for the scenes of the saga lab.

use crate::labs::leaders::scripted;
use crate::labs::support::{Played, lab, played};

fn scene(id: &str) -> Played {
    played(lab("saga"), id)
}

/// Garcia-Molina and Salem 1987: the steps and their compensations run in the order T1, T2, C2, C1.
#[test]
fn steps_are_compensated_in_reverse_order() {
    for id in ["parcel-fails", "nobody-directs"] {
        let played = scene(id);
        let at = |sentence: &str| played.told(sentence).first().map(|(at, _)| *at);
        let order = ["saga.paid", "saga.taken", "saga.refuses", "saga.put-back", "saga.refunded"].map(at);
        assert!(order.iter().all(Option::is_some) && order.is_sorted(), "{id}: {order:?}");
    }
}

#[test]
fn spending_a_pending_orders_money_delays_its_refund_and_is_a_violation() {
    let played = scene("spent-bug");
    assert_eq!(played.violated(), ["Undo Always Possible"]);
    // The customer is refunded only after another customer has paid.
    let (paid, back) = (played.told("saga.paid"), played.told("saga.refunded"));
    assert_eq!((paid.len(), back.len()), (2, 1));
    assert!(paid[1].0 < back[0].0);
}

/// An atomic transaction hides changes that might still be rolled back.
#[test]
fn a_saga_needlessly_refuses_an_order_that_two_phase_commit_accepts() {
    let (saga, transaction) = (scene("last-lamp"), scene("one-transaction"));
    assert_eq!(saga.milestones("refused in vain"), 1);
    assert_eq!(saga.told("saga.gets-a-lamp").len(), 0);
    assert_eq!(transaction.milestones("refused in vain"), 0);
    assert_eq!(transaction.told("saga.gets-a-lamp").len(), 1);
}

#[test]
fn an_irreversible_step_is_safe_only_at_the_end() {
    for way in ["orchestration", "choreography"] {
        let run = |settings: &str| {
            let settings = format!("rate=0 money=10 way={way} {settings}");
            let played = scripted("saga", &settings, 1, &[(10, "ann buy")], 600);
            (played.told("saga.shipped").len(), played.milestones("saga undone"), played.violated())
        };
        assert_eq!(run("irreversible=on"), (0, 1, vec![]), "{way}");
        assert_eq!(run("irreversible=on pivot_last=off"), (1, 0, vec!["Undo Always Possible"]), "{way}");
        assert_eq!(run("pivot_last=off"), (1, 1, vec![]), "{way}: the parcel is recalled");
    }
}

#[test]
fn neither_a_timeout_nor_backward_recovery_aborts_a_saga_after_its_pivot() {
    let timeout = scene("point-of-no-return");
    let settings = "rate=0 delay_min=20 delay_max=20 irreversible=on backward=on";
    let inputs = [(10, "ann buy"), (135, "kill orders"), (200, "restart orders")];
    for played in [timeout, scripted("saga", settings, 1, &inputs, 400)] {
        assert_eq!((played.milestones("saga aborts"), played.told("saga.gets-a-lamp").len()), (0, 1));
    }
}

#[test]
fn a_saga_keeps_its_order_of_steps_when_the_rule_changes() {
    let settings = "rate=0 delay_min=20 delay_max=20";
    let played = scripted("saga", settings, 1, &[(10, "ann buy"), (60, "set pivot_last off")], 400);
    let steps = ["saga.paid", "saga.taken", "saga.shipped"].map(|id| played.told(id).len());
    assert_eq!((steps, played.violated()), ([1, 1, 1], vec![]));
}

#[test]
fn a_saga_that_is_still_retrying_on_a_lossy_network_violates_nothing() {
    let violated = scripted("saga", "retry=1000 loss=30", 5, &[], 20_000).violated();
    assert_eq!(violated, [""; 0]);
}
