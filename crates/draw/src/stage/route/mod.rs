//! The routes that lines and messages take from one card to another, around any cards in between.

pub mod progress;

use super::layout::Layout;
use super::primitives::geometry::{Point, Rect, crossing, path};
use super::primitives::measures::HAIR;
use crate::numbers::px;
use netsplit_sim::{Axis, CardId};

/// The number of pieces in which a curve is checked and measured.
const PIECES: u32 = 16;
/// With more cards than this, routes are straight. Detours would only add to the tangle.
const DETOURS_MAX: usize = 16;
/// The fraction of a flight that each end of a route with corners takes.
pub const APPROACH: f64 = 0.12;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Route {
    Straight(Point, Point),
    /// The control points of a cubic Bézier curve.
    Curve([Point; 4]),
    /// Three straight pieces: a quick way out, the way itself, and a quick way in.
    Corners([Point; 4]),
}

impl Route {
    /// Returns the route between two cards, if both are on the stage. Both directions share one route.
    pub fn between(layout: &Layout, from: CardId, to: CardId) -> Option<Route> {
        if from > to {
            return Route::between(layout, to, from).map(Route::reversed);
        }
        let a = layout.spot(from)?.port;
        let b = layout.spot(to)?.port;
        if from == to {
            return Some(around(a, a, Point::new(1.0, 0.0), 44.0, 9.0));
        }
        let direct = layout.flow.and_then(|axis| flowing(a, b, axis)).unwrap_or_else(|| straight(a, b));
        if layout.spots.len() > DETOURS_MAX {
            return Some(direct);
        }
        // A detour stays on the islands of its ends, or it would cross a gutter that it needn't, or miss the tear.
        let islands = layout.island_of(from).zip(layout.island_of(to));
        let room = islands.map_or(layout.bounds(), |(one, other)| one.union(other)).inflated(-HAIR);
        let half = |point: Point| layout.tear.map(|tear| tear.border.side_of(point));
        let is_allowed = |point: &Point| {
            room.distance_to(*point) == 0.0 && [a, b].iter().any(|end| half(end.middle()) == half(*point))
        };
        let is_inside = |route: &Route| route.points().iter().all(is_allowed);
        let is_clear = |route: &Route| route.avoids_cards(layout, (from, to)) && is_inside(route);
        Some([direct].into_iter().chain(detours(a, b)).find(is_clear).unwrap_or(direct))
    }

    /// Returns the route between two cards along a bus at height `y`, if both are on the stage.
    pub fn along_bus(layout: &Layout, (from, to): (CardId, CardId), y: f64) -> Option<Route> {
        let [start, enters] = Route::stub(layout.spot(from)?.port, y);
        let [end, leaves] = Route::stub(layout.spot(to)?.port, y);
        Some(Route::Corners([start, enters, leaves, end]))
    }

    /// Returns the ends of the line from a card to a bus at height `y`.
    pub fn stub(card: Rect, y: f64) -> [Point; 2] {
        [y.max(card.at.y).min(card.bottom()), y].map(|y| Point::new(card.middle().x, y))
    }

    /// Returns whether the route passes no card but those at its ends.
    pub fn avoids_cards(&self, layout: &Layout, ends: (CardId, CardId)) -> bool {
        let points = self.points();
        let bounds = bounds_of(&points);
        let others = layout.shown().filter(|(card, _)| *card != ends.0 && *card != ends.1);
        let mut near = others.map(|(_, spot)| spot.port.inflated(HAIR)).filter(|port| port.overlaps(&bounds));
        !near.any(|port| port.is_crossed_by(&points))
    }

    /// Returns a polyline that follows the route.
    pub fn points(&self) -> Vec<Point> {
        match self {
            Route::Straight(a, b) => vec![*a, *b],
            Route::Corners(points) => points.to_vec(),
            Route::Curve(_) => Route::shares().map(|share| self.at(share)).collect(),
        }
    }

    /// Returns the unit vector along the route, at a fraction of the way.
    pub fn direction_at(&self, share: f64) -> Point {
        let step = 1.0 / f64::from(PIECES);
        (self.at((share + step).min(1.0)) - self.at((share - step).max(0.0))).unit()
    }

    #[must_use]
    pub fn reversed(self) -> Route {
        match self {
            Route::Straight(a, b) => Route::Straight(b, a),
            Route::Curve([a, b, c, d]) => Route::Curve([d, c, b, a]),
            Route::Corners([a, b, c, d]) => Route::Corners([d, c, b, a]),
        }
    }

    /// Moves the route to its right by `by` px.
    #[must_use]
    pub fn aside(self, by: f64) -> Route {
        let by = (self.at(1.0) - self.at(0.0)).unit().turned() * by;
        match self {
            Route::Straight(a, b) => Route::Straight(a + by, b + by),
            Route::Curve(points) => Route::Curve(points.map(|point| point + by)),
            Route::Corners(points) => Route::Corners(points.map(|point| point + by)),
        }
    }

    /// Returns the point at a fraction of the way.
    pub fn at(&self, share: f64) -> Point {
        match *self {
            Route::Straight(a, b) => a.towards(b, share),
            Route::Curve([a, b, c, d]) => {
                let ab = a.towards(b, share);
                let bc = b.towards(c, share);
                let cd = c.towards(d, share);
                ab.towards(bc, share).towards(bc.towards(cd, share), share)
            }
            Route::Corners([a, b, ..]) if share < APPROACH => a.towards(b, share / APPROACH),
            Route::Corners([.., c, d]) if share > 1.0 - APPROACH => d.towards(c, (1.0 - share) / APPROACH),
            Route::Corners([_, b, c, _]) => b.towards(c, (share - APPROACH) / (1.0 - 2.0 * APPROACH)),
        }
    }

