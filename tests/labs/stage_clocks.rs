//! Tests of the vector clocks that the reader can switch on.

use crate::stage::{SIZES, count, draw, request, texts};
use netsplit_draw::clock_comparison::Comparison;
use netsplit_draw::stage::card::CardDrawing;
use netsplit_draw::stage::content::clock_entries::ClockEntries;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::content::picture::{shows_clocks, staged, with_clocks};
use netsplit_draw::stage::cuts::Cuts;
use netsplit_draw::stage::drawing::{Attention, Drawing, Stage};
use netsplit_draw::stage::primitives::shape::Shape;
use netsplit_engine::controls::{Msg, Playback, Selection};
use netsplit_engine::lab::{Lab, Settings};
use netsplit_engine::player::{Player, Setup, Side};
use netsplit_sim::{Causality, Input, MS, NodeId, NodeSet};
use netsplit_test_kit::live::{a_while, at_opening, wait};
use netsplit_test_support::runs::lab;

/// The size of a phone's stage once the key to the clocks has taken its share.
const PHONE: (f64, f64) = (390.0, 356.0);

fn switched_on() -> Highlights {
    Highlights { vector_clocks: true, ..Highlights::default() }
}

fn raft() -> Player {
    let mut player = Player::new(Setup::new(lab("raft"), Settings::default(), 42)).expect("valid");
    player.seek_time(500 * MS);
    player
}

fn drawing(player: &Player, size: (f64, f64), light: &Highlights, selected: Option<NodeId>) -> Drawing {
    let moment = &player.moment();
    let picture = &with_clocks(staged(moment), moment, light);
    let layout = &request(player, size, light).arrange();
    let attention = Attention { node: selected, ..Attention::default() };
    Stage { moment, picture, layout, cuts: &Cuts::default(), light, attention }.draw()
}

fn count_clocks(drawing: &Drawing) -> usize {
    drawing.cards.iter().flatten().filter(|card| card.spoken_clock.is_some()).count()
}

fn row(card: &CardDrawing) -> &[Shape] {
    let row = card.contents.0.iter().find_map(|shape| match shape {
        Shape::Group(attributes, shapes) => {
            attributes.iter().any(|it| it.0 == "data-clock-of").then_some(shapes)
        }
        _ => None,
    });
    row.expect("the card has a row")
}

/// Returns the classes and the colour of each entry in a node's row.
fn entries(drawing: &Drawing, node: usize) -> Vec<(&'static str, &'static str)> {
    let style = |shape: &Shape| {
        if let Shape::Rect(_, _, (kind, colour)) = shape { Some((kind.class(), *colour)) } else { None }
    };
    row(drawing.cards[node].as_ref().expect("it is shown")).iter().filter_map(style).collect()
}

pub fn vector_clocks_are_shown_and_keep_their_size(lab: &'static Lab) {
    let mut player = at_opening(lab);
    let light = switched_on();
    let first = request(&player, PHONE, &light);
    if !shows_clocks(&player.moment(), &staged(&player.moment()), &light) {
        assert_eq!(first, request(&player, PHONE, &Highlights::default()));
        return;
    }
    let time = a_while(&player);
    let cuts = player.frame().cuts.clone();
    wait(&mut player, time);
    assert!(
        player.frame().cuts != cuts || request(&player, PHONE, &light) == first,
        "a clock changes its size"
    );
    for size in [SIZES[0], PHONE] {
        let drawn = drawing(&player, size, &light, None);
        assert!(count_clocks(&drawn) > 0, "{size:?}");
        for card in drawn.cards.iter().flatten().filter(|card| card.clock.height > 0.0 && !card.is_person) {
            assert!(card.clock.inflated(-0.1).inside((card.body.width, card.body.height)), "{size:?}");
        }
        let last =
            drawn.cards[..player.node_names().len()].iter().rposition(Option::is_some).expect("a node");
        let selected = drawing(&player, size, &light, Some(last.into()));
        assert!(selected.cards[last].as_ref().is_some_and(|card| card.spoken_clock.is_some()), "{size:?}");
    }
}

