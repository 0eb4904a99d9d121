//! Tests that every mark on the stage can be pointed at, and what it then says.

use crate::stage::{LOW_EMBEDS, SIZES, draw, drawn_scenes, raft, request};
use netsplit_catalogue::labs;
use netsplit_draw::stage::arrange::with_sites;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::content::picture::{staged, with_clocks};
use netsplit_draw::stage::drawing::{Attention, Drawing, Stage};
use netsplit_draw::stage::explain::Marks;
use netsplit_draw::stage::layout::Layout;
use netsplit_draw::stage::primitives::geometry::{Point, Rect};
use netsplit_draw::stage::primitives::shape::Shapes;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::Player;
use netsplit_sim::{Input, MS, NodeId};
use netsplit_test_kit::live::{a_while, after_scene, wait};
use netsplit_test_kit::status::{Dice, random_fault};
use netsplit_test_support::effort::{effort, first_seed};
use netsplit_test_support::runs::lab;
use std::collections::BTreeSet;

/// The size of a large tooltip, in CSS pixels.
const TOOLTIP: Point = Point::new(325.0, 110.0);

/// Draws the stage, lets `edit` change the drawing, and hands its marks to `check`.
pub fn with_marks<T>(
    player: &Player,
    size: (f64, f64),
    light: &Highlights,
    edit: fn(&mut Drawing),
    check: impl FnOnce(&Marks, &Layout) -> T,
) -> T {
    let layout = &request(player, size, light).arrange();
    let (mut drawing, cuts) = draw(player, layout, light);
    edit(&mut drawing);
    let moment = &player.moment();
    let picture = &with_sites(with_clocks(staged(moment), moment, light), moment);
    let stage = Stage { moment, picture, layout, cuts: &cuts, light, attention: Attention::default() };
    let lab = player.lab();
    check(&Marks::of_cards(&stage, &drawing, labs::words_of(lab), labs::legend_of(lab)), layout)
}

pub fn complaints(marks: &Marks, layout: &Layout, size: (f64, f64)) -> Vec<String> {
    let mut wrong = Vec::new();
    for explanation in marks.explain_all() {
        let explanation = match explanation {
            Ok(explanation) => explanation,
            Err(mark) => {
                wrong.push(format!("nothing in draw/src/stage/explain knows {mark}"));
                continue;
            }
        };
        let words = &explanation.words;
        if words.is_only_title() {
            continue;
        }
        if std::env::var_os("NETSPLIT_EXPLANATIONS").is_some() {
            println!("{} | {} | {}", words.title, words.sentence, words.definitions.join(" "));
        }
        if words.title.trim().is_empty() || !words.sentence.is_empty() && !words.sentence.ends_with('.') {
            wrong.push(format!("a title or a full stop is missing: {words:?}"));
        }
        let place = explanation.place(TOOLTIP, size, layout);
        let mark = layout.on_screen(&explanation.area);
        let is_small = explanation.line.is_empty() && mark.height < 60.0;
        if !place.inside(size) || is_small && place.overlaps(&mark) {
            wrong.push(format!(
                "the tooltip leaves a stage of {size:?} or covers its mark at {mark:?}: {}",
                words.sentence
            ));
        }
    }
    wrong
}

