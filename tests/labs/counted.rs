//! Tests that the stage draws what the words count, and that a colour has one meaning.

use crate::scenes::opened;
use crate::stage::{SIZES, draw, drawn_scenes, layout, raft, texts};
use netsplit_draw::stage::card::CardDrawing;
use netsplit_draw::stage::card::Tally;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::drawing::Drawing;
use netsplit_draw::stage::primitives::geometry::Point;
use netsplit_draw::stage::primitives::geometry::Rect;
use netsplit_draw::stage::primitives::shape::{Shape, Shapes};
use netsplit_engine::lab::Lab;
use netsplit_engine::player::Player;
use netsplit_sim::{Health, MS, NodeFrame, Part, Votes};
use netsplit_test_kit::live::{a_while, at_opening, wait};
use netsplit_test_kit::status::{Dice, random_fault};
use netsplit_test_support::effort::{effort, first_seed};
use netsplit_test_support::runs::lab;
use std::collections::BTreeSet;

/// The labs in which a node waits for a number of votes, acknowledgements or replies.
const COUNTING_LABS: [&str; 20] = [
    "dfs",
    "flp",
    "generals",
    "isr",
    "multi-paxos",
    "mutual-exclusion",
    "partitions",
    "paxos",
    "pbft",
    "primary-backup",
    "proof-of-stake",
    "quorum",
    "raft",
    "replica-sets",
    "saga",
    "spanner",
    "split-brain",
    "three-phase-commit",
    "two-phase-commit",
    "zab",
];
/// The words after which a sentence cites a position in a log.
const POSITIONS: [&str; 4] = ["index", "entry", "slot", "offset"];

fn drawing(player: &Player, size: (f64, f64)) -> Drawing {
    draw(player, &layout(player, size), &Highlights::default()).0
}

/// Returns the shapes of each tally among `shapes`.
fn tallies_in(shapes: &[Shape]) -> Vec<Shapes> {
    let in_group = |shape: &Shape| match shape {
        Shape::Group(own, inner) if own.iter().any(|(name, _)| *name == "data-tally") => {
            vec![Shapes(inner.clone())]
        }
        Shape::Group(_, inner) => tallies_in(inner),
        _ => Vec::new(),
    };
    shapes.iter().flat_map(in_group).collect()
}

fn tallies(drawing: &Drawing) -> Vec<Shapes> {
    let layers = drawing.cards.iter().flatten().map(|card| &card.contents).chain([&drawing.backdrop]);
    layers.flat_map(|layer| tallies_in(&layer.0)).collect()
}

fn is_more_than_words(tally: &Shapes) -> bool {
    tally.0.iter().any(|shape| !matches!(shape, Shape::Text(_)))
}

fn dot_count(tally: &Shapes) -> usize {
    tally.0.iter().filter(|shape| matches!(shape, Shape::Circle(..))).count()
}

#[test]
fn every_lab_that_counts_replies_shows_a_tally_on_a_projector() {
    let shows_tally = |id: &&str| {
        drawn_scenes(lab(id)).any(|(scene, mut player)| {
            (0..=60).any(|step| {
                player.seek_time(scene.opens + scene.until.saturating_sub(scene.opens) * step / 60);
                tallies(&drawing(&player, SIZES[1])).iter().any(is_more_than_words)
            })
        })
    };
    let without: Vec<&str> = COUNTING_LABS.into_iter().filter(|id| !shows_tally(id)).collect();
    assert_eq!(without, [""; 0]);
}

/// Returns the tally of the first candidate in a Raft cluster, just after it has voted for itself.
fn first_tally(servers: i64) -> Shapes {
    let mut player = raft(&[("servers", servers)]);
    let at = |ms| {
        player.seek_time(ms * MS);
        let is_candidate = |node: &NodeFrame| node.glyph.role.id() == "candidate";
        let candidate = player.frame().nodes.iter().position(is_candidate)?;
        let cards = drawing(&player, (2_000.0, 1_400.0)).cards;
        tallies_in(&cards[candidate].as_ref()?.contents.0).pop()
    };
    (0..500).find_map(at).expect("there is an election")
}

#[test]
fn a_tally_has_a_dot_for_each_vote_needed_and_names_those_that_it_has() {
    let tally = first_tally(5);
    let words: Vec<&str> = tally.texts().iter().map(|text| text.text.as_str()).collect();
    assert_eq!((dot_count(&tally), words), (3, vec!["n2", "1 vote, needs 3"]));
}

#[test]
fn a_tally_has_as_many_full_dots_as_it_counts_in_any_width() {
    for (yes, room) in (0..=7).flat_map(|yes| (120..260).step_by(20).map(move |room| (yes, room))) {
        let votes = Votes::new(format!("knows of {yes} copies"), yes, 0, 7, 3);
        let mut shapes = Shapes::default();
        Tally::new(&votes, room.into()).draw(&mut shapes, Point::default(), &[], false);
        let tally = tallies_in(&shapes.0).pop().expect("it is drawn");
        let is_full = |shape: &&Shape| matches!(shape, Shape::Circle(.., (_, "tone-good")));
        let is_bar = dot_count(&tally) == 0 && room < 180;
        assert!(is_bar || tally.0.iter().filter(is_full).count() as u64 == yes, "{yes} in {room} px");
    }
}

