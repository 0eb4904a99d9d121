//! Tests that a phone shows the same lab as a laptop.

use crate::islands::after_suggested_splits;
use crate::stage::{PHONE, SIDEWAYS, SIZES, draw, layout, misplaced_texts, texts};
use crate::subject::missing;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::content::picture::staged;
use netsplit_draw::stage::layout::{Detail, Layout};
use netsplit_draw::stage::primitives::geometry::Point;
use netsplit_draw::stage::primitives::measures::TAP_TARGET;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::Player;
use netsplit_kit::script::kill;
use netsplit_sim::{CardForm, CardId, Figure, NodeId};
use netsplit_test_kit::live::{a_while, at_opening, wait};
use std::collections::BTreeSet;

/// What a phone has no room for: the lab, and a part of the complaint.
const EXCEPTIONS: &[(&str, &str)] = &[
    // The history is the subject, and leaves no room for the order that explains it.
    ("consistency", "sideways: loses figure"),
    // Nine nodes and three logs on two islands leave room only for their names, and the arrows between them.
    ("consumer-groups", "split: only Header"),
    // Beside the tree of futures, the processes would lose their values.
    ("flp", "sideways: loses"),
    // A ring of twelve nodes would leave no room for the chart.
    ("gossip", "sideways: loses its ring"),
    // The whole input would leave the reduce tasks no room for their words. One heading names two phases.
    ("mapreduce", "loses the heading"),
    // The logs share one window of slots, so a dead server's older entries are only counted.
    ("multi-paxos", "crash: Server 1 lacks"),
    // Each shard is a table that needs the whole width.
    ("optimistic", "the cards are lines"),
    // The servers stand in two rows, which the band joins.
    ("quorum", "sideways: loses its ring"),
    // Three services on two islands leave no room for a heading on each.
    ("saga", "split: loses the heading"),
    // The waterfall is the subject, and nine nodes on two islands share what it leaves.
    ("tracing", "split: a card is too low"),
];

/// Returns whether more than four cards stand on an ellipse.
fn is_round(layout: &Layout) -> bool {
    let is_on_ellipse = |card: &CardId| {
        let way = layout.spots[card.index()].room.middle() - layout.ellipse.middle();
        (Point::new(way.x / layout.ellipse.width, way.y / layout.ellipse.height).length() - 0.5).abs() < 0.01
    };
    layout.ring.len() > 4 && layout.ring.iter().all(is_on_ellipse)
}

/// Describes what a laptop shows and a phone doesn't.
fn losses(player: &Player, stage: (f64, f64)) -> Vec<String> {
    let light = Highlights::default();
    let picture = staged(&player.moment());
    let [laptop, phone] = [SIZES[0], stage].map(|size| layout(player, size));
    let [all_words, words] = [&laptop, &phone].map(|layout| {
        texts(&draw(player, layout, &light)).into_iter().map(|(text, _)| text).collect::<Vec<_>>()
    });
    let mut lost = missing(player, &phone, &light);
    let has_boxes = picture.cards.iter().any(|card| card.form == CardForm::Box);
    // Sideways, most labs have room only for lines.
    if stage == PHONE && has_boxes && phone.detail > Detail::Compact && player.frame().cuts.is_empty() {
        lost.push("the cards are lines".to_owned());
    }
    for label in picture.groups.iter().map(|group| &group.label) {
        if all_words.contains(label) && !words.contains(label) {
            lost.push(format!("loses the heading `{label}`"));
        }
    }
    for index in laptop.figures.iter().map(|(figure, _)| usize::from(*figure)) {
        let is_gap = matches!(&picture.figures[index], Figure::Note(note) if note.text.is_empty());
        if !is_gap && phone.figure(index).is_none() {
            lost.push(format!("loses figure {index}"));
        }
    }
    if is_round(&laptop) && player.frame().cuts.is_empty() && !is_round(&phone) {
        lost.push("loses its ring".to_owned());
    }
    let is_clipped =
        |text: &&String| text.ends_with('…') && !all_words.iter().any(|whole| whole.ends_with(*text));
    lost.extend(words.iter().filter(is_clipped).map(|text| format!("clips `{text}`")));
    lost
}

/// Describes whatever is too small, overlaps something else or leaves the stage.
fn flaws(player: &Player) -> Vec<String> {
    let light = Highlights::default();
    let phone = layout(player, PHONE);
    let mut wrong = misplaced_texts(player, &phone, &light);
    if phone.scale < 1.0 {
        wrong.push("the text is smaller than 12 px".to_owned());
    }
    let cards = draw(player, &phone, &light).0.cards;
    let mut nodes = cards.iter().take(player.node_names().len()).flatten();
    if nodes.any(|card| card.body.height * phone.scale < TAP_TARGET) {
        wrong.push("a card is too low for a finger".to_owned());
    }
    // The corners of a disc's bounds are empty.
    let bodies: Vec<_> = cards.iter().flatten().map(|card| card.body.inflated(-0.3 * card.corner)).collect();
    for (nth, body) in bodies.iter().enumerate() {
        if !body.inside(phone.size) || body.overlaps_any(&bodies[..nth]) {
            wrong.push("a card overlaps another or leaves the stage".to_owned());
        }
    }
    wrong
}

pub fn a_phone_shows_the_same_lab_also_after_a_crash_or_a_split(lab: &'static Lab) {
    let mut wrong = BTreeSet::new();
    let mut check = |state: &str, player: &Player| {
        if !player.frame().is_swarm() {
            wrong.extend(
                [losses(player, PHONE), flaws(player)].concat().iter().map(|what| format!("{state}: {what}")),
            );
        }
        if matches!(state, "opening" | "running") {
            wrong.extend(losses(player, SIDEWAYS).iter().map(|what| format!("sideways: {what}")));
        }
    };
    let mut player = at_opening(lab);
    let time = a_while(&player) / 2;
    check("opening", &player);
    wait(&mut player, time);
    check("running", &player);
    player.act(&kill(NodeId(0))).expect("a crash");
    wait(&mut player, time);
    check("crash", &player);
    for (_, player) in after_suggested_splits(lab) {
        check("split", &player);
    }
    for (_, excused) in EXCEPTIONS.iter().filter(|(id, _)| *id == lab.about.id) {
        assert!(wrong.iter().any(|what| what.contains(excused)), "remove the exception `{excused}`");
        wrong.retain(|what| !what.contains(excused));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
