//! Tests of the messages that wait for a reader who plays by hand.

use crate::stage::{SIZES, draw, layout, texts};
use netsplit_catalogue::link;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::content::picture::staged;
use netsplit_draw::stage::drawing::{Attention, Drawing, Stage};
use netsplit_draw::stage::primitives::geometry::Rect;
use netsplit_engine::controls::requests::main_work;
use netsplit_engine::controls::{Msg, Playback};
use netsplit_engine::lab::Lab;
use netsplit_engine::player::{Player, Side};
use netsplit_test_kit::live::at_opening;
use netsplit_test_support::runs::player_of;

/// The stage above the buttons for playing by hand, in a low window and on a phone.
const STAGES: [(f64, f64); 2] = [(968.0, 432.0), SIZES[2]];

fn places(drawing: &Drawing) -> Vec<(u64, Rect)> {
    let waiting = drawing.flights.iter().filter(|(flight, _)| flight.held && !flight.message_dot.gone);
    waiting.map(|(flight, bounds)| (flight.number, *bounds)).collect()
}

fn assert_pickable(player: &Player, size: (f64, f64)) {
    let layout = &layout(player, size);
    let light = &Highlights::default();
    let (drawing, cuts) = draw(player, layout, light);
    let all = places(&drawing);
    for (nth, (number, bounds)) in all.iter().enumerate() {
        let picked = Drawing::message_at(&drawing.flights, bounds.middle(), 8.0);
        assert_eq!(picked, Some(*number), "at {size:?}: {all:?}");
        let is_apart = |(_, other): &(u64, Rect)| other.middle().distance(bounds.middle()) > 5.0;
        assert!(all[..nth].iter().all(is_apart), "{number} is hidden at {size:?}: {all:?}");
    }
    let moment = &player.moment();
    let picture = &staged(moment);
    for (number, _) in all.iter().rev().take(4) {
        let attention = Attention { hovered: Some(*number), ..Attention::default() };
        let pointed = Stage { moment, picture, layout, cuts: &cuts, light, attention }.draw();
        assert_eq!(places(&pointed), all, "pointing at {number} moves a message at {size:?}");
    }
}

pub fn every_waiting_message_can_be_picked_and_stays_put(lab: &'static Lab) {
    let mut playback = Playback::from_player(at_opening(lab));
    playback.handle_msg(Side::Left, Msg::ByHand(true));
    for _ in 0..3 {
        let work = main_work(&playback.player());
        if let Some(work) = work {
            playback.handle_msg(Side::Left, Msg::Act(work.input));
        }
    }
    for size in STAGES {
        assert_pickable(&playback.player(), size);
    }
}

#[test]
fn two_broadcasts_on_one_short_link_both_show_their_words() {
    let run = "AQlicm9hZGNhc3QAAQADAAQQAQABCAADc2F5AQR0ZXh0A29uZQACCAADc2F5AQR0ZXh0A3R3bwAFAarljtgLAIXG";
    let player = player_of(&link::decode(run).expect("the link is valid"));
    for size in STAGES {
        assert_pickable(&player, size);
    }
    let words = texts(&draw(&player, &layout(&player, STAGES[0]), &Highlights::default()));
    for word in ["one", "two"] {
        // Ann's card has it too.
        assert_eq!(words.iter().filter(|(text, _)| text == word).count(), 3, "{word}");
    }
}