#[test]
fn a_tally_that_needs_more_than_seven_votes_is_a_bar() {
    let tally = first_tally(15);
    assert_eq!(dot_count(&tally), 0);
    assert!(tally.0.iter().any(|shape| matches!(shape, Shape::Rect(..))));
}

/// Returns the positions that a sentence cites, such as the 4 in `at index 4`.
fn cited_positions(sentence: &str) -> Vec<u64> {
    let words: Vec<&str> = sentence.split([' ', '\u{a0}', '(']).collect();
    let cites = |pair: &&[&str]| POSITIONS.contains(&pair[0].to_lowercase().as_str());
    let number = |pair: &[&str]| pair[1].trim_end_matches([',', '.', ':', ')']).parse().ok();
    words.windows(2).filter(cites).filter_map(number).collect()
}

pub fn every_index_that_a_sentence_cites_is_drawn(lab: &'static Lab) {
    let mut wrong = BTreeSet::new();
    for seed in first_seed()..first_seed() + effort(2, 10) {
        let playback = opened(lab);
        let mut player = playback.player_mut();
        player.narrator.omit_remedy();
        if player.frame().is_swarm()
            || drawing(&player, SIZES[0]).cards.iter().flatten().all(|it| it.log.is_none())
        {
            return;
        }
        let mut dice = Dice(seed);
        for tenth in 1..=600 {
            if tenth % 200 == 0 {
                let fault = random_fault(player.world(), &mut dice);
                player.act(&fault).expect("the fault is valid");
            }
            player.pace.set_playing(true);
            player.advance_by_real_seconds(0.1);
            let sentence = crate::frames::sentence(&player);
            let cited = cited_positions(&sentence);
            if cited.is_empty() {
                continue;
            }
            let light = Highlights { subject: player.subject(), ..Highlights::default() };
            let drawn = texts(&draw(&player, &layout(&player, SIZES[0]), &light));
            let is_drawn = |number: &u64| {
                drawn
                    .iter()
                    .any(|(text, _)| *text == number.to_string() || cited_positions(text).contains(number))
            };
            // Before the first entry, there is nothing to draw.
            if !cited.iter().filter(|number| **number > 0).all(is_drawn) {
                wrong.insert(sentence);
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Calls `check` on the lab's opening, and again after each of some random faults.
fn under_faults(lab: &'static Lab, mut check: impl FnMut(&Player)) {
    for seed in first_seed()..first_seed() + effort(2, 20) {
        let mut player = at_opening(lab);
        let mut dice = Dice(seed);
        for _ in 0..4 {
            let time = dice.below(a_while(&player));
            wait(&mut player, time);
            check(&player);
            let fault = random_fault(player.world(), &mut dice);
            player.act(&fault).expect("the fault is valid");
        }
    }
}

pub fn a_card_is_grey_exactly_if_its_node_has_crashed(lab: &'static Lab) {
    under_faults(lab, |player| {
        if player.frame().is_swarm() {
            return;
        }
        for (nth, card) in drawing(player, SIZES[0]).cards.iter().enumerate() {
            let Some(CardDrawing { tone, .. }) = card else { continue };
            let has_crashed =
                player.frame().nodes.get(nth).is_some_and(|node| node.health == Health::Crashed);
            assert_eq!(*tone == "tone-idle", has_crashed, "card {nth} at {}", player.current_instant());
        }
    });
}

#[test]
fn replicas_that_are_said_to_diverge_look_different() {
    for id in ["crdt", "multi-leader", "consistency"] {
        let mut checked = 0;
        for (scene, mut player) in drawn_scenes(lab(id)) {
            for step in 1..=12 {
                player.seek_time(scene.until * step / 12);
                if !player.status().headline.contains("diverging") {
                    continue;
                }
                let picture = (player.moment().picture)().expect("the lab has a picture");
                let frame = player.frame();
                let replicas = frame.nodes.iter().filter(|node| !node.glyph.is_client());
                let bodies: Vec<&Vec<Part>> =
                    replicas.map(|node| &picture.cards[node.id.index()].parts).collect();
                let differ = bodies.iter().any(|body| body != &bodies[0]);
                assert!(differ, "{id} {} at {}", scene.id, player.current_instant());
                checked += 1;
            }
        }
        assert!(checked > 0 || id != "crdt", "no scene diverges");
    }
}

#[test]
fn a_sum_never_stands_beside_only_some_of_its_terms() {
    let (scene, mut player) = drawn_scenes(lab("streams")).next().expect("there is a scene");
    for ms in (0..scene.until / MS).step_by(50) {
        player.seek_time(ms * MS);
        let drawn = texts(&draw(&player, &layout(&player, SIZES[2]), &Highlights::default()));
        for (text, area) in &drawn {
            let Some(sum) = text.strip_prefix("Σ ").and_then(|sum| sum.parse::<u64>().ok()) else {
                continue;
            };
            let is_in_row = |(_, other): &&(String, Rect)| {
                (other.middle().y - area.middle().y).abs() < 3.0
                    && (0.0..150.0).contains(&(area.at.x - other.at.x))
            };
            let terms: Vec<u64> =
                drawn.iter().filter(is_in_row).filter_map(|(it, _)| it.parse().ok()).collect();
            assert!(
                terms.is_empty() || terms.iter().sum::<u64>() == sum,
                "{terms:?} beside {text} at {ms} ms"
            );
        }
    }
}
