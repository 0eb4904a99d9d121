//! Checks on the finished shapes that every card stays in its room, and that every link has a clear way.

use crate::stage::{PHONE, SIZES, draw, layout};
use netsplit_draw::stage::card::{CORNER, CardDrawing, fitted_layout};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::content::picture::staged;
use netsplit_draw::stage::cuts::Cuts;
use netsplit_draw::stage::drawing::Drawing;
use netsplit_draw::stage::layout::{Detail, Layout};
use netsplit_draw::stage::primitives::geometry::{Point, Rect};
use netsplit_draw::stage::primitives::kind::{Kind, Stub};
use netsplit_draw::stage::primitives::shape::{Shape, Shapes};
use netsplit_draw::stage::route::{Route, has_clear_way};
use netsplit_engine::controls::splits::suggested_splits;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::Player;
use netsplit_sim::{Input, NodeId};
use netsplit_test_kit::live::{a_while, at_opening, wait};
use netsplit_test_support::effort::effort;
use std::collections::BTreeSet;

/// How far from a card a link can end and still seem to touch it, in px.
const TOUCH: f64 = 3.0;
/// How far the box of a line of text, or a halo, can reach over an edge without showing.
const SLACK: f64 = 2.0;

/// The area of a shape, the radius of its corners, and its words if it has any.
struct Ink {
    area: Rect,
    corner: f64,
    words: String,
}

impl Ink {
    /// Returns the distance to the outline, which is negative inside.
    fn distance_to(&self, at: Point) -> f64 {
        let inset = self.corner.max(SLACK).min(self.area.width.min(self.area.height) / 2.0);
        self.area.inflated(-inset).distance_to(at) - inset
    }

    fn is_crossed_by(&self, line: &[Point]) -> bool {
        line.iter().any(|at| self.distance_to(*at) < -0.9 * SLACK)
    }
}

fn ink(shapes: &[Shape], by: Point) -> Vec<Ink> {
    let plain = |area: Rect, corner| vec![Ink { area: area.moved(by), corner, words: String::new() }];
    let of = |shape: &Shape| match shape {
        Shape::Group(_, shapes) => ink(shapes, by),
        Shape::Rect(_, _, (kind, _)) if kind.class() == "hit" => Vec::new(),
        Shape::Rect(area, corner, _) => plain(*area, *corner),
        Shape::Circle(at, radius, _) => plain(Rect::around(*at, 2.0 * radius, 2.0 * radius), *radius),
        Shape::Icon(_, at, scale, (kind, _)) if kind.class().starts_with("person") => {
            let head = (Rect::new(-8.5, -17.0, 17.0, 17.0), 8.5);
            let shoulders = (Rect::new(-15.0, 3.0, 30.0, 14.0), 7.0);
            let part = |(area, corner): (Rect, f64)| plain(area.scaled(*scale).moved(*at), corner * scale);
            [head, shoulders].into_iter().flat_map(part).collect()
        }
        Shape::Text(text) => {
            vec![Ink { area: text.bounds().moved(by), corner: 0.0, words: text.text.clone() }]
        }
        _ => Vec::new(),
    };
    shapes.iter().flat_map(of).collect()
}

fn ink_of(card: &CardDrawing) -> Vec<Ink> {
    // A round card has no corner for a sign, such as that of a crash, so the sign sits on its rim.
    let is_sign = |shape: &&Shape| is_round(card) && matches!(shape, Shape::Circle(..));
    let shapes = card.ground.0.iter().chain(&card.contents.0).filter(|shape| !is_sign(shape));
    shapes.flat_map(|shape| ink(std::slice::from_ref(shape), card.body.at)).collect()
}

/// Whether a card is a disc or a dot.
fn is_round(card: &CardDrawing) -> bool {
    card.corner > CORNER || card.detail >= Detail::Dot
}

/// Reads the lines of some kinds back from their path data, each as points that are about a pixel apart.
pub fn lines(shapes: &Shapes, is_wanted: fn(&Kind) -> bool) -> Vec<Vec<Point>> {
    let read = |data: &str| {
        let mut line: Vec<Point> = Vec::new();
        for (command, rest) in data.matches(['M', 'L', 'C']).zip(data.split(['M', 'L', 'C']).skip(1)) {
            let numbers: Vec<f64> = rest.split([' ', 'Z']).filter_map(|it| it.parse().ok()).collect();
            let points: Vec<_> =
                numbers.as_chunks::<2>().0.iter().map(|it| Point::new(it[0], it[1])).collect();
            let piece = match (command, line.last(), &points[..]) {
                ("L", Some(pen), &[end]) => Route::Straight(*pen, end),
                ("C", Some(pen), &[first, second, end]) => Route::Curve([*pen, first, second, end]),
                _ => Route::Straight(points[0], points[0]),
            };
            let steps = piece.at(0.0).distance(piece.at(1.0)) as u32 + 1;
            line.extend((1..=steps).map(|nth| piece.at(f64::from(nth) / f64::from(steps))));
        }
        line
    };
    let of = |shape: &Shape| match shape {
        Shape::Path(data, (kind, _)) if is_wanted(kind) && !data.is_empty() => Some(read(data)),
        _ => None,
    };
    shapes.0.iter().filter_map(of).collect()
}

