//! Tests of what the stage draws, for every lab and at every size.

use crate::frames;
use netsplit_catalogue::labs;
use netsplit_draw::stage::arrange::{LayoutRequest, Viewport, with_sites};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::content::picture::{staged, with_clocks};
use netsplit_draw::stage::cuts::hand_drawn::Stroke;
use netsplit_draw::stage::cuts::{Cuts, CutsRequest, between_lanes};
use netsplit_draw::stage::drawing::{Attention, Drawing, Stage};
use netsplit_draw::stage::layout::{Detail, Layout};
use netsplit_draw::stage::primitives::geometry::{Insets, Point, Rect};
use netsplit_draw::stage::primitives::shape::Shapes;
use netsplit_engine::controls::splits::suggested_splits;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::{Player, Setup};
use netsplit_engine::scenario::{Scenario, preset};
use netsplit_kit::lab::Scene;
use netsplit_sim::{Input, MS, NodeId, NodeSet, When};
use netsplit_test_kit::live::{a_while, at_opening, wait};
use netsplit_test_kit::replay::typed_scenario;
use netsplit_test_kit::status::{Dice, random_fault};
use netsplit_test_support::effort::{effort, first_seed};
use netsplit_test_support::runs::{lab, player_of};
use std::collections::BTreeSet;

/// The stage's size on a phone of 390 × 664.
pub const PHONE: (f64, f64) = (390.0, 416.0);
/// The stage's size on a phone of 844 × 390.
pub const SIDEWAYS: (f64, f64) = (489.0, 300.0);
/// The stage's size in a laptop's window, on a projector and on a phone.
pub const SIZES: [(f64, f64); 3] = [(1108.0, 668.0), (952.0, 524.0), PHONE];
/// The size of an embed's stage on a phone, in a page with margins of 16 px.
pub const PHONE_EMBED: (f64, f64) = (356.0, 496.0);
/// The size of the stage in an embed of the default height, in a narrow and in a usual column of text.
pub const LOW_EMBEDS: [(f64, f64); 2] = [(618.0, 310.0), (718.0, 310.0)];

pub fn request(player: &Player, size: (f64, f64), light: &Highlights) -> LayoutRequest {
    let moment = player.moment();
    let picture = with_sites(with_clocks(staged(&moment), &moment, light), &moment);
    LayoutRequest::of(&moment, &picture, Viewport { size, insets: Insets::both(8.0), big: false }, light)
}

pub fn layout(player: &Player, size: (f64, f64)) -> Layout {
    request(player, size, &Highlights::default()).arrange()
}

pub fn draw(player: &Player, layout: &Layout, light: &Highlights) -> (Drawing, Cuts) {
    let picture = with_clocks(staged(&player.moment()), &player.moment(), light);
    let picture = with_sites(picture, &player.moment());
    let cuts = Cuts::new(&CutsRequest::new(&player.moment(), &picture, layout, &light.hidden), None);
    (
        Stage {
            moment: &player.moment(),
            picture: &picture,
            layout,
            cuts: &cuts,
            light,
            attention: Attention::default(),
        }
        .draw(),
        cuts,
    )
}

/// Returns all text on the stage, with its bounds.
pub fn texts((drawing, cuts): &(Drawing, Cuts)) -> Vec<(String, Rect)> {
    let of = |shapes: &Shapes, by: Point| -> Vec<_> {
        shapes.texts().iter().map(|text| (text.text.clone(), text.bounds().moved(by))).collect()
    };
    let loose =
        [&drawing.backdrop, &drawing.messages, &cuts.shapes].map(|shapes| of(shapes, Point::default()));
    let cards = drawing
        .cards
        .iter()
        .flatten()
        .flat_map(|card| [&card.ground, &card.contents].map(|shapes| of(shapes, card.body.at)));
    loose.into_iter().chain(cards).flatten().collect()
}