    /// Returns the fraction of its way at which the route first crosses a polyline.
    pub fn crossing(&self, line: &[Point]) -> Option<f64> {
        Route::shares().zip(Route::shares().skip(1)).find_map(|(from, to)| {
            let a = self.at(from);
            let b = self.at(to);
            let first =
                line.windows(2).filter_map(|it| crossing(a, b, it[0], it[1])).min_by(f64::total_cmp)?;
            Some(from + (to - from) * first)
        })
    }

    /// Divides the route at a fraction of its way. A route with corners is straightened.
    pub fn split(&self, share: f64) -> [Route; 2] {
        let middle = self.at(share);
        let Route::Curve([a, b, c, d]) = *self else {
            return [Route::Straight(self.at(0.0), middle), Route::Straight(middle, self.at(1.0))];
        };
        // This is De Casteljau's algorithm.
        let ab = a.towards(b, share);
        let bc = b.towards(c, share);
        let cd = c.towards(d, share);
        [
            Route::Curve([a, ab, ab.towards(bc, share), middle]),
            Route::Curve([middle, bc.towards(cd, share), cd, d]),
        ]
    }

    /// Returns evenly spaced fractions of the way, from 0 to 1.
    pub fn shares() -> impl DoubleEndedIterator<Item = f64> + Clone {
        (0..=PIECES).map(|nth| f64::from(nth) / f64::from(PIECES))
    }

    /// Formats the route as SVG path data.
    pub fn path(&self) -> String {
        match self {
            Route::Straight(a, b) => path(&[*a, *b], false),
            Route::Corners(points) => path(points, false),
            Route::Curve(points) => {
                let [a, b, c, d] = points.map(|point| format!("{} {}", px(point.x), px(point.y)));
                format!("M{a}C{b} {c} {d}")
            }
        }
    }
}

fn bounds_of(points: &[Point]) -> Rect {
    points.iter().map(|at| Rect::around(*at, HAIR, HAIR)).reduce(Rect::union).unwrap_or_default()
}

fn straight(a: Rect, b: Rect) -> Route {
    let way = (b.middle() - a.middle()).unit();
    Route::Straight(a.exit(a.middle(), way), b.exit(b.middle(), way * -1.0))
}

/// Returns an S-shaped curve between the facing sides of two cards, if they are apart along `axis`.
fn flowing(a: Rect, b: Rect, axis: Axis) -> Option<Route> {
    let unit = if axis == Axis::Row { Point::new(1.0, 0.0) } else { Point::new(0.0, 1.0) };
    let way = unit * (b.middle() - a.middle()).dot(unit).signum();
    let from = a.exit(a.middle(), way);
    let to = b.exit(b.middle(), way * -1.0);
    let gap = (to - from).dot(way);
    (gap > 12.0).then(|| Route::Curve([from, from + way * (gap * 0.55), to - way * (gap * 0.55), to]))
}

/// Returns a curve that leaves both cards in the direction `way` and bulges out by about `reach` px. `spread`
/// moves its ends apart.
fn around(a: Rect, b: Rect, way: Point, reach: f64, spread: f64) -> Route {
    let aside = way.turned() * spread;
    let from = a.exit(a.middle(), way) - aside;
    let to = b.exit(b.middle(), way) + aside;
    let out = |point: Point| point + way * (from.dot(way).max(to.dot(way)) - point.dot(way) + reach);
    Route::Curve([from, out(from), out(to), to])
}

/// Returns a curve that runs straight up or down from `a` and turns towards `b` only at the end, so that
/// several of them can share a narrow gap without crossing.
fn fork(a: Rect, b: Rect) -> Option<Route> {
    let Route::Curve([from, .., to]) = flowing(a, b, Axis::Column)? else { return None };
    let from = from + Point::new((to.x - from.x) * 0.04, 0.0);
    let ahead = |share: f64| Point::new(from.x, from.towards(to, share).y);
    Some(Route::Curve([from, ahead(0.75), ahead(0.8), to]))
}

/// Returns routes that might avoid what the direct one runs into, from the smallest detour up.
fn detours(a: Rect, b: Rect) -> impl Iterator<Item = Route> {
    let way = b.middle() - a.middle();
    let bow = move |by: f64| {
        let corner = a.middle() + way * 0.5 + way.unit().turned() * by;
        let [from, to] = [a, b].map(|card| card.exit(card.middle(), (corner - card.middle()).unit()));
        Route::Curve([from, from.towards(corner, 0.67), to.towards(corner, 0.67), to])
    };
    let side = if way.y.abs() > way.x.abs() { Point::new(-1.0, 0.0) } else { Point::new(0.0, -1.0) };
    let beside = move |(sign, reach): (f64, f64)| around(a, b, side * sign, reach, 0.0);
    let forks = fork(a, b).into_iter().chain(fork(b, a).map(Route::reversed));
    let bows = [40.0, -40.0].into_iter().map(bow).chain(forks).chain([80.0, -80.0].into_iter().map(bow));
    let wide_bows = [130.0, -130.0, 190.0, -190.0].into_iter().map(bow);
    // Cards in a row share their top edge, even if their heights differ.
    let is_in_line = way.x.abs().min(way.y.abs()) < 12.0 || (a.at.y - b.at.y).abs() < 1.0;
    let sides = [(1.0, 52.0), (-1.0, 52.0), (1.0, 24.0), (-1.0, 24.0)].into_iter().map(beside);
    bows.chain(sides.filter(move |_| is_in_line)).chain(wide_bows)
}
