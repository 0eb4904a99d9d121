//! Tests that a lab's subject is the last thing to go when room is short.

use crate::stage::{LOW_EMBEDS, PHONE_EMBED, SIZES, draw, drawn_scenes, opening, request};
use netsplit_catalogue::lessons;
use netsplit_draw::stage::card::CardDrawing;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::content::picture::staged;
use netsplit_draw::stage::layout::{Detail, Layout};
use netsplit_draw::stage::primitives::shape::Shape;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::{Player, queries};
use netsplit_lesson_format::Action;
use netsplit_sim::{Card, CardForm, Cell, CellState, Figure, Health, Input, NodeId, Part, STOPWATCH};
use netsplit_test_support::runs::{lab, player_of};
use std::collections::BTreeSet;

/// The size of the stage in presenter mode, in a window of 1280 × 720.
const PROJECTOR: (f64, f64) = (1280.0, 524.0);
/// The size of a lesson's stage on a phone of 390 × 664, and of what a task's controls leave of it.
const SMALL_PHONE: (f64, f64) = (390.0, 381.0);
const SMALL_PHONE_IN_TASK: (f64, f64) = (390.0, 325.0);
/// With more nodes than this, the subject is the pattern of their colours.
const CROWD: usize = 12;
/// A text counts as shown if this many of its letters are.
const LETTERS_MIN: usize = 5;

/// Returns the words by which a reader would recognise a part.
fn key_words(part: &Part) -> Vec<&str> {
    fn first(cells: &[Cell]) -> Vec<&str> {
        cells.iter().take(1).map(|cell| cell.text.as_str()).collect()
    }
    match part {
        Part::Log(log) => log.cells.last().map_or_else(Vec::new, |cell| vec![&*cell.above, &*cell.text]),
        Part::Cells { cells, .. } => first(cells),
        Part::Row(row) if row.value.is_empty() => first(&row.cells),
        Part::Row(row) => vec![&row.value],
        Part::Value(text, ..) | Part::Divider(text, _) => vec![text],
        Part::Note(note) => note.text.split(STOPWATCH).take(1).collect(),
        Part::Tally(votes) if votes.short_label.is_empty() => vec![&votes.label],
        Part::Tally(votes) => vec![&votes.short_label],
        Part::Gauge(gauge) => vec![&gauge.label],
        Part::Table(table) => table.columns.iter().map(|(heading, _)| &**heading).collect(),
        _ => Vec::new(),
    }
}

fn subject_words(card: &Card, health: Health) -> Vec<&str> {
    match (card.form, &card.bubble) {
        (CardForm::Person | CardForm::Crowd, Some(bubble)) if health != Health::Crashed => {
            bubble.text.split(STOPWATCH).take(1).collect()
        }
        (CardForm::Box | CardForm::Sheet, _) => {
            card.parts[card.subject()].iter().flat_map(key_words).collect()
        }
        _ => Vec::new(),
    }
}

fn shows(card: &CardDrawing, words: &str) -> bool {
    let letters = |text: &str| text.chars().filter(|letter| letter.is_alphanumeric()).collect::<Vec<_>>();
    let drawn: String = card.texts().flat_map(|text| letters(&text.text)).collect();
    drawn.contains(&letters(words).into_iter().take(LETTERS_MIN).collect::<String>())
}

/// Returns whether a figure is what its picture is about, so that the cards beside it need only their names.
fn is_subject(figure: &Figure) -> bool {
    !matches!(
        figure,
        Figure::Note(_)
            | Figure::LogAxis { .. }
            | Figure::Band { .. }
            | Figure::Bus
            | Figure::Arrows(_)
            | Figure::Channels(_)
    )
}

/// Describes whatever the stage leaves out of its subject.
pub fn missing(player: &Player, layout: &Layout, light: &Highlights) -> Vec<String> {
    let frame = player.frame();
    if frame.is_swarm() || frame.nodes.len() > CROWD {
        return Vec::new();
    }
    let picture = staged(&player.moment());
    if !layout.detail.shows_subject() {
        let has_figure =
            layout.figures.iter().any(|(nth, _)| is_subject(&picture.figures[usize::from(*nth)]));
        let is_enough = has_figure && layout.detail == Detail::Header;
        return if is_enough { Vec::new() } else { vec![format!("only {:?}", layout.detail)] };
    }
    let mut wrong = Vec::new();
    for (nth, (card, drawn)) in picture.cards.iter().zip(draw(player, layout, light).0.cards).enumerate() {
        // A whole log that shows only its terms has a test of its own.
        let Some(drawn) = drawn.filter(|it| it.log.is_none_or(|log| !log.has_only_terms)) else { continue };
        let health = frame.nodes.get(nth).map_or(Health::Up, |node| node.health);
        let lost = subject_words(card, health).into_iter().filter(|words| !shows(&drawn, words));
        wrong.extend(lost.map(|words| format!("{} lacks `{words}` at {:?}", card.title, layout.detail)));
    }
    wrong
}

