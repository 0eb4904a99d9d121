//! Tests across labs that a loss is reported when the last copy goes: no earlier, and no later.

use super::replay::{broken, causes, replay, typed, violated_at};

const WRITE: &str = "100 c1 write to=n1 key=x value=1";
const ORDER: &str = "100 shop order customer=ann";

/// Applies one fault to several nodes.
fn each(at_ms: u64, fault: &str, nodes: &str) -> String {
    nodes.split(' ').map(|node| format!("{at_ms} {fault} {node}")).collect::<Vec<_>>().join("; ")
}

#[test]
fn a_write_in_flight_is_lost_only_when_its_last_message_is() {
    for (lab, settings, property) in [
        ("multi-leader", "rate=0", "Acknowledged Writes Survive"),
        ("consistency", "rate=0 promise=eventual", "Durability"),
        ("partitions", "rate=0 strategy=the-latest-wins spread=1000", "Durability"),
    ] {
        let slow = "1 slow from=n1 to=n2 min=100 max=100; 1 slow from=n1 to=n3 min=100 max=100";
        let lost_at = |then| {
            violated_at(
                &replay(lab, settings, &format!("{slow}; {WRITE}; 150 wipe n1; {then}"), 900),
                property,
            )
        };
        let endings = ["", "160 kill n2", "160 cut n1 | n2 n3", "160 kill n2; 160 kill n3"];
        assert_eq!(endings.map(lost_at), [None, None, Some(160), Some(210)], "{lab}");
    }
}

#[test]
fn an_update_in_flight_outlives_its_authors_disk() {
    for (setup, update, author, others) in [
        ("gossip nodes=10", "tell", "n1", "n2 n3 n4 n5 n6 n7 n8 n9 n10"),
        ("crdt rate=0", "guests guests=1", "laptop", "phone tablet"),
    ] {
        let lost_at = |then: &str| {
            let inputs = format!("1 {author} {update}; 300 wipe {author}; {then}");
            violated_at(&typed(&format!("{setup} delay_min=500 delay_max=500"), &inputs, 2_000), "Durability")
        };
        assert_eq!(["", &format!("400 cut {author} | {others}")].map(lost_at), [None, Some(400)], "{setup}");
    }
}

#[test]
fn an_order_in_flight_outlives_the_shops_disk() {
    let lost_at = |then| {
        violated_at(
            &replay("messaging", "rate=0", &format!("{ORDER}; 105 wipe shop; {then}"), 900),
            "Durability",
        )
    };
    assert_eq!(["", "106 kill queue"].map(lost_at), [None, Some(110)]);
}

#[test]
fn an_automatically_acknowledged_order_is_lost_with_its_message() {
    let played = replay("messaging", "rate=0 before=on packers=1", &format!("{ORDER}; 115 kill pack1"), 900);
    assert_eq!(violated_at(&played, "No Order Is Lost"), Some(120));
}

#[test]
fn a_payment_to_a_crashed_bank_is_lost_when_it_arrives() {
    for settings in ["rate=0 every=0", "rate=0 by_hand=on"] {
        let played = replay("snapshots", settings, "1 kill b2; 2 b1 pay to=b2 amount=20", 100);
        assert_eq!(
            (violated_at(&played, "Durability"), broken(&played)),
            (Some(12), vec!["assumption.crash"])
        );
    }
}

#[test]
fn without_stable_storage_the_crash_loses_the_data_and_not_the_restart() {
    for (setup, first, nodes, property) in [
        ("primary-backup rate=0", WRITE, "n1 n2 n3", "No Acknowledged Write Lost"),
        ("messaging rate=0 packers=1", &format!("10 kill pack1; {ORDER}"), "queue", "No Order Is Lost"),
        ("paxos proposers=1", "", "a1 a2 a3", "Durability"),
    ] {
        let inputs = format!("{first}; {}", each(1_000, "kill", nodes));
        let lost_at = |rule| violated_at(&typed(&format!("{setup} stable={rule}"), &inputs, 1_100), property);
        assert_eq!(["on", "off"].map(lost_at), [None, Some(1_000)], "{setup}");
    }
}

#[test]
fn a_write_that_was_read_must_survive_although_its_writer_has_died() {
    let wipes = each(3_000, "wipe", "n1 n2 n3");
    let inputs =
        format!("1000 c1 write to=n1 key=x value=1; 1001 kill c1; 1900 c2 read to=n3 key=x; {wipes}");
    for lab in ["chain", "partitions", "consistency"] {
        assert!(violated_at(&replay(lab, "rate=0", &inputs, 3_100), "Durability") >= Some(3_000), "{lab}");
    }
}

#[test]
fn a_service_can_lose_its_opening_balances() {
    assert_eq!(violated_at(&typed("saga rate=0", "100 wipe payment", 200), "Durability"), Some(100));
}

#[test]
fn a_confirmed_payment_between_miners_must_survive() {
    let inputs = format!("100 m1 pay to=m2; {}", each(15_000, "wipe", "m1 m2 m3 m4 m5 shop"));
    assert_eq!(violated_at(&typed("proof-of-work", &inputs, 15_001), "Durability"), Some(15_000));
}

#[test]
fn a_commit_that_the_client_knows_of_is_lost_with_the_coordinators_disk() {
    let start = "100 tm transfer from=p1 to=p2 amount=30";
    let lost_at = |then| {
        violated_at(
            &replay("two-phase-commit", "rate=0 send_gap=0", &format!("{start}; {then}"), 200),
            "Durability",
        )
    };
    let endings =
        ["115 wipe tm", "125 wipe tm", "125 kill tm; 126 cut tm | p1 p2", "125 wipe tm; 126 cut tm | p1 p2"];
    assert_eq!(endings.map(lost_at), [None, None, None, Some(126)]);
}

#[test]
fn wipes_that_destroy_a_line_are_named_beside_a_rule_that_is_off() {
    let wipes = each(6_000, "wipe", "u1 u2 v2 w1 w2");
    let inputs = format!("500 ann append; 1000 kill v1; 4000 ben append; 5000 restart v1; {wipes}");
    let played = typed("dfs rate=0 versions=off", &inputs, 6_100);
    assert_eq!(causes(&played, "No Acknowledged Append Is Lost").len(), 2);
}
