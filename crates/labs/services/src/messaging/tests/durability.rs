//! Tests that a loss is reported when the last copy goes.

use crate::durability::ORDER;
use crate::replay::{replay, violated_at};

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
