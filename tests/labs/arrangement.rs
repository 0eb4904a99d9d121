//! Tests that an example has one picture. `tests/browser/example-picture.test.mjs` does the same on the real pages.

use crate::given::random_start;
use crate::islands::random_sides;
use crate::stage::{SIZES, draw, raft, request, texts};
use netsplit_draw::export::{self, FigureOptions};
use netsplit_draw::stage::arrange::{LayoutRequest, Viewport, with_sites};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::content::picture::{staged, with_clocks};
use netsplit_draw::stage::content::sides::Sides;
use netsplit_draw::stage::layout::Layout;
use netsplit_draw::stage::primitives::geometry::{Insets, Point};
use netsplit_engine::lab::Lab;
use netsplit_engine::player::Player;
use netsplit_lesson_format::Staging;
use netsplit_lessons::example::{
    Content, Ends, Example, Playthrough, Start, read_lesson, run_so_far, staging,
};
use netsplit_lessons::figure::Figure;
use netsplit_lessons::slides::{PROJECTOR, SlideMaker};
use netsplit_sim::{Input, NodeId, NodeSet};
use netsplit_test_kit::live::{a_while, wait};
use netsplit_test_kit::status::Dice;
use netsplit_test_support::effort::{effort, first_seed};
use netsplit_test_support::runs::player_of;
use std::rc::Rc;

/// Each wide output, with the size of its stage and whether it is for a projector.
const OUTPUTS: [(&str, (f64, f64), bool); 3] = [
    ("the presenter", (1280.0, 520.0), true),
    ("a saved file with a long caption", (845.0, 574.0), true),
    ("an embed", (618.0, 310.0), false),
];

fn text_of(player: &Player, staging: &Staging) -> String {
    let mut example = Example::new(&Start::of(player.lab(), &run_so_far(player)));
    example.set_staging(staging.clone());
    example.add_step(&Ends::default(), player, Content::caption("Look."));
    example.text()
}

/// Plays an example of one step from its text, as its audience does.
fn played(text: &str) -> (Player, Highlights) {
    let mut playthrough = Playthrough::new(read_lesson(text).expect(text)).expect(text);
    while !playthrough.advance().expect(text) {}
    (player_of(&playthrough.ends().get(0).expect("it has a step")), playthrough.highlights()[0].clone())
}

fn unscaled(layout: &Layout) -> Layout {
    Layout { scale: 1.0, origin: Point::default(), ..layout.clone() }
}

/// Returns the places of the cards in an exported picture.
fn places(svg: &str) -> Vec<&str> {
    let places = svg.split("<g transform=\"translate(").skip(1).filter_map(|rest| rest.split('"').next());
    places.filter(|place| *place != "0 0)" && !place.contains("scale")).collect()
}

fn assert_listed_order(player: &Player, layout: &Layout, listed: &[NodeSet], text: &str) {
    let moment = player.moment();
    let sides = Sides::of(&moment, &staged(&moment), &[]);
    let place = |side: &NodeSet| listed.iter().position(|it| side.iter().any(|node| it.contains(node)));
    let order: Vec<_> = layout.islands.iter().map(|island| place(&sides.all[island.side])).collect();
    assert!(order.is_sorted(), "the sides stand in the order {order:?}:\n{text}");
}

