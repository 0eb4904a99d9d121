use crate::stage::{SIZES, draw, layout, texts};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::scenario::preset;
use netsplit_sim::MS;
use netsplit_test_support::runs::{lab, player_of};

#[test]
fn a_cut_says_which_side_can_commit() {
    let scene = preset::from_scene(lab("isr"), "follower-cut-off").expect("it exists");
    let mut player = player_of(&scene);
    player.seek_time(580 * MS);
    for size in SIZES {
        let texts = texts(&draw(&player, &layout(&player, size), &Highlights::default()));
        assert!(texts.iter().any(|(text, _)| text.ends_with(" commit")), "on {size:?}");
    }
}

#[test]
fn in_sync_replicas_on_both_sides_are_marked_on_both_or_on_neither() {
    let scene = preset::from_scene(lab("isr"), "follower-cut-off").expect("it exists");
    let mut player = player_of(&scene);
    player.seek_time(500 * MS);
    for height in (360..=520).step_by(20) {
        let layout = layout(&player, (390.0, f64::from(height)));
        let texts = texts(&draw(&player, &layout, &Highlights::default()));
        let labels = texts.iter().filter(|(text, _)| text == "In-sync replicas (ISR)").count();
        assert_ne!(labels, 1, "at a height of {height} px");
    }
}
