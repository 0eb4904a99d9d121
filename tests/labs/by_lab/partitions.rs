use crate::stage::{SIZES, count, words};

#[test]
fn the_stage_says_what_a_store_gives_up_and_who_suffers() {
    let refusing = ["Consistent, but not available", "no quorum: refuses", "Partition"];
    let diverging = ["Available, but not consistent", "has missed x\u{a0}=\u{a0}2", "Partition"];
    for (scene, wanted) in [("read-refused", refusing), ("read-stale", diverging)] {
        let shown = words("partitions", scene, 400, SIZES[0]);
        assert!(wanted.iter().all(|text| count(&shown, text) > 0), "{scene}: {shown:?}");
    }
}
