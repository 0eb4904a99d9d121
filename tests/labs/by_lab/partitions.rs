use crate::stage::{PHONE, SIZES, count, words};

#[test]
fn the_stage_says_what_a_store_gives_up_and_who_suffers() {
    let refusing = ["Consistent, but not available", "no quorum: refuses", "Network partition"];
    let diverging = ["Available, but not consistent", "has missed x\u{a0}=\u{a0}2", "Network partition"];
    for (scene, wanted) in [("read-refused", refusing), ("read-stale", diverging)] {
        let shown = words("partitions", scene, 400, SIZES[0]);
        assert!(wanted.iter().all(|text| count(&shown, text) > 0), "{scene}: {shown:?}");
    }
}

#[test]
fn a_phone_shows_the_two_sides_as_cards() {
    // A server that is only a line has no room to say that it is stale.
    let shown = words("partitions", "read-refused", 400, PHONE);
    assert_eq!(["stale", "violated"].map(|text| count(&shown, text)), [1, 1]);
}