/// Describes each room that overlaps another, and each part of a card that leaves its room.
pub fn misplaced_cards(drawing: &Drawing, layout: &Layout) -> Vec<String> {
    let mut wrong = Vec::new();
    for (id, spot) in layout.shown() {
        let card = drawing.cards[id.index()].as_ref().expect("a card with a spot is drawn");
        let room = spot.room.inflated(SLACK + 0.1);
        for ink in ink_of(card) {
            if !ink.area.moved(room.at * -1.0).inside((room.width, room.height)) {
                wrong.push(format!("`{}` leaves the room of {id:?}", ink.words));
            }
        }
        // The rooms of round cards can share a corner that neither uses.
        let corner = if is_round(card) { card.corner } else { 0.0 };
        let inner = spot.room.inflated(-corner);
        let is_apart = |other: &Rect| {
            let other = other.inflated(-corner);
            let gap = (other.at - (inner.at + inner.size())).max(inner.at - (other.at + other.size()));
            gap.x.max(gap.y) > -0.1 && gap.max(Point::default()).length() > 2.0 * corner - 0.1
        };
        if layout.shown().any(|(other, it)| other < id && !is_apart(&it.room)) {
            wrong.push(format!("the room of {id:?} overlaps another"));
        }
    }
    wrong
}

/// Describes each link that ends in the air, or that crosses a card, a bubble or a heading.
pub fn misplaced_links(drawing: &Drawing, cuts: &Cuts, layout: &Layout) -> Vec<String> {
    // The box around a line of text can stick out of a round card, although its letters don't.
    let solid = |card| ink_of(card).into_iter().filter(move |ink| ink.words.is_empty() || !is_round(card));
    let cards: Vec<Ink> = drawing.cards.iter().flatten().flat_map(solid).collect();
    let mut headings = ink(&drawing.backdrop.0[..layout.groups.len()], Point::default());
    headings.extend(ink(&cuts.shapes.0, Point::default()));
    headings.retain(|ink| !ink.words.is_empty());
    let links = lines(&drawing.links, |kind| matches!(kind, Kind::Link { .. }));
    let heads = lines(&drawing.links, |kind| *kind == Kind::Ornament("link-head"));
    let stubs = lines(&drawing.backdrop, |kind| matches!(kind, Kind::Stub(_)));
    let stub_starts = lines(&drawing.backdrop, |kind| *kind == Kind::Stub(Stub::Start));

    let mut wrong = Vec::new();
    let touches = |at: Point| cards.iter().any(|ink| ink.distance_to(at) <= TOUCH);
    // A bold arrow's line ends at the base of its head.
    let has_head = |at: Point| heads.iter().any(|head| touches(head[0]) && head[0].distance(at) < 13.0);
    let ends = links.iter().flat_map(|line| [line[0], line[line.len() - 1]]);
    for end in ends.chain(stub_starts.iter().map(|line| line[0])) {
        if !touches(end) && !has_head(end) {
            wrong.push(format!("a link ends in the air at {:.0}, {:.0}", end.x, end.y));
        }
    }
    for line in links.iter().chain(&stubs) {
        if let Some(ink) = headings.iter().chain(&cards).rfind(|ink| ink.is_crossed_by(line)) {
            wrong.push(format!(
                "a link crosses `{}` at {:.0}, {:.0}",
                ink.words, ink.area.at.x, ink.area.at.y
            ));
        }
    }
    for region in &drawing.backdrop.0[..layout.groups.len()] {
        let region = ink(std::slice::from_ref(region), Point::default());
        if !region.is_empty() && region.iter().all(|ink| ink.words.is_empty()) {
            wrong.push("a region has no heading".to_owned());
        }
    }
    for heading in &headings {
        if heading.words.contains('…')
            || cards.iter().any(|it| it.area.inflated(-SLACK).overlaps(&heading.area))
        {
            wrong.push(format!("`{}` is cut or covered", heading.words));
        }
    }
    wrong
}

fn check(player: &Player, layout: &Layout) -> Vec<String> {
    let (drawing, cuts) = draw(player, layout, &Highlights::default());
    let mut wrong = [misplaced_cards(&drawing, layout), misplaced_links(&drawing, &cuts, layout)].concat();
    // Otherwise, drawing no link at all would pass.
    let picture = staged(&player.moment());
    let fitted = fitted_layout(layout, &picture);
    for (from, to) in picture.links.iter().map(|link| link.ends).filter(|_| cuts.lines.is_empty()) {
        if layout.spot(from).and(layout.spot(to)).is_some() && !has_clear_way(&fitted, from, to) {
            wrong.push(format!("{from:?} has no clear way to {to:?}"));
        }
    }
    wrong
}

pub fn cards_stay_in_their_rooms_and_links_have_clear_ways_through_a_kill_and_a_split(lab: &'static Lab) {
    let mut player = at_opening(lab);
    if player.frame().is_swarm() {
        return;
    }
    let steps = effort(4, 40);
    let step = a_while(&player) / steps + 1;
    let mut wrong = BTreeSet::new();
    for phase in ["opening", "kill", "split"] {
        let inputs = match phase {
            "kill" => vec![Input::Crash(NodeId(1))],
            "split" => suggested_splits(&player).first().map_or_default(|(_, inputs)| inputs.clone()),
            _ => Vec::new(),
        };
        for input in &inputs {
            player.act(input).expect("the fault is valid");
        }
        let layouts =
            [("laptop", SIZES[0]), ("phone", PHONE)].map(|(name, size)| (name, layout(&player, size)));
        for _ in 0..steps {
            wait(&mut player, step);
            for (device, layout) in &layouts {
                wrong
                    .extend(check(&player, layout).iter().map(|why| format!("{phase} on a {device}: {why}")));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
