//! Tests for the scenes of the message queue lab.

mod durability;
mod judge;
mod status;

use crate::every::TestPlan;
use crate::replay::{broken, causes, typed};
use netsplit_sim::PropertyStatus;
use netsplit_test_support::inspect::{standing, verdict};
use netsplit_test_support::runs::{Played, lab, played, told_in_file};

pub const PLAN: TestPlan =
    TestPlan { judge: judge::JUDGE, status: Some(&status::TRIAL), ..TestPlan::DEFAULT };

fn scene(id: &str) -> Played {
    played(lab("messaging"), id)
}

/// Acknowledging after packing can pack an order twice. Acknowledging before packing can lose it.
#[test]
fn late_acks_can_duplicate_an_order_and_early_acks_can_lose_it() {
    let packed = |id: &str| scene(id).milestones("packed");
    assert_eq!(["order", "packer-dies", "packed-twice", "acknowledged-before"].map(packed), [1, 1, 2, 0]);
    assert_eq!(scene("acknowledged-before").milestones("lost"), 1);
}

/// RFC 9293, §3.4: a segment that arrives early is held back.
#[test]
fn orders_arrive_in_order_although_one_was_lost() {
    let lost = scene("lost-order");
    assert_eq!((lost.milestones("too early"), lost.milestones("sent again")), (2, 1));
    lost.assert_nothing_violated();
}

#[test]
fn only_a_shared_list_of_ids_stops_a_redelivery_to_another_packer() {
    assert_eq!(scene("own-list").milestones("packed twice"), 1);
    let shared = scene("idempotent");
    assert_eq!(["given again", "shipped", "deduplicated"].map(|name| shared.milestones(name)), [1, 1, 1]);
    shared.assert_nothing_violated();
    assert_eq!(scene("late-id-bug").violated(), ["Shipped Only Once"]);
}

/// Plays `inputs` and asserts that no property is violated. Returns the times of the story lines that match
/// `id`. All times are in ms.
#[track_caller]
fn told_without_violation(settings: &str, inputs: &[(u64, &str)], until_ms: u64, id: &str) -> Vec<u64> {
    let inputs: Vec<String> =
        inputs.iter().map(|(at, what)| format!(r#"{{"at_ms": {at}, "do": "{what}"}}"#)).collect();
    let file = format!(
        r#"{{"version": 1, "lab": "messaging", "seed": 1, "inputs": [{}],
            "config": {{"delay_min": "20", "delay_max": "20", {settings}}}}}"#,
        inputs.join(", ")
    );
    let (world, told) = told_in_file(&file, until_ms, id);
    let violated = world.verdicts().into_iter().find(|verdict| verdict.standing == PropertyStatus::Violated);
    assert!(violated.is_none(), "{violated:?}");
    told.into_iter().map(|(at, _)| at).collect()
}

const ORDER: &str = "shop order customer=ann";

#[test]
fn a_packer_recognises_an_order_that_it_has_packed_itself() {
    let settings = r#""rate": "0", "packers": "1", "deduplication": "at each packer""#;
    let inputs = [(60, ORDER), (490, "cut pack1 | queue"), (560, "heal")];
    assert_eq!(told_without_violation(settings, &inputs, 3_000, "messaging.packs"), [500]);
    assert_eq!(told_without_violation(settings, &inputs, 3_000, "messaging.remembers").len(), 1);
}