fn assert_one_picture(author: &Player, staging: &Staging, sides: &[NodeSet]) {
    let own_light = staging::highlights(staging);
    let editor = request(author, SIZES[0], &own_light).arrange_or_shrink();
    let words = texts(&draw(author, &editor, &own_light));
    let text = text_of(author, staging);
    // An example that is written by hand has no such line.
    let text = text.replace("stage: 880x440 cards\n", "");
    let (player, light) = played(&text);
    for (output, size, big) in OUTPUTS {
        let light = Highlights { is_figure: !big, ..light.clone() };
        let moment = player.moment();
        let picture = with_sites(with_clocks(staged(&moment), &moment, &light), &moment);
        let wanted =
            LayoutRequest::of(&moment, &picture, Viewport { size, insets: Insets::both(9.0), big }, &light);
        let layout = if big { wanted.for_presenter() } else { wanted }.arrange_or_shrink();
        assert_eq!(unscaled(&layout), unscaled(&editor), "{output}:\n{text}");
        assert!(layout.on_screen(&layout.bounds()).inflated(-0.1).inside(size), "{output}:\n{text}");
        assert_eq!(texts(&draw(author, &layout, &light)), words, "{output}:\n{text}");
    }
    assert_listed_order(author, &editor, sides, &text);
    assert_listed_order(&player, &request(&player, SIZES[2], &light).arrange(), sides, &text);

    let how = FigureOptions { size: SIZES[0], big: false, ..PROJECTOR };
    let seen = export::svg_with(author, &how, &own_light).expect("it has a stage").svg;
    let lesson = Rc::new(read_lesson(&text).expect("it has been played"));
    let slides =
        SlideMaker::new(lesson, &Figure::default(), PROJECTOR).expect("it has been played").advance();
    assert!(places(&seen).len() >= editor.shown().count());
    // A slide's first place is that of its whole picture.
    assert_eq!(places(&slides[0].1.svg)[1..], places(&seen), "the pictures:\n{text}");
}

pub fn every_output_of_a_random_example_shows_the_editors_picture(lab: &'static Lab) {
    for seed in (first_seed()..).take(effort(1, 8)) {
        let mut dice = Dice(seed + lab.about.id.bytes().map(u64::from).sum::<u64>());
        let mut run = random_start(lab, seed).scenario();
        run.seed = dice.below(1_000);
        let mut author = player_of(&run);
        let staging = Staging {
            is_outline: dice.below(4) == 0,
            has_vector_clocks: dice.below(4) == 0,
            ..Staging::default()
        };
        let time = dice.below(a_while(&author) / 4);
        wait(&mut author, time);
        assert_one_picture(&author, &staging, &[]);

        let count = 2 + dice.below(2) as usize;
        let sides = random_sides(&author, count, &mut dice);
        author.act(&Input::Cut { sides: sides.clone(), one_way: false }).expect("the sides are valid");
        assert_one_picture(&author, &staging, &sides);
    }
}

#[test]
fn a_dragged_card_keeps_its_place_in_the_text() {
    let author = raft(&[]);
    let mut staging = Staging::default();
    let light = staging::highlights(&staging);
    let middle =
        |player: &Player, light: &Highlights| request(player, SIZES[1], light).arrange().spots[0].middle();
    let to = middle(&author, &light) + Point::new(-30.0, 20.0);
    staging::move_card(&mut staging, &light, &author, NodeId(0), to);
    let (player, light) = played(&text_of(&author, &staging));
    assert!(middle(&player, &light).distance(to) < 2.0);
}

#[test]
fn a_cut_in_the_editor_lists_its_left_side_first() {
    let author = raft(&[("clients", 0)]);
    let staging = Staging::default();
    let light = staging::highlights(&staging);
    let layout = request(&author, SIZES[0], &light).arrange();
    let is_left = |node: &NodeId| layout.spots[node.index()].middle().x < 0.45 * layout.size.0;
    let (left, right): (Vec<_>, Vec<_>) = (0..5).map(NodeId).partition(is_left);
    let mut cut = Input::Cut { sides: vec![right.clone().into(), left.clone().into()], one_way: false };
    staging::sort_sides(&staging, &light, &author, &mut cut);
    assert_eq!(cut, Input::Cut { sides: vec![left.into(), right.into()], one_way: false });
}

#[test]
fn a_wrong_line_about_the_picture_is_reported_at_its_place() {
    for line in ["stage: 0x0", "stage: 840x99999", "stage: round", "move: n1 3", "move: n1 3 4 soon"] {
        let mistakes = read_lesson(&format!("---\nlab: raft\n{line}\n---\n# T\nLook.\n")).expect_err(line);
        assert!(mistakes[0].place.line == 3 && mistakes[0].why.contains("Expected"), "{mistakes:?}");
    }
}