/// Set `NETSPLIT_EXPLANATIONS` and pass `--nocapture` to read them.
pub fn every_mark_has_an_explanation_that_fits_beside_it(lab: &'static Lab) {
    let mut wrong = BTreeSet::new();
    let mut dice = Dice(first_seed());
    for (nth, (scene, mut player)) in drawn_scenes(lab).enumerate() {
        let mut check = |player: &Player, dice: &mut Dice| {
            let size = [SIZES[0], SIZES[2], LOW_EMBEDS[0]][dice.below(3) as usize];
            let light = Highlights {
                vector_clocks: dice.below(5) == 0,
                is_outline: dice.below(8) == 0,
                ..Highlights::default()
            };
            wrong.extend(with_marks(
                player,
                size,
                &light,
                |_| {},
                |marks, layout| complaints(marks, layout, size),
            ));
        };
        let steps = effort(1, 30);
        let length = scene.until.saturating_sub(scene.opens);
        for step in 0..steps {
            player.seek_time(scene.opens + (length * step + dice.below(length + 1)) / steps);
            check(&player, &mut dice);
        }
        for _ in 0..effort(u64::from(nth % 3 == 0), 4) {
            let fault = random_fault(player.world(), &mut dice);
            player.act(&fault).expect("the fault is valid");
            let time = dice.below(a_while(&player) / 4 + 1);
            wait(&mut player, time);
            check(&player, &mut dice);
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_new_kind_of_mark_has_no_explanation() {
    let add = |drawing: &mut Drawing| {
        let area = Rect::new(1.0, 1.0, 5.0, 5.0);
        drawing.backdrop.rect(area, 0.0, ("novelty", ""));
        drawing.cards[0].as_mut().expect("it is on the stage").contents.rect(area, 0.0, ("novelty", ""));
    };
    let count = |marks: &Marks, _: &Layout| marks.explain_all().filter(Result::is_err).count();
    assert_eq!(with_marks(&raft(&[]), SIZES[0], &Highlights::default(), add, count), 2);
}

#[test]
fn pointing_at_a_mark_finds_it_and_says_what_it_shows_now() {
    let mut player = raft(&[]);
    wait(&mut player, 2_000 * MS);
    let nodes = player.frame().nodes.clone();
    let follower = nodes.iter().find(|node| node.glyph.role.id() == "follower").expect("there is one").id;
    let name = player.node_titles()[follower.index()].clone();
    let tour = |player: &Player, node: NodeId| {
        with_marks(player, SIZES[0], &Highlights::default(), |_| {}, |marks, _| marks.tour(Some(node)))
    };
    let before = tour(&player, follower);
    assert!(before[0].words.title.starts_with(&format!("{name}: follower")), "{:?}", before[0]);
    let timer =
        before.iter().find(|it| it.words.title == "Election timeout").expect("a follower has a timer");
    assert!(timer.words.sentence.contains(&name), "{timer:?}");
    assert!(timer.words.definitions[0].starts_with("election timeout: How long"), "{timer:?}");
    with_marks(
        &player,
        SIZES[0],
        &Highlights::default(),
        |_| {},
        |marks, _| {
            assert_eq!(marks.at(timer.area.middle(), 5.0).map(|it| it.words).as_ref(), Some(&timer.words));
            assert_eq!(marks.at(Point::new(1.0, 1.0), 5.0), None);
        },
    );

    player.act(&Input::Crash(follower)).expect("it is running");
    with_marks(
        &player,
        SIZES[0],
        &Highlights::default(),
        |_| {},
        |marks, _| {
            assert_eq!(marks.again(timer), None, "a crashed node has no timer");
            let card = marks.again(&before[0]).expect("its card stays");
            assert_eq!(card.words.title, format!("{name}: crashed"));
        },
    );
}

#[test]
fn a_cell_is_explained_by_the_legend_and_a_mark_with_nothing_to_add_has_no_tooltip() {
    let mut player = raft(&[]);
    wait(&mut player, 2_000 * MS);
    let check = |marks: &Marks, _: &Layout| {
        let all: Vec<_> = marks.explain_all().flatten().collect();
        assert!(all.iter().any(|it| it.words.sentence.starts_with("n1 knows that this entry is committed")));
        assert!(all.iter().any(|it| it.words.is_only_title()), "a log has no sentence apart from its cells'");
        let mut shown = all.iter().filter_map(|it| marks.at(it.area.middle(), 0.0));
        assert!(shown.all(|it| !it.words.is_only_title()));
    };
    with_marks(&player, SIZES[0], &Highlights::default(), |_| {}, check);
}

#[test]
fn a_failure_from_before_a_repair_is_shown_as_past() {
    let bubbles = |player: &Player| {
        let (drawing, _) = draw(
            player,
            &request(player, SIZES[0], &Highlights::default()).arrange(),
            &Highlights::default(),
        );
        let people = drawing.cards.iter().flatten().filter(|card| card.is_person);
        let texts = people.map(|card| &card.contents).flat_map(Shapes::texts);
        texts.map(|text| (text.text.clone(), text.style.1 == "tone-bad")).collect::<Vec<_>>()
    };
    let mut player = after_scene(lab("partitions"), "read-refused");
    assert!(bubbles(&player).iter().any(|(_, is_red)| *is_red), "{:?}", bubbles(&player));
    player.act(&Input::HealAll).expect("there is a partition");
    assert!(bubbles(&player).iter().all(|(_, is_red)| !is_red), "{:?}", bubbles(&player));
}