/// RFC 6298, §5.1: new data doesn't restart the retransmission timer.
#[test]
fn a_stream_of_new_orders_does_not_put_off_a_retransmission() {
    let inputs = [(55, "cut shop | queue"), (100, "heal")];
    assert_eq!(told_without_violation(r#""rate": "30""#, &inputs, 170, "messaging.sends-again"), [160]);
}

#[test]
fn an_order_is_checked_against_the_settings_at_its_delivery() {
    let lost = typed(
        "messaging rate=0 before=on",
        &format!("60 {ORDER}; 200 set before off; 300 kill pack1; 300 kill pack2"),
        400,
    );
    assert_eq!((lost.told("messaging.lost")[0].0, causes(&lost, "No Order Is Lost")), (300, vec!["setting"]));
    let overtaken = [(60, ORDER), (65, ORDER), (300, "kill pack1"), (600, "set by_customer on")];
    assert_eq!(told_without_violation(r#""rate": "0""#, &overtaken, 2_000, "messaging.packs").len(), 2);
}

#[test]
fn a_poison_message_that_was_acknowledged_is_lost() {
    let played =
        typed("messaging rate=0 before=on broken=1 delay_min=20 delay_max=20", &format!("60 {ORDER}"), 600);
    assert_eq!(
        (played.told("messaging.lost")[0].0, causes(&played, "No Order Is Lost")),
        (500, vec!["setting"])
    );
}

#[test]
fn an_order_is_not_stuck_while_its_visibility_timeout_runs() {
    let inputs = [(60, ORDER), (300, "kill pack1"), (400, "restart pack1")];
    let packed =
        told_without_violation(r#""rate": "0", "patience": "60000""#, &inputs, 40_000, "messaging.packs");
    assert!(packed.is_empty());
}

#[test]
fn an_automatically_acknowledged_order_is_never_packed_twice() {
    let (_, packed) =
        told_in_file(include_str!("cases/messaging-auto-ack-cut.json"), 5_000, "messaging.packs");
    assert_eq!(packed.len(), 1);
    let played =
        typed("messaging before=on loss=10 duplicate=30 work=0 delay_min=20 delay_max=20", "", 60_000);
    let told = |id| played.told(id).len();
    assert_eq!((told("messaging.packed-twice"), played.violated()), (0, vec!["No Order Is Lost"]));
    assert!(told("messaging.ignores") > 0 && told("messaging.lost") > 0);
}

#[test]
fn an_order_in_flight_is_not_reported_as_lost() {
    assert!(told_without_violation(r#""before": "on""#, &[], 20_000, "messaging.lost").is_empty());
}

#[test]
fn customers_of_a_crashed_packer_are_reassigned_with_auto_ack_too() {
    let setup = "messaging rate=0 before=on by_customer=on delay_min=20 delay_max=20";
    let played = typed(setup, &format!("60 {ORDER}; 300 kill pack1; 400 {ORDER}"), 3_000);
    assert!(matches!(played.told("messaging.packs")[..], [(1_500, _)]));
    assert_eq!(played.violated(), ["No Order Is Lost"]);
}

#[test]
fn orders_that_are_stuck_behind_a_forgotten_one_never_end() {
    for file in [
        include_str!("cases/messaging-stuck-behind-forgotten-order.json"),
        include_str!("cases/messaging-queue-forgets-under-load.json"),
    ] {
        let (world, _) = told_in_file(file, 40_000, "");
        assert_eq!(standing(&*world, "Every Order Ends"), PropertyStatus::Violated);
    }
}

#[test]
fn a_late_acknowledgement_does_not_hide_the_crash_of_another_packer() {
    let case = include_str!("cases/messaging-late-ack-hides-crash.json");
    assert_eq!(told_in_file(case, 5_000, "messaging.packs").1.len(), 3);
}

#[test]
fn every_order_ends_when_orders_are_partitioned_by_customer() {
    let played = typed("messaging by_customer=on", "", 40_000);
    assert_eq!(standing(&*played.world, "Every Order Ends"), PropertyStatus::Holds);
}

mod window {
    use netsplit_services::messaging::Order;
    use netsplit_services::messaging::window::*;

    #[test]
    fn an_out_of_order_message_is_buffered_until_its_turn() {
        let order = |serial| Order { serial, customer: 0 };
        let mut early = ReorderBuffer::default();
        assert_eq!(early.classify(order(2), 1), Arrival::Early);
        early.keep(order(2), true);
        assert_eq!(
            [1, 2].map(|serial| early.classify(order(serial), 1)),
            [Arrival::InOrder, Arrival::Duplicate]
        );
        assert_eq!((early.take(2), early.take(3), early.count()), (Some((order(2), true)), None, 0));
    }
}

#[test]
fn whichever_node_has_the_last_copy_its_wipe_is_reported_immediately() {
    for (setting, first, node, property) in [
        ("", "kill queue", "shop", "Durability"),
        ("", "kill pack1", "queue", "No Order Is Lost"),
        ("broken=1 tries=1", "heal", "queue", "No Order Is Lost"),
        ("deduplication=in-a-shared-database", "heal", "database", "Durability"),
    ] {
        let setup = format!("messaging rate=0 packers=1 {setting}");
        let after = |fault| typed(&setup, &format!("50 {first}; 60 {ORDER}; 900 {fault} {node}"), 901);
        let wiped = after("wipe");
        let crashed = after("kill");
        assert_eq!(
            (wiped.violated(), broken(&wiped)),
            (vec![property], vec!["assumption.disk"]),
            "{node} {setting}"
        );
        assert_eq!((crashed.violated(), broken(&crashed)), (vec![], vec![]));
    }
}

#[test]
fn wiping_the_shop_first_does_not_hide_a_lost_order() {
    let inputs = format!(
        "60 {ORDER}; 200 wipe shop; 210 wipe queue; 220 wipe pack1; 300 restart shop; 300 restart queue; 300 restart pack1"
    );
    assert_eq!(
        typed("messaging rate=0 packers=1", &inputs, 31_000).violated(),
        ["No Order Is Lost", "Every Order Ends"]
    );
}

#[test]
fn new_orders_are_packed_after_a_wipe_of_the_shop_or_the_queue() {
    for node in ["shop", "queue"] {
        let inputs = format!("60 {ORDER}; 900 wipe {node}; 910 restart {node}; 1000 {ORDER}");
        let played = typed("messaging rate=0", &inputs, 32_000);
        assert_eq!((played.milestones("packed"), played.violated()), (2, vec![]), "{node}");
    }
}

#[test]
fn a_packer_that_deduplicates_needs_its_disk() {
    let played = typed("messaging rate=0 deduplication=at-each-packer", "100 wipe pack1", 200);
    assert_eq!(broken(&played), ["assumption.disk"]);
}

#[test]
fn a_late_loss_does_not_restart_an_orders_deadline() {
    let inputs = format!(
        "60 {ORDER}; 900 wipe queue; 910 restart queue; 1000 {ORDER}; 1050 wipe shop; 1100 restart shop; \
        2000 {ORDER}"
    );
    assert_eq!(typed("messaging rate=0", &inputs, 32_001).violated(), ["Every Order Ends", "Durability"]);
}

#[test]
fn a_second_shipment_is_blamed_on_the_deduplication_setting() {
    assert_eq!(causes(&scene("packed-twice"), "Shipped Only Once"), ["setting"]);
}

#[test]
fn orders_are_not_guaranteed_while_packers_acknowledge_them_early() {
    let is_given_up = |ms| {
        let played = typed("messaging", "10 set before on; 20 set before off", ms);
        !verdict(&*played.world, "No Order Is Lost").given_up_by.is_empty()
    };
    assert_eq!([5, 15, 25].map(is_given_up), [false, true, false]);
}