/// Returns the scenes of `lab` in which the stage draws individual nodes, each with a player at time zero.
pub fn drawn_scenes(lab: &'static Lab) -> impl Iterator<Item = (&'static Scene, Player)> {
    let scenes = lab.about.scenes.iter().map(move |scene| {
        let scenario = preset::from_scene(lab, scene.id).expect("it is the lab's");
        let setup = Setup::from_scenario(lab, &scenario);
        let player = Player::from_recording(setup, scenario.inputs, When::after_all_events_at(0));
        (scene, player.expect("a scene can be opened"))
    });
    scenes.filter(|(_, player)| !player.frame().is_swarm())
}

pub fn raft(settings: &[(&str, i64)]) -> Player {
    let settings = settings.iter().map(|(key, value)| ((*key).to_owned(), *value)).collect();
    let mut player = Player::new(Setup::new(lab("raft"), settings, 42)).expect("valid");
    player.seek_time(500 * MS);
    player
}

/// Only a partition may move a card.
fn request_without_partition(player: &Player) -> LayoutRequest {
    let viewport = Viewport { size: SIZES[0], insets: Insets::both(8.0), big: false };
    LayoutRequest::new(&staged(&player.moment()), viewport, &[])
}

pub fn the_layout_does_not_shift_during_a_scene(lab: &'static Lab) {
    let mut wrong = BTreeSet::new();
    for (scene, mut player) in drawn_scenes(lab) {
        let first = request_without_partition(&player);
        for step in 1..=40 {
            player.seek_time(scene.until * step / 40);
            if request_without_partition(&player) != first {
                wrong.insert(format!("{} {}: a card changes its size or its place", lab.about.id, scene.id));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

pub fn no_text_overlaps_other_text_or_leaves_the_stage(lab: &'static Lab) {
    let mut wrong = BTreeSet::new();
    for (nth, (scene, mut player)) in drawn_scenes(lab).enumerate() {
        let light = Highlights { vector_clocks: nth % 4 == 3, ..Highlights::default() };
        let size = SIZES[(nth + 2) % 3];
        let steps = effort(5, 60);
        for step in 1..=steps {
            player.seek_time(scene.opens + scene.until.saturating_sub(scene.opens) * step / (steps + 1));
            let layout = request(&player, size, &light).arrange();
            let place = format!("{} {} at {} on {size:?}", lab.about.id, scene.id, player.current_instant());
            wrong.extend(
                misplaced_texts(&player, &layout, &light).iter().map(|why| format!("{place}: {why}")),
            );
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Describes each text that overlaps another or leaves the stage.
pub fn misplaced_texts(player: &Player, layout: &Layout, light: &Highlights) -> Vec<String> {
    let texts = texts(&draw(player, layout, light));
    let mut wrong = Vec::new();
    for (nth, (text, bounds)) in texts.iter().enumerate() {
        let hit = texts[..nth].iter().find(|(_, other)| bounds.inflated(-1.0).overlaps(other));
        wrong.extend(hit.map(|(other, _)| format!("`{text}` overlaps `{other}`")));
        if !bounds.inflated(-0.5).inside(layout.size) {
            wrong.push(format!("`{text}` leaves the stage"));
        }
    }
    wrong
}

/// Each run waits for a random time, and then gets a kill, a split and two random faults or repairs.
pub fn text_and_cards_keep_their_places_under_faults_with_and_without_vector_clocks(lab: &'static Lab) {
    let mut wrong = BTreeSet::new();
    let earlier_failure = match lab.about.id {
        // The name of a log's mark covered the clock.
        "isr" => Some(1_798_918_012),
        // A clock's callout found no room, and covered a name or a heading.
        "chord" => Some(20_270_108),
        "split-brain" => Some(20_270_114),
        // The operation of a client that had crashed stayed open, under the next ones.
        "consistency" => Some(1_799_176_652),
        // More islands than a phone has room for left the stage.
        "dfs" => Some(1_799_566_715),
        _ => None,
    };
    for seed in (first_seed()..first_seed() + effort(3, 30)).chain(earlier_failure) {
        let mut player = at_opening(lab);
        let mut dice = Dice(lab.about.id.bytes().map(u64::from).sum::<u64>() << 32 ^ seed);
        let size = SIZES[seed as usize % 3];
        let time = a_while(&player);
        let first = request_without_partition(&player);
        for step in 0..5 {
            let splits = suggested_splits(&player);
            let inputs = match step {
                0 => Vec::new(),
                1 => vec![Input::Crash(NodeId(dice.below(player.node_names().len() as u64) as u16))],
                2 if !splits.is_empty() => splits[dice.below(splits.len() as u64) as usize].1.clone(),
                _ => vec![random_fault(player.world(), &mut dice)],
            };
            for input in &inputs {
                player.act(input).expect("the fault is valid");
            }
            wait(&mut player, dice.below(if step == 0 { 2 * time } else { time }));
            frames::save(&player, &format!("seed-{seed}-faults-{step}"));
            let place = format!("seed {seed}, {step} faults, on {size:?}");
            if request_without_partition(&player) != first {
                wrong.insert(format!("{place}: a card changes its size or its place"));
            }
            for (vector_clocks, clocks) in [(false, "without clocks"), (true, "with clocks")] {
                let light = Highlights { vector_clocks, ..Highlights::default() };
                let misplaced = misplaced_texts(&player, &request(&player, size, &light).arrange(), &light);
                wrong.extend(misplaced.iter().map(|why| format!("{place}, {clocks}: {why}")));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

pub fn the_lab_opens_in_full_detail_on_a_laptop_and_a_projector(lab: &'static Lab) {
    let player = opening(lab);
    for size in &SIZES[..2] {
        assert_eq!(layout(&player, *size).detail, Detail::Full, "on {size:?}");
    }
}

pub fn opening(lab: &'static Lab) -> Player {
    player_of(&preset::from_opening(lab).expect("it has one"))
}

#[test]
fn lanes_are_divided_where_the_stroke_is() {
    let player = opening(lab("pbft"));
    let layout = layout(&player, SIZES[0]);
    let nodes = player.node_names().len();
    let [first, second] = [0, 1].map(|node| Point::new(layout.size.0 * 0.7, layout.spots[node].middle().y));
    let sides = |points: &[Point]| {
        between_lanes::divide(&Stroke::through(points.to_vec()), &layout, nodes).expect("long enough").sides
    };
    let [a, b, c, d] = Rect::around(second, 120.0, 40.0).corners();
    assert_eq!(sides(&[a, b, c, d, a])[0], NodeSet::from(vec![NodeId(1)]), "a loop on a lane");
    assert_eq!(sides(&[a, d])[0], NodeSet::from(vec![NodeId(1)]), "a stroke across a lane");
    let [side, _] = sides(&[first.towards(second, 0.2), first.towards(second, 0.8) + Point::new(120.0, 0.0)]);
    assert_ne!(side.contains(NodeId(0)), side.contains(NodeId(1)), "a slanted stroke between two lanes");
}

#[test]
fn each_of_three_sides_has_a_note_and_a_stale_leader_is_marked() {
    let mut player = raft(&[]);
    cut(&mut player, |node| node == 1);
    cut(&mut player, |node| node == 3);
    player.seek_time(2_000 * MS);
    let drawn = draw(&player, &layout(&player, SIZES[0]), &Highlights::default());
    assert_eq!(count(&texts(&drawn), "1 of 5: can't commit"), 2);
    assert_eq!(count(&texts(&drawn), "term 1 · stale leader"), 1);
}

#[test]
fn a_client_that_waits_too_long_says_for_how_long() {
    let mut player = raft(&[]);
    cut(&mut player, |node| node == 5);
    let write = netsplit_kit::script::run_command(NodeId(5), "write", &[("key", "x"), ("value", "2")]);
    player.act(&write).expect("a write");
    for (ms, ending) in [(510, "waiting…"), (900, "0.4\u{a0}s")] {
        player.seek_time(ms * MS);
        let words = texts(&draw(&player, &layout(&player, SIZES[0]), &Highlights::default()));
        assert!(words.iter().any(|(text, _)| text.ends_with(ending)), "{words:?}");
    }
}

pub fn links_join_only_kinds_of_node_that_exchange_messages(lab: &'static Lab) {
    let mut wrong = Vec::new();
    let mut drawn = BTreeSet::new();
    let mut used = BTreeSet::new();
    for (scene, mut player) in drawn_scenes(lab) {
        let frame = player.frame();
        let kinds = |a: u16, b: u16| {
            let kind = |node: u16| frame.nodes.get(usize::from(node)).map(|node| node.kind);
            Some(BTreeSet::from([kind(a)?, kind(b)?]))
        };
        let picture = staged(&player.moment());
        drawn.extend(picture.links.iter().filter_map(|link| kinds(link.ends.0.0, link.ends.1.0)));
        player.seek_time(scene.until);
        let sent = player.trace().messages.iter().filter(|message| message.name.from != message.name.to);
        used.extend(sent.filter_map(|message| kinds(message.name.from.0, message.name.to.0)));
    }
    wrong.extend(drawn.difference(&used).map(|kinds| format!("{}: {kinds:?}", lab.about.id)));
    assert!(wrong.is_empty(), "in no scene do these talk; remove their link:\n{}", wrong.join("\n"));
}

#[test]
fn cards_lose_detail_as_they_multiply_but_never_overlap() {
    for size in [(320.0, 380.0), (640.0, 300.0)].into_iter().chain(SIZES) {
        let mut detail = Detail::Full;
        for servers in [1, 2, 3, 5, 7, 9, 15, 31] {
            let layout = layout(&raft(&[("servers", servers)]), size);
            assert!(
                layout.scale >= 1.0 && layout.detail >= detail,
                "{servers} on {size:?}: {:?}",
                layout.detail
            );
            detail = layout.detail;
            for (nth, spot) in layout.spots.iter().enumerate() {
                let room = spot.room.inflated(-0.1);
                assert!(room.inside(layout.size), "{servers} on {size:?}: {spot:?}");
                // Dots are round, so the corners of their boxes can overlap.
                let is_apart = |other: &Rect| {
                    !room.overlaps(other)
                        || detail == Detail::Dot && (room.middle() - other.middle()).length() >= room.width
                };
                assert!(
                    layout.spots[..nth].iter().all(|other| is_apart(&other.room)),
                    "{servers} on {size:?}"
                );
            }
        }
        assert!(detail >= Detail::Line, "{size:?}");
    }
}

#[test]
fn a_selected_node_shows_its_whole_card_even_in_a_crowd() {
    let player = raft(&[("servers", 31)]);
    let light = Highlights::default();
    let picture = staged(&player.moment());
    let layout = layout(&player, SIZES[2]);
    let attention = Attention { node: Some(NodeId(8)), ..Attention::default() };
    let stage = Stage {
        moment: &player.moment(),
        picture: &picture,
        layout: &layout,
        cuts: &Cuts::default(),
        light: &light,
        attention,
    };
    let card = stage.draw().close_up.expect("a close-up");
    assert!(layout.detail >= Detail::Header);
    assert!(card.log.is_some() && card.body.inside(layout.size));
}

#[test]
fn a_card_ends_above_its_blank_parts() {
    let player = raft(&[]);
    let layout = layout(&player, SIZES[0]);
    let (drawing, _) = draw(&player, &layout, &Highlights::default());
    // Only the leader has a tally below its log.
    let [follower, leader] = [0, 1].map(|nth| drawing.cards[nth].as_ref().expect("it is shown").body);
    assert_eq!((follower.at, leader), (layout.spots[0].body.at, layout.spots[1].body));
    assert!(follower.height < leader.height);
}

/// Returns the words on the stage at one instant of a scene.
pub fn words(lab: &str, scene: &str, ms: u64, size: (f64, f64)) -> Vec<(String, Rect)> {
    let mut scenes = drawn_scenes(labs::find(lab).expect("a lab"));
    let (_, mut player) = scenes.find(|(other, _)| other.id == scene).expect("a scene");
    player.seek_time(ms * MS);
    texts(&draw(&player, &layout(&player, size), &Highlights::default()))
}

/// Returns the text on the stage at the end of a run that is written as a person would type it.
pub fn typed_words(lab: &'static Lab, settings: &str, inputs: &str, until_ms: u64) -> Vec<(String, Rect)> {
    let shown = When::after_all_events_at(until_ms * MS);
    let mut player = player_of(&Scenario { shown, ..typed_scenario(lab, settings, inputs) });
    player.seek_time(until_ms * MS);
    texts(&draw(&player, &layout(&player, SIZES[0]), &Highlights::default()))
}

pub fn count(words: &[(String, Rect)], wanted: &str) -> usize {
    words.iter().filter(|(text, _)| text == wanted).count()
}

#[test]
fn hidden_nodes_take_no_room() {
    let light = Highlights { hidden: [0, 1, 3, 4, 5, 6].map(NodeId).to_vec(), ..Highlights::default() };
    let layout = request(&raft(&[]), SIZES[0], &light).arrange();
    assert_eq!(layout.shown().count(), 1);
    assert!(layout.spots[2].room.middle().distance(layout.bounds().middle()) < 1.0);
}

pub fn cut(player: &mut Player, is_inside: impl Fn(u16) -> bool) {
    let side = |wanted| (0..7).filter(|node| is_inside(*node) == wanted).map(NodeId).collect::<NodeSet>();
    player.act(&Input::Cut { sides: vec![side(true), side(false)], one_way: false }).expect("a cut");
}

#[test]
fn a_broadcast_has_one_label_and_its_copies_keep_off_their_arrowheads() {
    let mut player = raft(&[]);
    let layout = layout(&player, SIZES[0]);
    let mut most_named = 0;
    for ms in 150..300 {
        player.seek_time(ms * MS);
        let (drawing, _) = draw(&player, &layout, &Highlights::default());
        let requests = || drawing.flights.iter().filter(|(flight, _)| flight.face.kind.id() == "RequestVote");
        assert!(
            requests().all(|(flight, _)| flight.message_dot.at.distance(flight.route.at(1.0)) > 15.0),
            "at {ms} ms"
        );
        for sender in (0..5).map(NodeId) {
            let own = requests().filter(|(flight, _)| flight.name.from == sender);
            most_named = most_named.max(own.filter(|(_, bounds)| bounds.width > 2.0 * bounds.height).count());
        }
    }
    assert_eq!(most_named, 1);
}

#[test]
fn majorities_are_not_counted_if_a_voter_reaches_both_sides() {
    let mut player = raft(&[]);
    let sides = [vec![NodeId(0), NodeId(1)], vec![NodeId(2)]].map(NodeSet::from).to_vec();
    player.act(&Input::Cut { sides, one_way: false }).expect("a cut");
    let drawn = draw(&player, &layout(&player, SIZES[0]), &Highlights::default());
    assert!(texts(&drawn).iter().all(|(text, _)| !text.contains("majority")));
}

pub fn an_instant_looks_the_same_whether_it_was_played_or_sought(lab: &'static Lab) {
    let Some((scene, mut played)) = drawn_scenes(lab).next() else {
        return;
    };
    let layout = layout(&played, SIZES[0]);
    let light = Highlights::default();
    let mut look = |step: u64| {
        played.seek_time(scene.until * step / 24);
        let (drawing, _) = draw(&played, &layout, &light);
        (drawing.cards, drawing.backdrop)
    };
    let forwards: Vec<_> = (0..24).map(&mut look).collect();
    for step in (0..24).rev().step_by(3) {
        assert!(look(step) == forwards[step as usize], "{} at step {step}", lab.about.id);
    }
}
