//! The routes that links and messages take from one card to another.
//!
//! A *way* runs from inside one card to inside another, clear of all other rooms and of the headings. It depends only
//! on the layout, so it is steady, and is sought once. A route is the part of it between what the two cards show at
//! the moment, so it touches both.

mod map;
mod obstacle;
pub mod progress;
mod search;
#[cfg(test)]
mod tests;
mod winding;

use super::layout::Layout;
use super::primitives::geometry::{Point, crossing, length, path};
use crate::numbers::px;
use netsplit_sim::CardId;
use winding::Winding;

/// The number of pieces in which a curve is measured, and the number for a winding route, whose bends can be tight.
const PIECES: u32 = 16;
const WINDING_PIECES: u32 = 96;
/// A route touches a card once it is this close, in px.
const TOUCH: f64 = 0.3;
/// The fraction of a flight that each end of a route with corners takes.
pub const APPROACH: f64 = 0.12;

/// Returns whether there is a clear way between two cards, which is cheap enough to ask of each layout that is tried.
/// The groups' headings count only in a [fitted](super::card::fitted_layout) layout.
pub fn has_clear_way(layout: &Layout, from: CardId, to: CardId) -> bool {
    map::route(layout, from, to).is_some()
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Route {
    Straight(Point, Point),
    /// The control points of a cubic Bézier curve.
    Curve([Point; 4]),
    /// Three straight pieces: a quick way out, the way itself, and a quick way in.
    Corners([Point; 4]),
    Winding(Winding),
}

impl Route {
    /// Returns the route on which a line between two cards crosses nothing, if there is one.
    pub fn clear(layout: &Layout, from: CardId, to: CardId) -> Option<Route> {
        map::route(layout, from, to)
    }

    /// Returns the route of a message between two cards, if both are on the stage. Without a clear way, it passes
    /// straight beneath whatever lies between them.
    pub fn between(layout: &Layout, from: CardId, to: CardId) -> Option<Route> {
        let beneath = Route::Straight(layout.spot(from)?.core.middle(), layout.spot(to)?.core.middle());
        map::route(layout, from, to).or_else(|| Some(beneath.touching(layout, from, to)))
    }

    /// Returns the route between two cards along a bus at height `y`, if both are on the stage.
    pub fn along_bus(layout: &Layout, (from, to): (CardId, CardId), y: f64) -> Option<Route> {
        let [start, enters] = Route::stub(layout, from, y)?;
        let [end, leaves] = Route::stub(layout, to, y)?;
        Some(Route::Corners([start, enters, leaves, end]))
    }

    /// Returns the ends of the line from a card to a bus at height `y`.
    pub fn stub(layout: &Layout, card: CardId, y: f64) -> Option<[Point; 2]> {
        let core = layout.spot(card)?.core.middle();
        let on_bus = Point::new(core.x, y);
        let way = Route::Straight(on_bus, core);
        Some([way.at(way.first_contact(layout, card, 0.0)), on_bus])
    }

    /// Shortens a route that starts and ends inside two cards, so that it ends where it meets them.
    #[must_use]
    pub fn touching(self, layout: &Layout, from: CardId, to: CardId) -> Route {
        let outside = if from == to { 0.5 } else { 0.0 };
        let start = 1.0 - self.reversed().first_contact(layout, from, outside);
        self.part(start, self.first_contact(layout, to, outside).max(start))
    }

    /// Returns the first fraction of the way, from `share` on, at which the route touches a card.
    fn first_contact(&self, layout: &Layout, card: CardId, mut share: f64) -> f64 {
        let solids = layout.footprint(card);
        // Towards the ends of a tight bend, a fraction of the way can be twice as long as elsewhere.
        let longest = match self {
            Route::Straight(a, b) => a.distance(*b),
            _ => 2.0 * length(&self.points()),
        };
        while share < 1.0 {
            let at = self.at(share);
            let distance = solids.iter().map(|solid| solid.distance_to(at)).fold(f64::MAX, f64::min);
            if distance <= TOUCH {
                return share;
            }
            share += distance / longest;
        }
        1.0
    }

    /// Returns a polyline that follows the route.
    pub fn points(&self) -> Vec<Point> {
        match self {
            Route::Straight(a, b) => vec![*a, *b],
            Route::Corners(points) => points.to_vec(),
            Route::Winding(winding) => winding.points(),
            Route::Curve(_) => Route::shares().map(|share| self.at(share)).collect(),
        }
    }

    /// Returns the unit vector along the route, at a fraction of the way.
    pub fn direction_at(&self, share: f64) -> Point {
        let step = 1.0 / f64::from(self.pieces());
        (self.at((share + step).min(1.0)) - self.at((share - step).max(0.0))).unit()
    }

    #[must_use]
    pub fn reversed(self) -> Route {
        match self {
            Route::Straight(a, b) => Route::Straight(b, a),
            Route::Curve([a, b, c, d]) => Route::Curve([d, c, b, a]),
            Route::Corners([a, b, c, d]) => Route::Corners([d, c, b, a]),
            Route::Winding(winding) => Route::Winding(winding.reversed()),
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
            Route::Winding(winding) => Route::Winding(winding.moved(by)),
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
            Route::Winding(ref winding) => winding.at(share),
        }
    }

    /// Returns the fraction of its way at which the route first crosses a polyline.
    pub fn crossing(&self, line: &[Point]) -> Option<f64> {
        let share = |nth: u32| f64::from(nth) / f64::from(self.pieces());
        (0..self.pieces()).map(|nth| (share(nth), share(nth + 1))).find_map(|(from, to)| {
            let a = self.at(from);
            let b = self.at(to);
            let first =
                line.windows(2).filter_map(|it| crossing(a, b, it[0], it[1])).min_by(f64::total_cmp)?;
            Some(from + (to - from) * first)
        })
    }

    /// Divides a route between cards at a fraction of its way.
    pub fn split(&self, share: f64) -> [Route; 2] {
        [self.part(0.0, share), self.part(share, 1.0)]
    }

    /// Returns the part of a route between cards that lies between two fractions of its way.
    #[must_use]
    pub fn part(&self, from: f64, to: f64) -> Route {
        match self {
            Route::Winding(winding) => Route::Winding(winding.part(from, to)),
            _ => Route::Straight(self.at(from), self.at(to)),
        }
    }

    fn pieces(&self) -> u32 {
        if matches!(self, Route::Winding(_)) { WINDING_PIECES } else { PIECES }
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
            Route::Winding(winding) => winding.path(),
            Route::Curve(points) => {
                let [a, b, c, d] = points.map(|point| format!("{} {}", px(point.x), px(point.y)));
                format!("M{a}C{b} {c} {d}")
            }
        }
    }
}