/// Puts every other node on the other side, which no arrangement is made for.
fn split(player: &mut Player) {
    let nodes = player.node_names().len();
    let sides = [0, 1].map(|first| (first..nodes).step_by(2).map(NodeId::from).collect()).to_vec();
    if nodes > 1 && player.frame().cuts.is_empty() {
        player.act(&Input::Cut { sides, one_way: false }).expect("a cut");
    }
}

pub fn every_scene_shows_its_subject_at_a_projector(lab: &'static Lab) {
    let mut wrong = BTreeSet::new();
    let light = Highlights::default();
    for (scene, mut player) in drawn_scenes(lab) {
        player.seek_time(scene.opens.midpoint(scene.until));
        for state in ["whole", "split"] {
            let layout = request(&player, PROJECTOR, &light).for_presenter().arrange();
            let missing = missing(&player, &layout, &light);
            wrong.extend(missing.iter().map(|what| format!("{}, {state}: {what}", scene.id)));
            split(&mut player);
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

pub fn every_lesson_shows_its_subject_on_a_small_phone(lab: &'static Lab) {
    let mut wrong = BTreeSet::new();
    // Skip `rumours`, which has ten thousand nodes and takes long to play.
    for id in lessons::ids().filter(|id| *id != "rumours") {
        let lesson = lessons::find(id).expect("it was compiled");
        if lab.about.id != lesson.lab {
            continue;
        }
        let mut player = netsplit_lessons::player(&lesson).expect("it can be played");
        let sheets = netsplit_lessons::handout::sheets(lesson, &mut player, |guide, player| {
            let light = Highlights { hidden: guide.hidden().to_vec(), ..Highlights::default() };
            let moves = &guide.lesson().steps[guide.step()].moves;
            let is_task = moves.iter().any(|one| matches!(one.what, Action::Task(_)));
            let size = if is_task { SMALL_PHONE_IN_TASK } else { SMALL_PHONE };
            let wanted = request(player, size, &light);
            let missing = missing(player, &wanted.arrange(), &light);
            let names = player.moment().names;
            let nodes = (0..names.short.len()).map(NodeId::from);
            let labels: Vec<_> =
                nodes.filter_map(|node| Some((node, names.label(node)?.to_owned()))).collect();
            (missing, wanted, queries::to_scenario(&player.timeline), labels, light, size)
        });
        let mut tried = Vec::new();
        for (step, sheet) in (1..).zip(sheets) {
            let (whole, wanted, scenario, labels, light, size) = sheet.figure;
            wrong.extend(whole.iter().map(|what| format!("{id}, step {step}: {what}")));
            // A step is replayed for the partition only if its layout is new.
            if !tried.contains(&wanted) {
                tried.push(wanted);
                let mut player = player_of(&scenario);
                player.narrator.set_node_labels(&labels);
                split(&mut player);
                let missing = missing(&player, &request(&player, size, &light).arrange(), &light);
                wrong.extend(missing.iter().map(|what| format!("{id}, step {step}, split: {what}")));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

pub fn the_lab_shows_its_subject_in_small_embeds(lab: &'static Lab) {
    let player = opening(lab);
    let light = Highlights::default();
    for size in LOW_EMBEDS.into_iter().chain([PHONE_EMBED]) {
        let missing = missing(&player, &request(&player, size, &light).arrange(), &light);
        assert!(missing.is_empty(), "on {size:?}: {missing:#?}");
    }
}

pub fn in_outline_no_text_overlaps_other_text(lab: &'static Lab) {
    let player = opening(lab);
    if player.frame().is_swarm() {
        return;
    }
    let light = Highlights { is_outline: true, ..Highlights::default() };
    let layout = request(&player, SIZES[0], &light).arrange();
    assert!(layout.detail >= Detail::Outline, "{:?}", layout.detail);
    let (drawing, _) = draw(&player, &layout, &light);
    let texts: Vec<_> = drawing.cards.iter().flatten().flat_map(CardDrawing::text_bounds).collect();
    for (nth, text) in texts.iter().enumerate() {
        assert!(!text.inflated(-1.0).overlaps_any(&texts[..nth]), "{text:?}");
    }
}

/// Returns the texts in a card's subject that would be false if a disc showed one of them alone.
fn fragments(card: &Card) -> Vec<&str> {
    let subject = &card.parts[card.subject()];
    let is_solid = |cell: &&Cell| cell.state == CellState::Solid;
    let mut found = Vec::new();
    for part in subject {
        match part {
            Part::Cells { cells, .. } => {
                let held: Vec<&str> = cells.iter().filter(is_solid).map(|cell| &*cell.text).collect();
                found.extend(cells.iter().map(|cell| &*cell.text).filter(|text| held != [*text]));
            }
            Part::Log(log) => {
                let qualified = log.cells.last().filter(|cell| !is_solid(cell) || !cell.above.is_empty());
                found.extend(qualified.map(|cell| &*cell.text));
            }
            Part::Row(row) if subject.len() > 1 && !row.is_large && !row.name.is_empty() => {
                found.push(&*row.value);
            }
            _ => {}
        }
    }
    found.retain(|text| !card.status.contains(text) && !card.title.contains(text));
    found
}

pub fn an_outline_passes_off_no_fragment_as_the_whole(lab: &'static Lab) {
    let light = Highlights { is_outline: true, ..Highlights::default() };
    let mut wrong = BTreeSet::new();
    for (scene, mut player) in drawn_scenes(lab).take(3) {
        player.seek_time(scene.opens.midpoint(scene.until));
        let layout = request(&player, SIZES[0], &light).arrange();
        let (drawing, _) = draw(&player, &layout, &light);
        for (card, drawn) in staged(&player.moment()).cards.iter().zip(&drawing.cards) {
            if card.form == CardForm::Box && layout.detail == Detail::Outline {
                let shown = drawn.iter().flat_map(CardDrawing::texts);
                for text in shown.filter(|text| fragments(card).contains(&&*text.text)) {
                    wrong.insert(format!("{}: {} shows {}", scene.id, card.title, text.text));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

pub fn no_heading_is_clipped_in_outline_or_over_few_nodes(lab: &'static Lab) {
    let mut wrong = BTreeSet::new();
    for (scene, mut player) in drawn_scenes(lab).take(3) {
        player.seek_time(scene.opens.midpoint(scene.until));
        let picture = staged(&player.moment());
        let nodes = (0..player.node_names().len()).map(NodeId::from);
        // A lesson can hide all but one node of a group.
        let others: Vec<NodeId> = nodes.skip(1).collect();
        for (is_outline, hidden) in [(true, Vec::new()), (true, others.clone()), (false, others)] {
            let light = Highlights { is_outline, hidden, ..Highlights::default() };
            for size in [SIZES[0], LOW_EMBEDS[1]] {
                let layout = request(&player, size, &light).arrange();
                let (drawing, _) = draw(&player, &layout, &light);
                for ((group, _), region) in layout.groups.iter().zip(&drawing.backdrop.0) {
                    let label = &picture.groups[usize::from(*group)].label;
                    let Shape::Group(_, shapes) = region else { panic!("a region is a group") };
                    let is_whole = |shape: &Shape| matches!(shape, Shape::Text(text) if text.text == *label);
                    if !shapes.is_empty() && !shapes.iter().any(is_whole) {
                        wrong.insert(format!("{} on {size:?}: {label}", scene.id));
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn figure_7_shows_seven_whole_logs_with_their_terms_at_a_projector() {
    let mut scenes = drawn_scenes(lab("raft"));
    let (scene, mut player) = scenes.find(|(scene, _)| scene.id == "figure-7").expect("the scene");
    player.seek_time(scene.opens);
    let light = Highlights::default();
    let layout = request(&player, PROJECTOR, &light).for_presenter().arrange();
    let picture = staged(&player.moment());
    let cards = draw(&player, &layout, &light).0.cards;
    let mut lefts = BTreeSet::new();
    for (card, drawn) in picture.cards.iter().zip(cards.iter().flatten()).take(7) {
        let Part::Log(log) = &card.parts[0] else { panic!("{} has no log", card.title) };
        let terms = drawn.texts().map(|text| &text.text).filter(|text| text.starts_with('T'));
        assert!(terms.eq(log.cells.iter().map(|cell| &cell.above)), "{}", card.title);
        let first = drawn.log.and_then(|log| log.slot(1)).expect("the first entry is in view");
        lefts.insert((drawn.body.at.x + first.at.x).round() as i64);
    }
    assert_eq!(lefts.len(), 1, "the logs stand in one column");
    assert!(layout.scale * 12.0 >= 15.9, "cells are at least 16 px high: {}", layout.scale);
}
