//! The lanes of every diagram that shows the order of events: the stage's space-time diagrams, sequence diagrams
//! and histories, and those of exercises. Time flows to the right, or downwards on a phone, so places are given
//! *along* and *across* the direction of time. For a diagram that is drawn to scale, see [`crate::diagram`].

use super::Layout;
use crate::stage::primitives::geometry::{Point, Rect, cheapest, path};
use crate::stage::primitives::kind::{Kind, Lifeline};
use crate::stage::primitives::shape::Shapes;
use netsplit_sim::NodeId;

pub struct Lifelines {
    /// Whether time flows downwards, and not to the right.
    pub is_tall: bool,
    /// Each node's coordinate across the direction of time, if the node has a lane.
    pub places: Vec<Option<f64>>,
    /// Where the lanes start and end, in the direction of time.
    pub span: (f64, f64),
}

impl Lifelines {
    /// Lays a lane through `room` from each of the first `count` cards that is on the stage and is wanted.
    pub fn from_cards(layout: &Layout, room: Rect, count: usize, is_wanted: &dyn Fn(usize) -> bool) -> Self {
        let head = |card| Some(layout.spot(NodeId::from(card)).filter(|_| is_wanted(card))?.middle());
        let is_tall = (0..count).filter_map(head).all(|head| head.y < room.at.y);
        Lifelines {
            is_tall,
            places: (0..count).map(|card| head(card).map(|at| if is_tall { at.x } else { at.y })).collect(),
            span: if is_tall { (room.at.y, room.bottom()) } else { (room.at.x, room.right()) },
        }
    }

    pub fn of(&self, node: NodeId) -> Option<f64> {
        self.places.get(node.index()).copied().flatten()
    }

    pub fn shown(&self) -> impl Iterator<Item = f64> {
        self.places.iter().flatten().copied()
    }

    pub fn point(&self, along: f64, across: f64) -> Point {
        if self.is_tall { Point::new(across, along) } else { Point::new(along, across) }
    }

    pub fn along(&self, point: Point) -> f64 {
        self.point(point.x, point.y).x
    }

    pub fn across(&self, point: Point) -> f64 {
        self.point(point.x, point.y).y
    }

    /// Returns the area of a bar that lies on the lane at `across`.
    pub fn bar(&self, (from, to): (f64, f64), across: f64, thickness: f64) -> Rect {
        let size = self.point(to - from, thickness);
        Rect { at: self.point(from, across - thickness / 2.0), width: size.x, height: size.y }
    }

    /// Draws a lane that only shows which way time flows, with these kinds for its line and its arrowhead.
    pub fn draw_plain(&self, out: &mut Shapes, across: f64, [line, head]: [impl Into<Kind>; 2]) {
        let at = |back: f64, aside: f64| self.point(self.span.1 - back, across + aside);
        out.line(self.point(self.span.0, across), at(8.0, 0.0), (line, ""));
        out.path(path(&[at(0.0, 0.0), at(9.0, 4.0), at(9.0, -4.0)], true), (head, ""));
    }

    /// Draws a lane that shows how its node has fared. Each stretch is given by its end and its state.
    pub fn draw(&self, out: &mut Shapes, start: Point, stretches: &[(f64, Lifeline)]) {
        let mut from = start;
        for &(along, state) in stretches {
            let to = self.point(along, self.across(start));
            out.line(from, to, (Kind::Lifeline(state), ""));
            from = to;
        }
        out.arrowhead(start, from, 9.0, 3.8, (Kind::Ornament("lifeline-head"), ""));
    }
}

/// Returns the one of the first `count` nodes whose lane is within `reach` px of a point, and the nearest place on it.
pub fn lane_at(layout: &Layout, count: usize, at: Point, reach: f64) -> Option<(usize, Point)> {
    let lanes = Lifelines::from_cards(layout, layout.lanes()?, count, &|_| true);
    let along = lanes.along(at).max(lanes.span.0).min(lanes.span.1);
    let places = (0..count).filter_map(|node| Some((node, lanes.point(along, lanes.of(node.into())?))));
    cheapest(places, |(_, place)| Some(place.distance(at)).filter(|distance| *distance <= reach))
}