/// The verdict must follow from the two deciding entries alone, and from the rows alone if both nodes have one.
pub fn two_clocks_are_compared_rightly_and_the_deciding_entries_show_why(lab: &'static Lab) {
    let mut player = at_opening(lab);
    if player.frame().is_swarm() {
        return;
    }
    let time = a_while(&player);
    wait(&mut player, time);
    let moment = &player.moment();
    let entries = ClockEntries::new(&staged(moment), player.node_names().len());
    let nodes = || entries.nodes.iter().copied().take(12);
    for (a, b) in nodes().flat_map(|a| nodes().map(move |b| (a, b))).filter(|(a, b)| a != b) {
        let comparison =
            Comparison::new(moment, Some(Selection::Node(a)), Selection::Node(b)).expect("two clocks");
        let [first, second] = comparison.deciding()[..] else { continue };
        let [earlier, later] = [first, second].map(|node| moment.world.vector_clock(node));
        let is_before = comparison.relation.truth == Causality::Before;
        assert_eq!(earlier[first.index()] <= later[first.index()], is_before, "{a:?} and {b:?}");
        if let (Some(earlier), Some(later)) = (entries.carried(earlier), entries.carried(later))
            && [a, b].iter().all(|node| entries.nodes[..entries.shown].contains(node))
        {
            assert_eq!(
                earlier.iter().zip(&later).all(|(one, other)| one <= other),
                is_before,
                "{a:?} and {b:?}"
            );
        }
    }
}

#[test]
fn every_server_has_a_row_in_the_nodes_colours_with_its_own_entry_outlined() {
    let player = raft();
    for size in SIZES {
        let drawn = drawing(&player, size, &switched_on(), None);
        assert_eq!(count_clocks(&drawn), 5, "{size:?}");
        let expected = [
            ("entry", "hue1"),
            ("entry own", "hue2"),
            ("entry", "hue3"),
            ("entry", "hue4"),
            ("entry", "hue5"),
        ];
        assert_eq!(entries(&drawn, 1), expected, "{size:?}");
    }
}

#[test]
fn an_entry_fades_if_its_node_is_down_or_cut_off() {
    let mut player = raft();
    let sides = [0..2, 2..7].map(|side| side.map(NodeId).collect::<NodeSet>()).to_vec();
    player.act(&Input::Cut { sides, one_way: false }).expect("a cut");
    player.act(&Input::Crash(NodeId(4))).expect("a crash");
    let light = switched_on();
    let (drawn, _) = draw(&player, &request(&player, SIZES[0], &light).arrange(), &light);
    let faded =
        |node| entries(&drawn, node).iter().map(|(kind, _)| kind.contains("frozen")).collect::<Vec<_>>();
    assert_eq!(faded(0), [false, false, true, true, true]);
    assert_eq!(faded(2), [true, true, false, false, true]);
}

#[test]
fn a_crowd_shows_one_clock_with_a_name_above_each_entry() {
    let player = at_opening(lab("gossip"));
    for selected in [None, Some(NodeId(3))] {
        let drawn = drawing(&player, SIZES[0], &switched_on(), selected);
        assert_eq!(count_clocks(&drawn), 1);
        let words = drawn.messages.texts();
        assert!(player.node_names().iter().all(|name| words.iter().any(|it| it.text == *name)));
    }
}

#[test]
fn a_lab_with_vectors_of_its_own_gets_no_second_one() {
    for id in ["clocks", "broadcast"] {
        assert_eq!(count_clocks(&drawing(&at_opening(lab(id)), SIZES[0], &switched_on(), None)), 0, "{id}");
    }
}

#[test]
fn a_selection_is_compared_with_the_previous_one_until_nothing_is_selected() {
    let mut playback = Playback::from_player(raft());
    let mut select = |selection: Option<Selection>| {
        playback.handle_msg(Side::Left, Msg::Select(selection));
        let player = playback.player();
        let comparison = Comparison::new(&player.moment(), playback.previous_selection, selection?);
        comparison.map(|comparison| comparison.verdict())
    };
    assert_eq!(select(Some(Selection::Event(1))), None);
    assert_eq!(
        select(Some(Selection::Event(2))).as_deref(),
        Some("n1's event 1 and n2's event 1 are concurrent.")
    );
    assert_eq!(select(None), None);
    assert_eq!(select(Some(Selection::Node(NodeId(0)))), None);
    assert_eq!(
        select(Some(Selection::Event(1))).as_deref(),
        Some("n1's event 1 happened before n1's latest event.")
    );
}

#[test]
fn an_event_that_the_sentence_names_is_labelled() {
    let mut player = at_opening(lab("clocks"));
    let time = a_while(&player);
    wait(&mut player, time);
    let name = format!("A{}", player.world().vector_clock(NodeId(0))[0]);
    let light = Highlights { sentence: format!("{name} is the latest."), ..Highlights::default() };
    let drawn = draw(&player, &request(&player, SIZES[0], &light).arrange(), &light);
    assert_eq!(count(&texts(&drawn), &name), 1);
}
