//! Finds a clear way from the core of one card to that of another: a direct one if there is any, and otherwise the
//! shortest one around the corners of what lies between, with its bends as wide as the room allows.

use super::Route;
use super::obstacle::{Obstacle, enters};
use super::winding::{Bend, Winding};
use crate::stage::primitives::geometry::{Point, Rect, cheapest};
use netsplit_sim::Axis;

/// How much longer a way can be in order to save a bend, in px, and to pass a corner by one more pixel.
const BEND_COST: f64 = 20.0;
const SQUEEZE_COST: f64 = 2.5;
/// How far from its corner a bend can begin and end, from the calmest down, in px.
const REACHES: [f64; 10] = [240.0, 160.0, 110.0, 75.0, 50.0, 34.0, 22.0, 14.0, 8.0, 4.0];
/// The share of its gap after which an S-curve has its first corner.
const S_CORNER: f64 = 0.275;
/// An S-curve needs a gap of this share of its offset, or it would be a step.
const S_GAP_MIN: f64 = 0.2;
/// The length of a loop from a card to itself, and half its width, in px.
const LOOP: Point = Point::new(32.0, 14.0);
/// A core that is more than this many times wider than high is aimed at along its length.
const ELONGATED: f64 = 4.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct End {
    pub room: Rect,
    pub core: Rect,
}

impl End {
    /// Returns the middle of the core or, for a long one, its point that is nearest to `other`.
    fn aim(&self, other: &End) -> Point {
        let [own, theirs] = [self, other].map(|End { core, .. }| {
            Rect::around(core.middle(), (core.width - ELONGATED * core.height).max(0.0), 0.0)
        });
        let x = f64::midpoint(own.at.x.max(theirs.at.x), own.right().min(theirs.right()));
        nearest(&own, Point::new(x, 0.0))
    }

    /// Returns the points of the core at which a direct line can end: the best one, and others from left to right.
    fn aims(&self, other: &End) -> Vec<Point> {
        let best = self.aim(other);
        let others = [0.0, 0.25, 0.5, 0.75, 1.0].map(|share| self.core.at.x + self.core.width * share);
        let mut aims: Vec<Point> =
            [best.x].into_iter().chain(others).map(|x| Point::new(x, best.y)).collect();
        aims.dedup();
        aims
    }
}

fn nearest(area: &Rect, to: Point) -> Point {
    to.max(area.at).min(area.at + area.size())
}

pub struct Search<'a> {
    pub from: End,
    pub to: End,
    /// Everything but the rooms of the two ends.
    pub obstacles: Vec<&'a Obstacle>,
    /// Says whether the way can turn at a point. The points for which it does form a convex area.
    pub is_allowed: &'a dyn Fn(Point) -> bool,
}

