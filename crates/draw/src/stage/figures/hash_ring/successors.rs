//! Draws each node's arrow to its successor. Arrows in the same cycle share a colour, so separate rings are
//! easy to distinguish.

use super::circle::Circle;
use super::lookup::bowed;
use super::{Member, arrow};
use crate::stage::layout::Spot;
use crate::stage::primitives::geometry::Point;
use crate::stage::primitives::kind::RingArrow;
use crate::stage::primitives::shape::Shapes;
use netsplit_sim::Cut;
use std::f64::consts::{FRAC_PI_2, TAU};

/// The distance between the points of an arrow's path, in px.
const STEP: f64 = 5.0;
/// The spacing between the arrows of two rings that pass the same node, in px.
const LANE: f64 = 10.0;
/// The distance that an arrow keeps from a node.
const CLEARANCE: f64 = 3.0;
/// The distance and the radius of the loop of a node that is its own successor, in radii of the node.
const LOOP_DISTANCE: f64 = 1.3;
const LOOP_RADIUS: f64 = 0.6;

/// The result of following successor arrows from a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Course {
    /// The arrows lead back to the node, around the ring with this index.
    Ring(usize),
    /// The arrows lead into the ring with this index and never return to the node.
    Appendage(usize),
    /// The arrows end at a node that has no successor.
    DeadEnd,
}

/// Returns each node's course, given the index of each node's successor. Rings are numbered in order of the
/// lowest node index that each contains.
fn courses(next: &[Option<usize>]) -> Vec<Course> {
    let walk = |from: usize| std::iter::successors(next[from], |at| next[*at]).take(next.len());
    let is_on_ring = |node: usize| walk(node).any(|at| at == node);
    let firsts: Vec<usize> = (0..next.len()).filter(|node| walk(*node).min() == Some(*node)).collect();
    let course = |node: usize| match walk(node).find_map(|at| firsts.iter().position(|first| *first == at)) {
        Some(ring) if is_on_ring(node) => Course::Ring(ring),
        Some(ring) => Course::Appendage(ring),
        None => Course::DeadEnd,
    };
    (0..next.len()).map(course).collect()
}

/// Draws the successor arrows of all running nodes.
pub fn draw(out: &mut Shapes, members: &[Member], circle: &Circle, cuts: &[Cut]) {
    let index = |node| members.iter().position(|member| member.node == node);
    let next = |member: &Member| member.successor.filter(|_| !member.is_crashed).and_then(index);
    let next: Vec<Option<usize>> = members.iter().map(next).collect();
    for ((from, to), course) in members.iter().zip(&next).zip(courses(&next)) {
        let Some(to) = to.map(|to| &members[to]) else { continue };
        let (ring, kind) = match course {
            _ if cuts.iter().any(|cut| cut.blocks(from.node, to.node)) => (0, RingArrow::Broken),
            Course::Ring(ring) => (ring % 4, RingArrow::Successor),
            Course::Appendage(ring) => (ring % 4, RingArrow::Appendage),
            Course::DeadEnd => (0, if to.is_crashed { RingArrow::Broken } else { RingArrow::DeadEnd }),
        };
        let points = if from.node == to.node {
            own_loop(&from.spot, circle.middle)
        } else {
            clockwise(from, to, members, circle, ring)
        };
        arrow(out, &points, kind, ring);
    }
}

/// Returns the clockwise path along the ring from one node to another. The path swerves inwards if it passes
/// other nodes. It cuts across if it would pass over half of the ring, so each side of a partition closes by itself.
fn clockwise(from: &Member, to: &Member, members: &[Member], circle: &Circle, lane: usize) -> Vec<Point> {
    let start = circle.share(from.turn);
    let ahead = |turn: f64| {
        let ahead = circle.share(turn) - start;
        ahead - libm::floor(ahead)
    };
    let span = ahead(to.turn);
    let mut others = members.iter().filter(|other| other.node != from.node);
    let passes = others.any(|other| ahead(other.turn) < span);
    if passes && span > 0.5 {
        return bowed(from.spot.body, to.spot.body, circle);
    }
    let depth = if passes { circle.clearance + LANE * (lane + 1) as f64 } else { 0.0 };
    let length = span * circle.length();
    // If a node has been dragged aside, its end of the arrow moves with it.
    let dragged =
        (from.spot.middle() - circle.point(start, 0.0), to.spot.middle() - circle.point(start + span, 0.0));
    let steps = (length / STEP) as usize + 1;
    let point = |step: usize| {
        let part = step as f64 / steps as f64;
        let swerved = (part.min(1.0 - part) * length / (2.2 * circle.clearance)).min(1.0);
        circle.point(start + span * part, depth * libm::sin(swerved * FRAC_PI_2))
            + dragged.0.towards(dragged.1, part)
    };
    let is_outside =
        |point: &Point| [from, to].iter().all(|end| end.spot.body.distance_to(*point) > CLEARANCE);
    (0..=steps).map(point).filter(is_outside).collect()
}

/// Returns the arrow for a node that is its own successor. The arrow is a loop on the side of the node that
/// faces the point `inside`.
fn own_loop(spot: &Spot, inside: Point) -> Vec<Point> {
    const STEPS: u32 = 32;
    let inwards = (inside - spot.middle()).unit();
    let middle = spot.middle() + inwards * (spot.rim() * LOOP_DISTANCE);
    let radius = spot.rim() * LOOP_RADIUS;
    let point = |step: u32| {
        let (sin, cos) = libm::sincos(TAU * f64::from(step) / f64::from(STEPS));
        middle - inwards * (radius * cos) + inwards.turned() * (radius * sin)
    };
    (0..STEPS).map(point).filter(|point| spot.body.distance_to(*point) > CLEARANCE).collect()
}

#[cfg(test)]
mod tests {
    use super::Course::{Appendage, DeadEnd, Ring};
    use super::*;

    #[test]
    fn rings_appendages_and_dead_ends_are_told_apart() {
        let next = [Some(3), Some(2), Some(1), Some(4), Some(3), Some(6), None, Some(7)];
        let wanted = [Appendage(1), Ring(0), Ring(0), Ring(1), Ring(1), DeadEnd, DeadEnd, Ring(2)];
        assert_eq!(courses(&next), wanted);
    }
}
