//! Tests that messages can be seen: they are large enough, ride on their lines, and say what they are.

use crate::rooms::lines;
use crate::stage::{SIZES, draw, layout};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::drawing::Drawing;
use netsplit_draw::stage::layout::Layout;
use netsplit_draw::stage::messages::in_flight::{Emphasis, Flight};
use netsplit_draw::stage::primitives::geometry::{Point, distance_to_segment};
use netsplit_draw::stage::primitives::kind::Kind;
use netsplit_draw::stage::primitives::shape::{Shape, Shapes};
use netsplit_engine::player::{Player, StepSize};
use netsplit_kit::script::cut;
use netsplit_sim::{Input, MS, NodeId};
use netsplit_test_kit::live::{a_while, at_opening, wait};
use netsplit_test_support::effort::effort;
use netsplit_test_support::runs::lab;
use std::collections::BTreeSet;

/// Labs whose messages travel along links, not inside a figure.
const LABS: [&str; 4] = ["raft", "paxos", "two-phase-commit", "primary-backup"];
/// Coordinates are rounded when they are written, and curves are measured in pieces.
const TOLERANCE: f64 = 1.5;

/// Calls `check` for some instants of each lab's opening, with words that say which instant it is.
fn for_instants(size: (f64, f64), mut check: impl FnMut(&Drawing, &Layout, &str)) {
    for id in LABS {
        let mut player = at_opening(lab(id));
        let layout = layout(&player, size);
        let steps = effort(30, 300);
        let step = a_while(&player) / steps + 1;
        for _ in 0..steps {
            wait(&mut player, step);
            let (drawing, _) = draw(&player, &layout, &Highlights::default());
            check(&drawing, &layout, &format!("{id} at {} on {size:?}", player.current_instant()));
        }
    }
}

/// Returns the shapes of a message's dot and of its label.
fn token(drawing: &Drawing, flight: &Flight) -> Shapes {
    let attribute = ("data-message", flight.number.to_string());
    let own = |shape: &Shape| match shape {
        Shape::Group(attributes, shapes) if attributes.contains(&attribute) => Some(shapes.clone()),
        _ => None,
    };
    Shapes(drawing.dots.0.iter().chain(&drawing.messages.0).filter_map(own).flatten().collect())
}

fn is_on(line: &[Point], at: Point) -> bool {
    line.windows(2).any(|piece| distance_to_segment(at, piece[0], piece[1]) < TOLERANCE)
}

#[test]
fn a_message_is_at_least_ten_pixels_wide() {
    for_instants(SIZES[2], |drawing, layout, instant| {
        for (flight, bounds) in &drawing.flights {
            let width = match token(drawing, flight).0[..] {
                [Shape::Circle(_, radius, _), ..] => 2.0 * radius,
                _ => bounds.width,
            };
            assert!(width * layout.scale >= 10.0, "{instant}: {flight:?}");
        }
    });
}

#[test]
fn a_message_rides_on_a_line_that_touches_both_its_ends() {
    for_instants(SIZES[0], |drawing, layout, instant| {
        let lines = lines(&drawing.links, |kind| matches!(kind, Kind::Link { .. }));
        let touches = |node: NodeId, at| layout.spots[node.index()].room.distance_to(at) < TOLERANCE;
        let is_in_card =
            |at| drawing.cards.iter().flatten().any(|card| card.body.distance_to(at) < TOLERANCE);
        for (flight, _) in drawing.flights.iter().filter(|(it, _)| it.name.copy == 0 && !it.is_lost()) {
            let Flight { name, route, message_dot: dot, .. } = flight;
            assert!(
                touches(name.from, route.at(0.0)) && touches(name.to, route.at(1.0)),
                "{instant}: {flight:?}"
            );
            assert!(lines.iter().any(|line| is_on(line, route.at(0.5))), "{instant}: {flight:?}");
            // A cell goes on to its slot in a log.
            assert!(is_on(&route.points(), dot.at) || is_in_card(dot.at), "{instant}: {flight:?}");
        }
    });
}

#[test]
fn each_kind_of_message_in_flight_is_labelled() {
    let mut kinds = 0;
    let mut nameless = Vec::new();
    for_instants(SIZES[0], |drawing, _, instant| {
        let flights = || drawing.flights.iter().map(|(flight, _)| flight).filter(|it| !it.message_dot.gone);
        let is_labelled = |flight: &&Flight| !token(drawing, flight).texts().is_empty();
        let all: BTreeSet<_> = flights().map(|flight| flight.face.kind.id()).collect();
        let labelled: BTreeSet<_> =
            flights().filter(is_labelled).map(|flight| flight.face.kind.id()).collect();
        kinds += all.len();
        nameless.extend(all.difference(&labelled).map(|kind| format!("{instant}: {kind}")));
    });
    // A label can't show while it would cover a more important one.
    assert!(kinds > 0 && nameless.len() * 10 <= kinds, "of {kinds}: {nameless:#?}");
}

