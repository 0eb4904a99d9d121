//! Draws a hash ring: the circle, the arcs that nodes own, the successor arrows, the keys and a lookup.

mod arcs;
mod circle;
pub mod finger_table;
mod lookup;
mod successors;

use super::FigureContext;
use crate::stage::layout::Spot;
use crate::stage::primitives::geometry::{Point, Rect, path};
use crate::stage::primitives::kind::{Kind, RingArrow};
use crate::stage::primitives::shape::{Align, Shapes, ink, side_class};
use crate::stage::primitives::text::Font;
use circle::Circle;
use netsplit_sim::{Frame, HashRing, Health, NodeId, Note, RingNode};
use netsplit_text::t;

/// A node whose card is on the ring.
struct Member {
    node: NodeId,
    spot: Spot,
    /// The node's position as a fraction of a turn.
    turn: f64,
    is_crashed: bool,
    successor: Option<NodeId>,
}

/// The areas that further words must keep clear of.
struct Taken(Vec<Rect>);

impl Taken {
    /// Takes the first of `places` that is free, and returns it.
    fn first_free(&mut self, mut places: impl Iterator<Item = Rect>) -> Option<Rect> {
        let free = places.find(|place| !place.overlaps_any(&self.0))?;
        self.0.push(free);
        Some(free)
    }
}

pub fn draw(out: &mut Shapes, ring: &HashRing, room: Rect, cx: FigureContext) {
    let frame = cx.moment.frame;
    let member = |&RingNode { node, place, successor }: &RingNode| {
        let is_crashed = frame.nodes.get(node.index())?.health == Health::Crashed;
        Some(Member {
            node,
            spot: *cx.layout.spot(node)?,
            turn: f64::from(place) / 1000.0,
            is_crashed,
            successor,
        })
    };
    let members: Vec<Member> = ring.nodes.iter().filter_map(member).collect();
    let circle = Circle::new(&members, room);
    let mut taken = Taken(cx.layout.shown().map(|(_, spot)| spot.body.inflated(2.0)).collect());
    // The words are placed first, in order of importance, but drawn last.
    let mut lines = Shapes::default();
    let mut words = Shapes::default();
    caption(&mut words, &ring.caption, &circle, &mut taken);
    if ring.points.is_empty() {
        for member in members.iter().filter(|member| member.successor.is_none()) {
            label_spare(&mut words, member, &circle, &mut taken);
        }
    }
    let depth = if ring.stored_keys.is_empty() { 0.0 } else { arcs::KEYS_DEPTH };
    lookup::wanted_keys(&mut words, &ring.wanted_keys, depth, &circle, cx.layout, &mut taken);
    lines.path(path(&circle.arc(0.0, 1.0), true), (Kind::Axis, ""));
    arcs::draw(&mut lines, ring, cx.picture, &|node| is_unavailable(frame, node.into()), &circle, &mut taken);
    successors::draw(&mut lines, &members, &circle, &frame.cuts);
    lookup::draw([&mut lines, &mut words], ring, &members, &circle, &mut taken);
    for shapes in [lines, words] {
        out.group(vec![("class", "hash-ring".to_owned())], shapes);
    }
}

/// Whether a node has crashed, or a partition separates it from every client.
fn is_unavailable(frame: &Frame, node: NodeId) -> bool {
    let mut clients = frame.nodes.iter().filter(|it| it.kind == "client").peekable();
    frame.nodes.get(node.index()).is_some_and(|it| it.health == Health::Crashed)
        || clients.peek().is_some()
            && clients.all(|client| frame.cuts.iter().any(|cut| cut.blocks(client.id, node)))
}

/// Labels a node that has no part in the ring yet. The label goes outside the ring if there is room.
fn label_spare(out: &mut Shapes, member: &Member, circle: &Circle, taken: &mut Taken) {
    let label = t!("spare");
    let font = Font::Small;
    let width = font.width(label);
    let share = circle.share(member.turn);
    let place = |side: f64| {
        Rect::around(circle.point(share, side * (circle.clearance + width / 2.0 + 2.0)), width, font.height())
    };
    let is_on_stage = |place: &Rect| {
        let offset = place.middle() - circle.middle;
        offset.x.abs().max(offset.y.abs()) < circle.radius + circle.clearance - 4.0
    };
    let places = [-1.0, -1.2, 1.4].into_iter().map(place).filter(is_on_stage);
    if let Some(place) = taken.first_free(places) {
        out.text(label, place.middle(), Align::Middle, font, ("muted", ""));
    }
}

fn caption(out: &mut Shapes, notes: &[Note], circle: &Circle, taken: &mut Taken) {
    let room = (2.0 * (circle.radius - arcs::KEYS_DEPTH) - 30.0).min(230.0);
    let mut y = circle.middle.y - 16.0 * notes.len() as f64;
    for (nth, note) in notes.iter().enumerate() {
        let font = match note.tone {
            _ if nth == 0 => Font::Large,
            Some(_) => Font::Bold,
            None => Font::Small,
        };
        for line in font.two_condensed_lines(&note.text, room) {
            let at = Point::new(circle.middle.x, y + font.height() / 2.0);
            let width = out.text_within(
                &line,
                room,
                at,
                Align::Middle,
                font,
                ink(note.tone, if nth == 0 { "" } else { "muted" }),
            );
            taken.0.push(Rect::around(at, width, font.height()));
            y += font.height();
        }
        y += 5.0;
    }
}

/// Draws an arrow along a polyline. A successor's arrow has the colour of its `ring`.
fn arrow(out: &mut Shapes, points: &[Point], kind: RingArrow, ring: usize) {
    const HEAD: f64 = 10.0;
    let [first, .., tip] = *points else { return };
    let shaft =
        &points[..points.iter().rposition(|point| point.distance(tip) >= HEAD).map_or(1, |last| last + 1)];
    let back = (shaft.last().copied().unwrap_or(first) - tip).unit() * HEAD;
    let base = tip + back;
    let wing = back.turned() * 0.5;
    let mut shapes = Shapes::default();
    shapes.path(path(&[shaft, &[base]].concat(), false), (Kind::RingArrow(kind), ""));
    shapes.path(path(&[tip, base + wing, base - wing], true), (Kind::Ornament("head"), ""));
    let successor = |state: &str| format!("successor {} {state}", side_class(ring));
    let class = match kind {
        RingArrow::Finger => "finger".to_owned(),
        RingArrow::Hop => "hop".to_owned(),
        RingArrow::Successor => successor(""),
        RingArrow::Broken => successor("broken"),
        RingArrow::Appendage => successor("appendage"),
        RingArrow::DeadEnd => successor("dead-end"),
    };
    out.group(vec![("class", class)], shapes);
}