impl Search<'_> {
    fn is_clear(&self, line: &[Point]) -> bool {
        let is_hit = |it: &&Obstacle| line.windows(2).any(|piece| enters(&it.near, piece[0], piece[1]));
        !self.obstacles.iter().any(is_hit)
    }

    /// Returns the clear way without a detour, if there is one: level or upright, an S-curve along the picture's
    /// `flow`, or else straight.
    pub fn direct(&self, flow: Option<Axis>) -> Option<Route> {
        let Search { from, to, .. } = self;
        let aims = [from.aim(to), to.aim(from)];
        let square = aims.into_iter().map(|aim| [nearest(&from.core, aim), nearest(&to.core, aim)]);
        let mut square = square.filter(|[a, b]| (a.x - b.x).abs().min((a.y - b.y).abs()) < 0.5);
        if let Some([a, b]) = square.find(|ends| self.is_clear(ends)) {
            return Some(Route::Straight(a, b));
        }
        let [starts, ends] = [from.aims(to), to.aims(from)];
        let mut pairs: Vec<[Point; 2]> = starts.iter().flat_map(|a| ends.iter().map(|b| [*a, *b])).collect();
        pairs.sort_by_key(|[a, b]| (a.distance(aims[0]) + b.distance(aims[1])) as u32);
        let curves = pairs.iter().filter_map(|ends| self.s_curve(*ends, flow?)).map(Route::Winding);
        let lines = pairs.iter().map(|[a, b]| Route::Straight(*a, *b));
        curves.chain(lines).find(|route| self.is_clear(&route.points()))
    }

    /// Returns a curve that leaves one room and enters the other along `axis`, if they are far enough apart.
    fn s_curve(&self, [start, end]: [Point; 2], axis: Axis) -> Option<Winding> {
        let unit = if axis == Axis::Row { Point::new(1.0, 0.0) } else { Point::new(0.0, 1.0) };
        let way = unit * (end - start).dot(unit).signum();
        let leaves = self.from.room.exit(start, way);
        let arrives = self.to.room.exit(end, way * -1.0);
        let gap = (arrives - leaves).dot(way);
        let middle = leaves.towards(arrives, 0.5);
        let ahead = way * (gap * S_CORNER);
        let bends = [Bend([leaves, leaves + ahead, middle]), Bend([middle, arrives - ahead, arrives])];
        Winding::new(start, &bends, end).filter(|_| gap > S_GAP_MIN * (end - start).cross(way).abs())
    }

    /// Returns a loop from a card to itself, on the first side that has room for it.
    pub fn round_trip(&self) -> Option<Route> {
        let End { room, core } = self.from;
        let on_side = |way: Point| {
            let turn = room.exit(core.middle(), way) + way * LOOP.x;
            let [out, back] = [-LOOP.y, LOOP.y].map(|aside| turn + way.turned() * aside);
            let bends = [Bend([core.middle(), out, turn]), Bend([turn, back, core.middle()])];
            let winding = Winding::new(core.middle(), &bends, core.middle())?;
            ((self.is_allowed)(turn) && self.is_clear(&winding.points())).then_some(Route::Winding(winding))
        };
        [0.25, 0.75, 0.0, 0.5].map(Point::clockwise).into_iter().find_map(on_side)
    }

    /// Returns the shortest way around the obstacles, with round bends.
    pub fn detour(&self) -> Option<Route> {
        let points = self.shortest()?;
        let last = points.len() - 1;
        let bend = |nth: usize| {
            let corner = points[nth];
            // Two bends share the piece between them.
            let end = |other: usize, reach: f64| {
                let share = if other == 0 || other == last { 1.0 } else { 0.5 };
                corner.towards(points[other], (reach / corner.distance(points[other])).min(share))
            };
            let mut bends =
                REACHES.into_iter().map(|reach| Bend([end(nth - 1, reach), corner, end(nth + 1, reach)]));
            bends.find(|bend| self.is_clear(&bend.points().collect::<Vec<_>>())).unwrap_or(Bend([corner; 3]))
        };
        let bends: Vec<Bend> = (1..last).map(bend).collect();
        Winding::new(points[0], &bends, points[last]).map(Route::Winding)
    }

    /// Runs A* over the obstacles' corners, and returns the ends of the way with the corners between them.
    fn shortest(&self) -> Option<Vec<Point>> {
        let sees = |a: Point, b: Point| !self.obstacles.iter().any(|it| enters(&it.wide, a, b));
        let corners = self.obstacles.iter().flat_map(|it| it.wide.corners().into_iter().zip(it.squeeze));
        let visit = |(at, squeeze): (Point, f64)| {
            let start = nearest(&self.from.core, at);
            let toll = BEND_COST + SQUEEZE_COST * squeeze;
            let cost = if sees(start, at) { start.distance(at) + toll } else { f64::INFINITY };
            Visit { at, toll, cost, ahead: self.to.core.distance_to(at), previous: None, is_done: false }
        };
        let mut visits: Vec<Visit> = corners.filter(|(at, _)| (self.is_allowed)(*at)).map(visit).collect();
        let last = loop {
            let estimate =
                |nth: &usize| Some(&visits[*nth]).filter(|it| !it.is_done).map(|it| it.cost + it.ahead);
            let nth = cheapest(0..visits.len(), estimate)?;
            let Visit { at, cost, .. } = visits[nth];
            if sees(at, nearest(&self.to.core, at)) {
                break nth;
            }
            visits[nth].is_done = true;
            for next in visits.iter_mut().filter(|it| !it.is_done) {
                let cost = cost + at.distance(next.at) + next.toll;
                if cost < next.cost && sees(at, next.at) {
                    next.cost = cost;
                    next.previous = Some(nth);
                }
            }
        };
        let mut points = vec![nearest(&self.to.core, visits[last].at)];
        points
            .extend(std::iter::successors(Some(last), |nth| visits[*nth].previous).map(|nth| visits[nth].at));
        points.push(nearest(&self.from.core, points[points.len() - 1]));
        points.reverse();
        Some(points)
    }
}

/// What the search knows about one corner.
struct Visit {
    at: Point,
    /// The cost of turning here.
    toll: f64,
    /// The cost of the best known way here, and the least that the rest of the way can cost.
    cost: f64,
    ahead: f64,
    previous: Option<usize>,
    is_done: bool,
}