fn idle_raft() -> Player {
    let mut player = at_opening(lab("raft"));
    player.seek_time(1_000 * MS);
    player
}

#[test]
fn one_heartbeat_of_a_broadcast_is_labelled() {
    let mut player = idle_raft();
    let layout = layout(&player, SIZES[0]);
    let count = |_| {
        wait(&mut player, 7 * MS);
        let (drawing, _) = draw(&player, &layout, &Highlights::default());
        drawing.messages.texts().iter().filter(|text| text.text == "heartbeat").count()
    };
    assert_eq!((0..30).map(count).max(), Some(1));
}

#[test]
fn a_delayed_message_is_marked_with_and_without_its_label() {
    let mut player = idle_raft();
    let message = loop {
        match player.moment().messages_in_flight(0).last() {
            Some((_, message)) if message.due > player.current_instant().at + MS => break message.name,
            _ => {}
        }
        wait(&mut player, MS);
    };
    player.act(&Input::Postpone(message, 50 * MS)).expect("it is in flight");
    wait(&mut player, 30 * MS);
    let marks = |light: &Highlights| {
        let (drawing, _) = draw(&player, &layout(&player, SIZES[0]), light);
        let delayed: Vec<_> = drawing.flights.iter().filter(|(flight, _)| flight.is_delayed).collect();
        assert!(matches!(delayed[..], [(flight, _)] if flight.name == message), "{delayed:?}");
        token(&drawing, &delayed[0].0)
    };
    assert!(marks(&Highlights::default()).texts().iter().any(|it| it.text.ends_with("delayed")));
    let dot = marks(&Highlights { hides_labels: true, ..Highlights::default() });
    assert!(
        matches!(dot.0[..], [_, Shape::Circle(.., (kind, _))] if kind.class() == "delay-ring"),
        "{dot:?}"
    );
}

#[test]
fn blocked_messages_fly_to_the_gutter() {
    let mut player = idle_raft();
    let [minority, majority] = [&[0, 1, 5][..], &[2, 3, 4, 6]].map(|side| side.iter().map(|id| NodeId(*id)));
    player.act(&cut(&[&minority.collect::<Vec<_>>(), &majority.collect::<Vec<_>>()])).expect("a cut");
    let layout = layout(&player, SIZES[0]);
    let mut seen = 0;
    for _ in 0..50 {
        wait(&mut player, 3 * MS);
        let (drawing, cuts) = draw(&player, &layout, &Highlights::default());
        let blocked = drawing.flights.iter().map(|(flight, _)| flight).filter(|it| it.ends_in_gutter(&cuts));
        for flight in blocked {
            seen += 1;
            assert!(
                !flight.message_dot.gone && is_on(&flight.route.points(), flight.message_dot.at),
                "{flight:?}"
            );
        }
    }
    assert!(seen > 0);
}

#[test]
fn a_follower_that_stores_an_entry_has_its_card_its_cell_and_its_reply_marked() {
    let mut player = at_opening(lab("raft"));
    while player.sentence().is_none_or(|told| told.line.id != "raft.stores") {
        assert!(player.step_forward(StepSize::Story));
    }
    let follower = player.sentence().and_then(|told| told.node).expect("a follower has stored it");
    let light = Highlights { subject: player.subject(), ..Highlights::default() };
    let (drawing, _) = draw(&player, &layout(&player, SIZES[0]), &light);

    for (nth, card) in drawing.cards.iter().flatten().enumerate() {
        let is_highlight =
            |shape: &&Shape| matches!(shape, Shape::Rect(.., (kind, _)) if kind.class() == "just-changed");
        let highlights = card.ground.0.iter().filter(is_highlight).count();
        assert_eq!((card.is_subject, highlights), (nth == follower.index(), usize::from(card.is_subject)));
    }
    let flights = || drawing.flights.iter().map(|(flight, _)| flight);
    let reply = flights().find(|it| it.emphasis == Emphasis::Subject).expect("the follower replies");
    assert_eq!(reply.name.from, follower);
    assert!(!token(&drawing, reply).texts().is_empty());
    assert!(flights().count() > 1 && flights().all(|it| it == reply || it.emphasis == Emphasis::Receding));
}
