use crate::stage::{LOW_EMBEDS, PHONE_EMBED, SIZES, count, typed_words, words};
use netsplit_test_support::runs::lab;

#[test]
fn messages_in_one_way_channels_all_show_their_names() {
    for size in SIZES {
        let crowded = words("snapshots", "figure-8", 30, size);
        assert_eq!(["Marker", "€10"].map(|label| count(&crowded, label)), [1, 2], "on {size:?}");
        assert_eq!(count(&words("snapshots", "count-the-money", 50, size), "Marker"), 4, "on {size:?}");
    }
}

#[test]
fn a_channel_gets_a_tray_once_it_has_caught_a_payment() {
    for size in SIZES.into_iter().chain(LOW_EMBEDS).chain([PHONE_EMBED]) {
        let early = words("snapshots", "count-the-money", 24, size);
        assert_eq!(
            ["channels being recorded", "€0 so far"].map(|text| count(&early, text)),
            [1, 0],
            "on {size:?}"
        );
        assert_eq!(count(&words("snapshots", "count-the-money", 36, size), "€30 so far"), 1, "on {size:?}");
    }
}

#[test]
fn the_stage_counts_the_markers_that_a_partition_holds_up() {
    assert_eq!(count(&words("snapshots", "partition", 60, SIZES[0]), "markers held up"), 1);
    assert_eq!(count(&words("snapshots", "partition", 90, SIZES[0]), "markers held up"), 0);
}

#[test]
fn the_stage_adds_up_the_lost_payments() {
    let inputs = "1 kill b2; 2 b1 pay to=b2 amount=20; 3 b1 pay to=b2 amount=30";
    let words = typed_words(lab("snapshots"), "rate=0 every=0 delay_min=30 delay_max=30", inputs, 100);
    assert_eq!(count(&words, "In all, €50 has been lost"), 1);
}
